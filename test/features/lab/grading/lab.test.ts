/** The lab's verdicts on model-written scripts, and the path that its hints describe. */

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { MERGE_LINE } from '../../../../scripts/docs/pictures/list.mjs'
import { runScenario } from '../../../../src/analysis/run.ts'
import { describeFailingCase } from '../../../../src/features/lab/describe-grade.ts'
import { gradeScript } from '../../../../src/features/lab/grading/grade.ts'
import { ONE_CRASH } from '../../../../src/features/lab/grading/membership-tests.ts'
import { BASIC_TESTS, LAB_TESTS, type LabTest } from '../../../../src/features/lab/grading/test-names.ts'
import { runSetup } from '../../../../src/features/lab/grading/test-run.ts'
import { en } from '../../../../src/locales/en.ts'
import { THREAD_BUDGET } from '../../../../src/sim/engine/memory-budget.ts'
import { SKELETON_SCRIPT, STARTER_SCRIPT } from '../../../../src/sim/script/templates.ts'
import { slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { gradeWithoutFigures } from '../../../support/lab-tests.ts'
import { scenarioOf } from '../../../support/play.ts'
import { atNight } from '../../../support/sample.ts'
import { submission } from './submissions.ts'

vi.setConfig({ testTimeout: 4 * TIMEOUT_MS })

const own = (text: string) => scenarioOf({ protocol: 'own', code: { text, declares: {} } })

function failures(text: string, tests: readonly LabTest[] = LAB_TESTS, seed = 1): string[] {
  const grade = gradeWithoutFigures({ scenario: own(text), tests, seed })
  return grade.tests.filter(({ status }) => status === 'failed').map(({ name }) => name)
}

/** The script, the tests that it fails, and those that it passes. By default it passes all the others. */
const VERDICTS: [string, LabTest[], (readonly LabTest[])?][] = [
  ['example', ['partition', 'clocks']],
  ['swim', ['partition']],
  ['all-to-all', ['scale']],
  ['never-readmits', ['restart', 'partition'], BASIC_TESTS],
  ['join-once', ['join'], []],
  ['zombie', ['crash'], []],
  ['fixed-victims', ['crash'], []],
  ['one-hub', ['crash', 'scale'], []],
  ['flapping', ['crash'], []],
  ['no-refutation', ['loss'], []],
  ['never-recovers', ['loss'], []],
  ['member-class', []],
  ['c-style', []],
  ['guarded-pick', []],
  ['long-log-line', []],
  ...atNight([
    ['lucky-zombies', ['crash'], []],
    ['first-seed-only', ['partition'], []],
    ['short-timeout', ['scale'], []],
    ['hashbang', []],
    ['node-class', []],
    ['counters', []],
    ['long-timeout', []],
    ['remote-clocks', ['partition', 'clocks']],
    ['works', ['clocks', 'scale'], []],
  ]),
]

describe.each([1, ...atNight([2, 2718])])('with seed %i', (seed) => {
  slowTest.each(VERDICTS)('%s fails %j', (name, fails, passes = LAB_TESTS) => {
    const tests = LAB_TESTS.filter((one) => fails.includes(one) || passes.includes(one))
    expect(failures(name === 'example' ? STARTER_SCRIPT : submission(name), tests, seed)).toEqual(fails)
  })
})

slowTest.each([
  ['lucky-zombies', 'crash', /^6 nodes, a latency of 0\.075 s to 0\.375 s, with n5 killed at 20 s\. At 45/],
  ['first-seed-only', 'partition', /^6 nodes, with n0 killed at 10 s, with n0, n1,? and n2 cut off/],
  ['short-timeout', 'scale', /^24 nodes, no faults\. At .* although n\d+ is running/],
] as const)('%s is lucky until the last run of %s', (name, labTest, reason) => {
  const [{ failure }] = gradeWithoutFigures({ scenario: own(submission(name)), tests: [labTest] }).tests
  expect(describeFailingCase(failure, en).replaceAll('\u00a0', ' ')).toMatch(reason)
})

slowTest("the manual's answer to the TODO fails only the six tests in which a node stays dead", () => {
  const text = SKELETON_SCRIPT.replace(/\/\/ TODO.*/, MERGE_LINE)
  expect(failures(text)).toEqual(['crash', 'crashes', 'loss', 'partition', 'clocks', 'scale'])
})

slowTest('each hint leads from the skeleton to a later failure, and the last to none', () => {
  let text = SKELETON_SCRIPT
  const edit = (old: string | RegExp, next: string): void => {
    text = text.replace(old, next)
  }
  expect(failures(text)).toEqual(['join'])
  edit(/\/\/ TODO.*/, 'if (time > (memberList[id] ?? -1)) { memberList[id] = time }')
  expect(failures(text, ['join', 'accuracy', 'crash'])).toEqual(['crash'])
  edit(
    '  Gossip()',
    'for (const id in memberList) if (Date.now() - memberList[id] > 5000) delete memberList[id]\nGossip()',
  )
  expect(failures(text, ['crash', 'partition'])).toEqual(['partition'])
  edit('others.length > 0', 'others.length > 0 && round() % 10 > 0')
  expect(failures(text, ['partition', 'clocks'])).toEqual(['clocks'])
  edit('let memberList', 'let heard = {}, newest = {}, memberList')
  edit('memberList[id] = time', 'memberList[id] = newest[id] = time; heard[id] = Date.now()')
  edit('in memberList) if (Date.now() - memberList[id]', 'in heard) if (Date.now() - heard[id]')
  expect(failures(text, ['crash']), 'zombies').toEqual(['crash'])
  edit('(memberList[id] ?? -1)', '(newest[id] ?? -1)')
  expect(failures(text)).toEqual([])
  edit('memberList[self] = Date.now()', 'memberList[self] = (memberList[self] ?? 0) + 1')
  edit('if (time >', 'if (id !== self && time >')
  expect(failures(text, ['restart']), 'a counter that restarts at 0').toEqual(['restart'])
})

slowTest('results arrive one by one, and an error under one fault costs only that test', () => {
  const text = STARTER_SCRIPT.replace('onRound() {', "onRound() { if (Date.now() > 100000) throw 'late'")
  const seen: string[] = []
  const note = ({ tests }) => seen.push(tests.map(({ status }) => status).join())
  note(gradeScript({ scenario: own(text), tests: ['clocks', 'crashes'] }, note))
  expect(seen).toEqual(['pending,pending', 'failed,pending', 'failed,passed'])
})

slowTest('a run that begins from another’s checkpoint is the run that the page replays', () => {
  const starts = []
  runSetup(own(STARTER_SCRIPT), ONE_CRASH, 1, starts)
  expect(starts).toHaveLength(1)
  const faults = [
    { kind: 'kill', node: 1 },
    { kind: 'loss' },
    { kind: 'partition', members: '0-2' },
    { kind: 'offset', node: 1 },
  ]
  for (const fault of faults) {
    const setup = { nodes: 6, seconds: 22, lastSeconds: 1, actions: [{ at: 800, ...fault }] }
    const { scenario, report, sentCounts } = runSetup(own(STARTER_SCRIPT), setup, 1, starts)
    expect(report).toEqual(runScenario(scenario, 88))
    expect(sentCounts.reduce((sum, count) => sum + count)).toBe(report.messages)
  }
})

slowTest('a script that does nothing passes no test, however they are selected', () => {
  for (const name of LAB_TESTS) expect(failures('let memberList = {}', [name])).toEqual([name])
})

test('a script that hoards text fails only if the memory is running out', () => {
  const hoarder = own("let memberList = {}, notes = range(9000).fill('x'.repeat(1000))")
  const setup = { nodes: 6, seconds: 1 }
  const isExhausted = vi.spyOn(THREAD_BUDGET, 'isExhausted').mockReturnValue(false)
  onTestFinished(() => isExhausted.mockRestore())
  expect(() => runSetup(hoarder, setup)).not.toThrow()
  isExhausted.mockReturnValue(true)
  expect(() => runSetup(hoarder, setup)).toThrow('memory')
  expect(() => runSetup(own(STARTER_SCRIPT), setup)).not.toThrow()
})

test('the clocks are wrong from the start, and never jump', () => {
  const text = `let memberList = {}, zero = Date.now()
function onRound() { if (zero < 0 || Date.now() - zero !== elapsed()) throw 'jumped' }`
  const [{ failure }] = gradeWithoutFigures({ scenario: own(text), tests: ['clocks'] }).tests
  expect(failure?.finding.code).toBe('unheard')
})
