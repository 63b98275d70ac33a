/** What edition 8 stored keeps its timeouts. The JSON file was written by 1.11.0 and must not be regenerated. */

import { expect, test } from 'vitest'
import { answersName } from '../../src/features/course/page/contents/answered.ts'
import {
  customLessonFragment,
  readCustomLessonFragment,
} from '../../src/features/course/page/playlist/custom-lesson.ts'
import { lessonFileFragment } from '../../src/features/course/page/playlist/lesson-address.ts'
import { planOfDraft, withAxis } from '../../src/features/experiments/page/plan-draft.ts'
import { sweepTable } from '../../src/features/experiments/sweep/table.ts'
import { comparisonScenario, readComparison } from '../../src/session/comparison/comparison.ts'
import { readFragment, readLink, writeFragment, writeLink } from '../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { contentOf } from '../support/files.ts'
import STORED from './stored-7e0d65e7.json'

const opened = (json, kind = 'run') =>
  readFragment(writeLink(kind, JSON.stringify(json)), LOCAL_REGISTRY).value
const secondRunOf = (scenario, twin) =>
  comparisonScenario(scenario, readComparison(twin, LOCAL_REGISTRY), LOCAL_REGISTRY).value
const lessonAt = (address) => readCustomLessonFragment(address, LOCAL_REGISTRY).value

test.each([
  ['timestamps', 'tFailMs', 5000],
  ['heartbeats', 'tFailMs', 5000],
  ['phi', 'pauseMs', 3000],
  ['all-to-all', 'tFailMs', 1000],
  ['ring', 'tFailMs', 1000],
  ['central', 'tFailMs', 1000],
  ['anti-entropy', 'tombstoneMs', 10_000],
])('%s keeps %s = %i wherever an earlier edition is named or implied', (protocol, name, ms) => {
  const scenario = { protocol, nodes: 40, params: { roundMs: 1000 } }
  const stop = { scenario, asked: 1 }
  const plan = { measure: 'calm', scenario, across: { name: 'loss', values: [0] } }
  const take = { id: 0, cause: null, scenario }
  const stored = [
    contentOf({ ...scenario, rules: 8 }).scenario,
    contentOf({ format: 'gossip-playground', version: 1, rules: 8, scenario, take: 0, takes: [take] })
      .scenario,
    contentOf({ version: 1, title: 'No edition', questions: [stop] }).scenarios[0],
    contentOf({ ...plan, rules: 8 }).plan.cells[0].scenario,
    opened({ scenario, rules: 8 }).scenario,
    opened({ scenario, digest: '0123456789abcdef' }).scenario,
    opened({ scenario }).scenario,
    opened({ scenario }, 'crowd').scenario,
  ]
  expect(stored.map(({ params }) => params[name])).toEqual(stored.map(() => ms))
  const current = [
    contentOf(scenario).scenario,
    contentOf(plan).plan.cells[0].scenario,
    contentOf({ version: 1, rules: 9, title: 'Edition 9', questions: [stop] }).scenarios[0],
    opened({ scenario, rules: 9 }).scenario,
  ]
  for (const { params } of current) expect(params[name]).toBeGreaterThan(ms)
})

test('a link writes its timeout even if that is the default', () => {
  const { scenario } = contentOf({ nodes: 5 })
  const link = writeFragment({ scenario, tick: 0, viewState: {}, digest: null }, LOCAL_REGISTRY)
  expect(readLink(link).value.scenario.params).toEqual({ tFailMs: 5000 })
})

test.each(STORED.comparisons)(
  'comparison %# keeps its second run’s timeout, also when it is shared again',
  ({ link, second }) => {
    const shared = readFragment(link, LOCAL_REGISTRY).value
    const again = readFragment(writeFragment({ ...shared, rules: 9 }, LOCAL_REGISTRY), LOCAL_REGISTRY).value
    for (const { scenario, viewState } of [shared, again])
      expect(secondRunOf(scenario, viewState.twin).params.tFailMs).toBe(second)
  },
)

test('a lesson file that names no edition keeps its address, its answers and its runs', () => {
  const { file, address, answers } = STORED.lesson
  expect(lessonFileFragment(contentOf(file))).toBe(address)
  expect(answersName('own', address)).toBe(answers)
  const lesson = lessonAt(address)
  for (const one of [lesson, lessonAt(customLessonFragment(lesson.written))]) {
    const [{ scenario, viewState }] = one.lesson.questions
    expect([scenario, secondRunOf(scenario, viewState.twin)].map(({ params }) => params.tFailMs)).toEqual([
      5000, 5000,
    ])
  }
})

test('a stored playlist that is shared again keeps its timeout and its students’ answers', () => {
  const again = customLessonFragment(lessonAt(STORED.playlist.link).written)
  expect(readLink(again).value.rules).toBe(9)
  expect(lessonAt(again).lesson.questions[0].scenario.params.tFailMs).toBe(5000)
  expect(answersName('own', again)).toBe(STORED.playlist.answers)
})

test('results along a protocol axis keep their cells and their figures', () => {
  const { plan, key, results, means } = STORED.sweep
  const stored = contentOf(results)
  expect([stored.plan.key, contentOf({ rules: 8, ...plan }).plan.key]).toEqual([key, key])
  const rows = sweepTable(stored.plan, stored.found).value
  expect(rows.map(({ mean }) => mean)).toEqual(means)
  expect([rows[0].timeouts, rows.at(-1).timeouts]).toEqual([{ tFailMs: 5000 }, { tFailMs: 1000 }])
})

test.each([
  { preset: 'zombies', nodes: 64 },
  {
    measure: 'calm',
    scenario: { protocol: 'swim' },
    across: { name: 'protocol', values: ['timestamps', 'phi'] },
  },
  { measure: 'calm', scenario: { protocol: 'phi' }, across: { name: 'roundMs', values: [5000] } },
])('%j gets today’s timeout without a warning about the φ presets', (file) => {
  expect(contentOf(file).warnings).toEqual([])
})

test('a playlist whose comparison needs its old timeout keeps its answers too', () => {
  const { written } = lessonAt(STORED.lesson.address)
  const [stop] = written.questions
  // This is the stop as 1.11.0's editor stored it.
  const old = {
    ...stop,
    scenario: { ...stop.scenario, params: {} },
    display: STORED.lesson.file.questions[0].display,
  }
  const stored = customLessonFragment({ ...written, rules: 8, questions: [old] })
  expect(answersName('own', customLessonFragment(lessonAt(stored).written))).toBe(answersName('own', stored))
})

test('a protocol axis that is added to an older plan is today’s, and the cluster keeps its timeout', () => {
  const draft = {
    rules: 8,
    measure: 'calm',
    scenario: { protocol: 'heartbeats' },
    across: { name: 'nodes', values: [64] },
  }
  const edited = withAxis(
    draft,
    'lines',
    { name: 'protocol', values: ['heartbeats', 'timestamps'] },
    LOCAL_REGISTRY,
  )
  const { cells } = contentOf(JSON.stringify(planOfDraft(edited))).plan
  expect(cells.map(({ scenario }) => scenario.params.tFailMs)).toEqual([5000, 3000])
})
