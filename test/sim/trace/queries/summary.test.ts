import { expect, test } from 'vitest'
import { runScenario } from '../../../../src/experiments/run.ts'
import { DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { summarizeRun } from '../../../../src/sim/trace/queries/summary.ts'
import { traceBy } from '../../../support/handwritten-trace.ts'
import { endTick, hear, play, scenarioOf, traceOf } from '../../../support/play.ts'

test('a run’s summary matches its events', () => {
  const scenario = scenarioOf({
    nodes: 8,
    params: { tFailMs: 1500 },
    actions: [{ at: 100, kind: 'kill', node: 3 }],
  })
  const rounds = 30
  const chunks = play(scenario, rounds)
  let [messages, bytes] = [0, 0]
  hear(chunks, {
    send(_tick, _from, _seq, _to, _due, _kind, size) {
      messages++
      bytes += size
    },
  })
  const nodeRounds = 8 * 10 + 7 * 20
  const { killed, falseAlarms } = runScenario(scenario, rounds)
  const summary = summarizeRun(traceOf(scenario, chunks), endTick(scenario, rounds))
  expect(summary).toMatchObject({
    failures: 1,
    noticed: 1,
    falsePositives: falseAlarms,
    messages: messages / nodeRounds,
    bytes: bytes / nodeRounds,
  })
  const roundAfter = (ticks: number | null) => Math.floor((100 + (ticks ?? Number.NaN)) / 10)
  expect(roundAfter(summary.detectionTicks)).toBe(killed[0]?.allSuspicionRound)
})

test('a run with no node up has zero traffic per node', () => {
  const scenario = scenarioOf({ nodes: 3 })
  const summary = summarizeRun(traceOf(scenario, play(scenario, 2)), 0)
  expect(summary).toEqual({
    failures: 0,
    noticed: 0,
    firstTicks: null,
    detectionTicks: null,
    falsePositives: 0,
    messages: 0,
    bytes: 0,
  })
})

test('a fresh, undetected failure does not affect the detection times', () => {
  const kill = { at: 100, kind: 'kill', node: 3 }
  const summaries = [[kill], [kill, { at: 298, kind: 'kill', node: 4 }]].map((actions) => {
    const scenario = scenarioOf({ nodes: 8, params: { tFailMs: 1500 }, actions })
    return summarizeRun(traceOf(scenario, play(scenario, 30)), endTick(scenario, 30))
  })
  const [one, two] = summaries
  expect([one?.failures, two?.failures, two?.noticed]).toEqual([1, 2, 1])
  expect(two?.firstTicks).toBe(one?.firstTicks)
})

test('a failure is detected when all running nodes have given it up, even one, and stays so', () => {
  const trace = traceBy(
    (pen) => {
      pen.tick(0)
      for (const node of [0, 1, 2])
        [0, 1, 2].reduce((next, other) => next.judge(other, UNKNOWN, LIVE), pen.up(node))
    },
    (pen) =>
      pen
        .tick(10)
        .down(0)
        .down(1)
        .tick(12)
        .wake(2)
        .judge(0, LIVE, SUSPECT)
        .tick(16)
        .wake(2)
        .judge(1, LIVE, DEAD),
    (pen) => pen.tick(20).down(2),
  )
  expect(summarizeRun(trace, 13)).toMatchObject({
    failures: 2,
    noticed: 0,
    firstTicks: null,
  })
  expect(summarizeRun(trace, 20)).toMatchObject({
    noticed: 1,
    firstTicks: 6,
    detectionTicks: 6,
  })
  expect(summarizeRun(trace, 30)).toMatchObject({ failures: 3, noticed: 1 })
})

test('a failure is not detected while one node believes it live, and only completed rounds count', () => {
  const trace = traceBy(
    (pen) => pen.tick(0).up(0).up(1).judge(0, UNKNOWN, LIVE).up(2).judge(0, UNKNOWN, LIVE),
    (pen) => pen.tick(10).down(0).tick(12).wake(2).judge(0, LIVE, DEAD).send(1, 0, 14),
  )
  expect(summarizeRun(trace, 19)).toMatchObject({ failures: 1, noticed: 0, firstTicks: 2, messages: 0 })
})
