/**
 * What commit 03e52e71 stored. The JSON file was written by that commit's own code and must not be regenerated: today's
 * code has to read all of it.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { readTabSnapshot } from '../../src/app/browser/session-snapshot.ts'
import { openPreferences } from '../../src/app/preferences.ts'
import {
  customLessonFragment,
  readCustomLesson,
  readCustomLessonFragment,
} from '../../src/features/course/page/playlist/custom-lesson.ts'
import { completedLessons } from '../../src/features/course/page/progress.ts'
import { readStoredResults } from '../../src/features/experiments/page/measurement.ts'
import { simulate } from '../../src/index.ts'
import { parseRunFile } from '../../src/session/share/file.ts'
import { readFragment, readLink, writeLink } from '../../src/session/share/link.ts'
import { readDraft, readOwnCode } from '../../src/session/storage/drafts.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { LARGE_CLUSTER_REGISTRY, LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { cli } from '../support/cli.ts'
import { correctCsv, correctRow } from '../support/corrected-intervals.ts'
import { release } from '../support/release.ts'

afterEach(() => vi.unstubAllGlobals())

describe('links and files', () => {
  test.each<{ fragment: string; value: { tick: number; digest: string } }>(release.runLinks)(
    '#run= opens with its digest $value.digest',
    ({ fragment, value }) => {
      const read = readFragment(fragment, LOCAL_REGISTRY)
      expect(read).toMatchObject({ ok: true, value })
      if (!read.ok) return
      const { scenario } = read.value
      expect(simulate(scenario, { rounds: value.tick / scenario.params.ticksPerRound }).digest).toBe(
        value.digest,
      )
    },
  )

  test('#crowd= opens', () => {
    const { fragment, value } = release.crowdLink
    const { scenario, member, close } = value.view
    expect(readFragment(fragment, LARGE_CLUSTER_REGISTRY)).toMatchObject({
      ok: true,
      value: {
        scenario,
        tick: value.round * scenario.params.ticksPerRound,
        viewState: { focus: member, selected: close, followed: { member, round: 4 } },
      },
    })
  })

  test('#plan= opens', () => {
    expect(readLink(release.planLink)).toEqual({ ok: true, value: release.plan })
  })

  test.each([
    ['#ask=', () => readCustomLessonFragment(release.lessonLink, LOCAL_REGISTRY)],
    ['a lesson file', () => readCustomLesson(release.lesson, LOCAL_REGISTRY)],
  ])('%s opens with all four kinds of question', (_, read) => {
    const written: { question: string; asked: number; form: { kind: string } }[] = release.lesson.questions
    expect(read()).toMatchObject({
      ok: true,
      value: {
        title: release.lesson.title,
        lesson: {
          questions: written.map(({ asked, form }) => ({ askedTick: asked, form: { kind: form.kind } })),
        },
        texts: { questions: written.map(({ question }) => ({ question })) },
      },
    })
  })

  test.each([
    [{ protocol: 'swim', params: { dialect: 'memberlist' } }, 'probeTimeoutMs', 400, 500],
    [{ protocol: 'phi', params: { carrier: 'direct' } }, 'monitors', 0, 9],
  ])(
    '#ask= with %j keeps the defaults that its answer was written for',
    (scenario, name, former, current) => {
      const lesson = { ...release.lesson, questions: [{ ...release.lesson.questions[1], scenario }] }
      const opening = (value: number) => ({
        value: { lesson: { questions: [{ scenario: { params: { [name]: value } } }] }, warnings: [] },
      })
      const open = (fragment: string) => readCustomLessonFragment(fragment, LOCAL_REGISTRY)
      expect(open(writeLink('ask', JSON.stringify(lesson)))).toMatchObject(opening(former))
      expect(open(customLessonFragment(lesson))).toMatchObject(opening(current))
    },
  )

  test('a saved run opens with its branches', () => {
    const { text, value } = release.savedRun
    expect(parseRunFile(text, LOCAL_REGISTRY)).toMatchObject({ ok: true, value })
  })
})

describe('browser storage', () => {
  beforeEach(() => {
    for (const name of ['localStorage', 'sessionStorage'])
      vi.stubGlobal(name, { getItem: (key: string) => release[name][key] ?? null })
  })

  test("keeps drafts, the user's own protocol and finished lessons", () => {
    expect(readDraft('timestamps')).toBe('// my draft\n')
    expect(readOwnCode()).toMatchObject(release.ownCode)
    expect([...completedLessons()]).toEqual(['rumour', 'challenge-text-merge'])
  })

  test('keeps the language and the theme', () => {
    vi.stubGlobal('matchMedia', () => new EventTarget())
    vi.stubGlobal('document', { documentElement: { dataset: {} } })
    expect(openPreferences().get()).toMatchObject({ language: 'zh', theme: 'projector' })
  })

  test("keeps a tab's run and its measurement", () => {
    vi.stubGlobal('location', { pathname: '/', search: '', hash: '#run=old' })
    expect(readFragment(readTabSnapshot()?.fragment ?? '', LOCAL_REGISTRY)).toMatchObject({
      value: { tick: 120 },
    })
    expect(readStoredResults(LARGE_CLUSTER_REGISTRY)).toMatchObject({
      text: JSON.stringify({ rules: 4, ...release.plan }),
      found: { length: 1 },
    })
  })
})

describe('results', () => {
  const folder = mkdtempSync(join(tmpdir(), 'release-'))
  const run = (line: string) =>
    cli(line.split(' ').map((arg) => (/\.jsonl?$/.test(arg) ? join(folder, arg) : arg)))
  beforeEach(() => {
    writeFileSync(join(folder, 'plan.json'), JSON.stringify(release.plan))
  })
  afterAll(() => rmSync(folder, { recursive: true }))

  test('merge gives their figures, under the edition that measured them', async () => {
    writeFileSync(join(folder, 'results.jsonl'), release.results)
    const rows = release.table.rows.map(correctRow)
    expect(JSON.parse((await run('merge results.jsonl')).stdout)).toMatchObject({
      ...release.table,
      rows,
      rules: 4,
    })
  })

  test('merge --csv', async () => {
    writeFileSync(join(folder, 'results.jsonl'), release.results)
    expect((await run('merge results.jsonl --csv')).stdout).toBe(
      correctCsv(release.csv).trimEnd().replace('# {', '# {"rules":4,'),
    )
  })

  // The keys are those that the release computed for these plans.
  test.each([
    ['93a7f4052997ba0c', 4, { protocol: 'swim' }, 'nodes', [3]],
    [
      'a0d3544c51ac4714',
      4,
      { protocol: 'swim', nodes: 3 },
      'preset',
      ['paper', 'round-robin', 'lan', 'wan', 'local', 'serf', 'no-lifeguard'],
    ],
    ['c7ad877ebced939d', 4, { protocol: 'phi', nodes: 3 }, 'preset', ['pekko', 'cassandra', 'chitchat']],
    [
      '3d71b8e349499d1f',
      4,
      { nodes: 3 },
      'protocol',
      ['timestamps', 'heartbeats', 'swim', 'phi', 'redis', 'all-to-all', 'ring', 'central'],
    ],
    // These are the keys of commit ef7b05c8.
    ['faca3da357862d61', 5, { protocol: 'swim', nodes: 3 }, 'preset', ['consul', 'loki', 'alertmanager']],
    ['5ee2d614129110b6', 5, { protocol: 'phi', nodes: 3 }, 'preset', ['pekko', 'cassandra', 'chitchat']],
    ['c94127c81847770d', 5, { nodes: 3 }, 'protocol', ['timestamps', 'swim', 'redis', 'ring']],
  ])(
    'merge reads the results of plan %s, and only with that plan',
    async (key, rules, scenario, name, values) => {
      const merge = (trials: number) => {
        const plan = { measure: 'noticing', scenario, across: { name, values }, trials }
        const blocks = values.map((_, cell) => ({
          plan: key,
          rules,
          cell,
          block: 0,
          values: { allDead: [7] },
        }))
        writeFileSync(
          join(folder, 'old.jsonl'),
          [plan, ...blocks].map((line) => `${JSON.stringify(line)}\n`).join(''),
        )
        return run('merge old.jsonl')
      }
      const { stdout, stderr } = await merge(1)
      expect(stderr).toContain(`was measured under rules edition ${rules}`)
      const rows: { happened: number }[] = JSON.parse(stdout).rows
      expect(rows.filter(({ happened }) => happened === 1)).toHaveLength(values.length)
      expect((await merge(2)).stderr).toContain('belong to another plan')
    },
  )

  test('sweep keeps a copy of the results that it replaces', async () => {
    writeFileSync(join(folder, 'plan.jsonl'), release.results)
    const { stdout, stderr } = await run('sweep plan.json')
    expect(JSON.parse(stdout).rules).toBe(RULES_EDITION)
    expect(stderr).toContain('plan.jsonl.edition-4')
    expect(readFileSync(join(folder, 'plan.jsonl.edition-4'), 'utf8')).toBe(release.results)
  })
})
