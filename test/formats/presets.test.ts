import { expect, test } from 'vitest'
import { readCustomLesson } from '../../src/app/lessons/custom/custom-lesson.ts'
import { zhLazy } from '../../src/locales/zh-lazy.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { contentOf, sentenceOf } from '../support/files.ts'

const FORMER = { ticksPerRound: 10, latencyMinTicks: 3, latencyMaxTicks: 8 }
const killAt = (at) => ({ preset: 'pekko', nodes: 4, actions: [{ at, kind: 'kill', node: 1 }] })

test.each([
  [killAt(200), 'actions[0].at'],
  [
    { preset: 'chitchat', actions: [{ at: '1 s', kind: 'freeze', node: 1, forTicks: 30 }] },
    'actions[0].forTicks',
  ],
  [{ preset: 'cassandra', params: { latencyMaxTicks: 5 } }, 'params.latencyMaxTicks'],
])('bare ticks under a preset whose ticks have changed get a warning: %j', (file, path) => {
  const { warnings } = contentOf(file)
  expect(warnings.map(({ values }) => values.path)).toEqual([path])
  expect(sentenceOf(warnings[0])).toContain('100 of them instead of 10')
  expect(sentenceOf(warnings[0], zhLazy)).toContain('从 10 改为 100')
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
