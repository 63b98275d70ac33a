import { expect, test } from 'vitest'
import { readCustomLesson } from '../../src/features/course/page/playlist/custom-lesson.ts'
import { describeError } from '../../src/formats/describe-error.ts'
import { zh } from '../../src/locales/zh.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { contentOf, errorOf, read, sentenceOf } from '../support/files.ts'

const FORMER = { ticksPerRound: 10, latencyMinTicks: 3, latencyMaxTicks: 8 }
const killAt = (at) => ({ preset: 'pekko', nodes: 4, actions: [{ at, kind: 'kill', node: 1 }] })

const plan = {
  measure: 'noticing',
  scenario: { protocol: 'phi' },
  across: { name: 'preset', values: ['pekko'] },
}
const freeze = (fields) => ({
  preset: 'chitchat',
  actions: [{ at: '1 s', kind: 'freeze', node: 1, ...fields }],
})

test.each([
  [killAt(200), 'actions[0].at', 20_000],
  [killAt('200 ticks'), 'actions[0].at', 20_000],
  [{ scenario: killAt(200) }, 'scenario.actions[0].at', 20_000],
  [freeze({ forTicks: 30 }), 'actions[0].forTicks', 3000],
  [{ preset: 'cassandra', params: { latencyMaxTicks: 5 } }, 'params.latencyMaxTicks', 500],
])('bare ticks under a preset whose ticks have changed get a warning: %j', (file, path, formerMs) => {
  const { warnings } = contentOf(file)
  expect(warnings).toMatchObject([{ values: { path, formerMs, currentMs: formerMs / 10 } }])
  for (const messages of [undefined, zh]) expect(sentenceOf(warnings[0], messages)).toContain('"rules": 6')
  for (const rules of [6, 7]) expect(contentOf({ rules, ...file }).warnings).toEqual([])
})

test('a plan warns of its bare ticks and of its presets’ latency, unless it names its edition', () => {
  const file = { ...plan, scenario: { protocol: 'phi', actions: killAt(200).actions } }
  expect(
    contentOf(file).warnings.map(({ values }) => [values.path, values.formerMs, values.currentMs]),
  ).toEqual([
    ['scenario.actions[0].at', 20_000, 2000],
    ['scenario.params.latencyMinTicks', 300, 10],
    ['scenario.params.latencyMaxTicks', 800, 10],
  ])
  expect(JSON.parse(contentOf(file).text).rules).toBe(RULES_EDITION)
  for (const named of [
    { ...file, rules: 6 },
    { ...file, scenario: { ...file.scenario, rules: '6' } },
  ])
    expect(contentOf(named)).toMatchObject({
      plan: { cells: [{ scenario: { params: FORMER } }] },
      warnings: [],
    })
})

const changesIn = (file) =>
  contentOf(file).warnings.map(({ values }) => [values.path, values.formerMs, values.currentMs])

test('a plan that sets the length of a tick still warns of its preset’s latency', () => {
  const scenario = { preset: 'pekko', params: { ticksPerRound: 10 } }
  const file = { measure: 'noticing', scenario, across: { name: 'nodes', values: [5] } }
  expect(changesIn(file)).toEqual([
    ['scenario.params.latencyMinTicks', 300, 100],
    ['scenario.params.latencyMaxTicks', 800, 100],
  ])
  expect(changesIn({ ...file, scenario: { ...scenario, params: FORMER } })).toEqual([])
  expect(changesIn(scenario)).toEqual([])
})

test('a lesson whose times all have units warns once, of its preset’s latency', () => {
  const stop = { scenario: killAt('20 s'), asked: '21 s' }
  const lesson = { title: 'Units', questions: [stop, stop] }
  expect(changesIn(lesson)).toEqual([['questions[0].scenario.params.latencyMinTicks', 300, 10]])
  expect(changesIn({ ...lesson, questions: [stop, { ...stop, asked: 210 }] })).toEqual([
    ['questions[1].asked', 21_000, 2100],
  ])
  for (const rules of [6, 7]) expect(changesIn({ rules, ...lesson })).toEqual([])
})

const mixedLesson = {
  title: 'Mixed',
  questions: [{ scenario: killAt('20 s'), asked: '21 s', answered: 600 }],
}
const mixedLatency = { preset: 'pekko', params: { latencyMinTicks: '300 ms', latencyMaxTicks: 8 } }

test.each([
  ['lesson', mixedLesson],
  ['scenario', mixedLatency],
  ['plan', { measure: 'calm', scenario: mixedLatency, across: { name: 'nodes', values: [5] } }],
])('the error of a %s that is valid only under edition 6 names the fix', (kind, file) => {
  for (const sentence of [errorOf(file), errorOf(file, zh), describeError(read(file).error)])
    expect(sentence).toContain('"rules": 6')
  expect(contentOf({ rules: 6, ...file }).kind).toBe(kind)
  expect(errorOf({ rules: 7, ...file })).not.toMatch(/accepted|"rules"/)
})

test('an error that edition 6 would not cure names no edition', () => {
  expect(errorOf({ ...killAt(200), nodes: 0 })).not.toMatch(/accepted|"rules"/)
})

test.each([0, 99, 'six', 6.5])('%j is no edition', (rules) => {
  for (const file of [killAt(200), plan]) expect(errorOf({ rules, ...file })).toContain('rules')
})

test.each([
  killAt('20 s'),
  killAt(0),
  { ...killAt(200), params: FORMER },
  { ...killAt(200), preset: 'consul' },
])('a time with one meaning gets none: %j', (file) => {
  expect(contentOf(file).warnings).toEqual([])
})

test('a minimum latency above the preset’s maximum still opens', () => {
  const { params } = contentOf({ preset: 'pekko', params: { latencyMinTicks: '500 ms' } }).scenario
  expect(params).toMatchObject({ latencyMinTicks: 50, latencyMaxTicks: 50 })
})

test.each([
  [6, FORMER],
  [7, { ticksPerRound: 100, latencyMinTicks: 1, latencyMaxTicks: 1 }],
])('a saved run of edition %i has that edition’s preset', (rules, params) => {
  const scenario = killAt(200)
  for (const file of [
    { scenario, rules },
    { scenario, rules, takes: [{ id: 0, scenario }] },
  ])
    expect(contentOf(file)).toMatchObject({ scenario: { params }, warnings: [] })
})

test('a lesson of edition 6 keeps the presets of its scenario and its comparison', () => {
  const change = { name: 'preset', value: 'cassandra' }
  const stop = { scenario: killAt(200), asked: 210, display: { twin: { changes: [change] } } }
  const { value } = readCustomLesson({ version: 1, title: 'Old', questions: [stop] }, LOCAL_REGISTRY, 6)
  const [{ scenario }] = value.lesson.questions
  const [{ display }] = value.written.questions
  expect(scenario.params).toMatchObject(FORMER)
  expect(display.twin.changes).toEqual([
    change,
    ...Object.entries(FORMER).map(([name, value]) => ({ name, value })),
  ])
})
