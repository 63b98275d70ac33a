/**
 * A file of every kind from each release, with the times and figures that the release gave for it. The JSON file was
 * written by the released commits' own code and must not be regenerated.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest'
import {
  readCustomLesson,
  readCustomLessonFragment,
} from '../../src/features/course/page/playlist/custom-lesson.ts'
import { readStoredResults } from '../../src/features/experiments/page/measurement.ts'
import { sweepRows } from '../../src/features/experiments/sweep/table.ts'
import { createSimulation, simulate } from '../../src/index.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { correctCsv, correctRow } from '../support/corrected-intervals.ts'
import { contentOf } from '../support/files.ts'

const read = (name) => readFileSync(join(import.meta.dirname, name), 'utf8')
const releases = Object.entries(JSON.parse(read('figures.json')))
const folder = mkdtempSync(join(tmpdir(), 'figures-'))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

function timesOf(lesson) {
  const [{ scenario, askedTick }] = lesson.value.lesson.questions
  const inMs = (ticks) => (ticks * scenario.params.roundMs) / scenario.params.ticksPerRound
  return { kill: inMs(scenario.actions[0].at), asked: inMs(askedTick) }
}

describe.each(releases)('release %s', (_, { rules, scenario, link, savedRun, report, ...later }) => {
  const { rules: _edition, ...figures } = report

  test.each([
    ['scenario', () => ({ rules, ...scenario })],
    ['saved run', () => savedRun],
    ['link', () => readFragment(link, LOCAL_REGISTRY).value.scenario],
  ])('its %s gives the same report', (_kind, input) => {
    expect(simulate(input(), { rounds: report.rounds })).toMatchObject(figures)
  })

  const { lesson, lessonLink, lessonMs, sweeps = [], incident } = later
  if (lesson)
    test('its lesson has the same times, as a file and as a link', () => {
      expect(timesOf(readCustomLesson({ rules, ...lesson }, LOCAL_REGISTRY))).toEqual(lessonMs)
      expect(timesOf(readCustomLessonFragment(lessonLink, LOCAL_REGISTRY))).toEqual(lessonMs)
    })

  if (incident)
    test('its incident has the same times', async () => {
      const { stdout } = await cli('check -', { stdin: JSON.stringify(incident) })
      expect(JSON.parse(stdout).incident).toEqual(incident)
    })

  for (const { plan, results, table, csv } of sweeps)
    describe(`its sweep of ${plan.measure}`, () => {
      const rows = table.rows.map(correctRow)

      test('has the same figures in the command and on the page', async () => {
        const merged = await cli('merge -', { stdin: results })
        expect(JSON.parse(merged.stdout)).toMatchObject({ rules, plan: { rules }, rows })
        const lines = (text) => text.trimEnd().split('\n').slice(0, -1)
        expect(lines((await cli('merge - --csv', { stdin: results })).stdout)).toEqual(lines(correctCsv(csv)))
        vi.stubGlobal('sessionStorage', { getItem: () => results })
        for (const opened of [contentOf(results), readStoredResults(LOCAL_REGISTRY)])
          expect(sweepRows(opened.plan, opened.found)).toMatchObject(rows)
      })

      slowTest('is measured again with the same figures from a plan that names its edition', async () => {
        const out = join(folder, `${rules}-${plan.measure}.jsonl`)
        const { stdout } = await cli(['sweep', '-', '--out', out], {
          stdin: JSON.stringify({ rules, ...plan }),
        })
        expect(JSON.parse(stdout).rows).toMatchObject(rows)
      })

      if (table.rules)
        test('keeps its edition in its table', () => {
          expect(contentOf(table)).toMatchObject({ plan: { key: contentOf(results).plan.key }, warnings: [] })
        })
    })
})

describe('files with bare ticks under a φ preset', () => {
  const results = read('stored/results-edition-6.jsonl')
  const [scenario, lesson] = ['scenario', 'lesson'].map((kind) => read(`stored/${kind}-bare-ticks.json`))

  test.each([results, results.replace('"noticing"', '"Noticing"')])(
    'results keep their figures, also if their plan was edited',
    async (stdin) => {
      const { rows } = JSON.parse((await cli('merge -', { stdin })).stdout)
      const means = rows
        .filter(({ outcome }) => outcome === 'firstSuspicion')
        .map(({ mean }) => Math.round(mean))
      expect(means).toEqual([6467, 18_800])
    },
  )

  slowTest('sweep measures the same plan again, and keeps a copy of the old results', async () => {
    const out = join(folder, 'old.jsonl')
    writeFileSync(out, results)
    const { code, stderr } = await cli(['sweep', '-', '--out', out], { stdin: results.split('\n')[0] })
    expect(code, stderr).toBe(0)
    expect(readFileSync(`${out}.edition-6`, 'utf8')).toBe(results)
  })

  test('sweep knows the old results of a plan whose scenario has a preset, and of no other', async () => {
    const old = read('stored/results-preset-edition-6.jsonl')
    const out = join(folder, 'preset.jsonl')
    writeFileSync(out, old)
    const sweep = (preset) => {
      const plan = { ...JSON.parse(old.split('\n')[0]), scenario: { preset, nodes: 5 } }
      return cli(['sweep', '-', '--out', out], { stdin: JSON.stringify(plan) })
    }
    expect((await sweep('pekko')).stderr).toContain('holds the results of another plan')
    const { code, stderr } = await sweep('cassandra')
    expect(code, stderr).toBe(0)
    expect(readFileSync(`${out}.edition-6`, 'utf8')).toBe(old)
  })

  test('the command and the library warn with both times and the fix', async () => {
    const warning = /"at" is read as 2\ss.*, but was 20\ss.*"rules": 6/
    for (const line of ['run - --rounds 1', 'check -', 'follow -'])
      expect((await cli(line, { stdin: scenario })).stderr).toMatch(warning)
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    expect(simulate(scenario, { rounds: 21 }).killed[0].killedRound).toBe(2)
    createSimulation(scenario)
    expect(simulate({ rules: 6, ...JSON.parse(scenario) }, { rounds: 21 }).killed[0].killedRound).toBe(20)
    expect(warn.mock.calls).toEqual([[expect.stringMatching(warning)], [expect.stringMatching(warning)]])
  })

  test('a lesson warns of asked and answered, unless it names its edition', async () => {
    const { stderr } = await cli('check -', { stdin: lesson })
    expect(stderr).toMatch(/"asked" is read as 2.01\ss.*, but was 20.1\ss/)
    expect(stderr).toMatch(/"answered" is read as 6\ss.*, but was 60\ss/)
    const named = readCustomLesson({ rules: 6, ...JSON.parse(lesson) }, LOCAL_REGISTRY)
    expect(named.value.warnings).toEqual([])
    expect(timesOf(named)).toEqual({ kill: 20_000, asked: 20_100 })
    // The editor's copy is written for the current edition.
    expect(timesOf(readCustomLesson(named.value.written, LOCAL_REGISTRY))).toEqual(timesOf(named))
  })
})
