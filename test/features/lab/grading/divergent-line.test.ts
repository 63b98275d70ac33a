import { expect, test } from 'vitest'
import { plantBug, TASKS } from '../../../../src/features/course/tasks.ts'
import { checkScriptInvariants } from '../../../../src/features/lab/grading/check-script.ts'
import { readScenario } from '../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { followRun } from '../../../../src/sim/engine/traced/call-replay.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { lastCall } from '../../../../src/sim/trace/queries/handler-calls.ts'
import { someOf, TIMEOUT_MS } from '../../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

/** For each exercise, the line whose values reveal the bug: the faulty line, or where code is missing. */
const CASES = [
  ['mute', 'Gossip()'],
  ['unstamped', 'onAlarm()'],
  ['backward', 'const isNewer = list[id] < memberList[id]'],
  ['thrifty', 'const id of selectRandomNode(1)'],
  ['loyal', 'callable()'],
  ['hoarder', 'age <= limit'],
  ['undead', 'id !== self && onlyMyself'],
  ['credulous', 'id === self || !isNewer'],
  ['oversleeper', 'hasLearned = true'],
] as const

test.each(someOf(CASES, 1))(
  'the failing run of exercise “%s” points to the line “%s”',
  (name, expected) => {
    const text = plantBug(TIMESTAMPS, TASKS.find((task) => task.name === name) as (typeof TASKS)[number])
    const read = readScenario({ code: { text } }, LOCAL_REGISTRY)
    if (!read.ok) throw new Error(JSON.stringify(read.error))
    const foundIn = (runs: number) =>
      [...checkScriptInvariants({ scenario: read.value, runs })]
        .at(-1)
        ?.broken.find(({ invariant }) => invariant === 'same')
    // Which run exposes it depends on the available faults.
    const found = foundIn(10) ?? foundIn(100)
    if (!found?.line) throw new Error('no line is found')
    const { scenario, line, differences } = found
    expect(scenario.nodes, 'the run is small').toBeLessThan(4)
    expect(differences.length, 'it has expected and actual values').toBeGreaterThan(0)
    const call = lastCall(traceOf(scenario, play(scenario, 40)), line.position, line.node)
    expect(call?.position).toBe(line.position)
    const step = call && followRun(scenario, text, LOCAL_REGISTRY).follow(call)?.steps[line.step]
    expect(text.slice(step?.start, step?.end)).toBe(expected)
  },
  TIMEOUT_MS,
)

test('the smallest failing run has the values that the built-in protocol and the script reach', () => {
  const text = plantBug(TIMESTAMPS, TASKS.find(({ name }) => name === 'mute') as (typeof TASKS)[number])
  const scenario = scenarioOf({ code: { text } })
  const result = [...checkScriptInvariants({ scenario, runs: 2 })].at(-1)
  expect(result?.broken.find(({ invariant }) => invariant === 'same')).toMatchObject({
    scenario: { nodes: 2, actions: [] },
    differences: [
      { kind: 'sent', node: 0, expected: [{ to: 1, bytes: 8 }], actual: [] },
      { kind: 'sent', node: 1, expected: [{ to: 0, bytes: 8 }], actual: [] },
    ],
  })
})
