import { expect, test } from 'vitest'
import { DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { beliefHistoryOf } from '../../../../src/sim/trace/queries/belief-history.ts'
import { detectionCountsOf } from '../../../../src/sim/trace/queries/detection.ts'
import { outagesAt } from '../../../../src/sim/trace/queries/outages.ts'
import { traceBy } from '../../../support/handwritten-trace.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

test.each(['timestamps', 'swim', 'peer-sampling'])(
  'the history of %s has the beliefs of every frame',
  (protocol) => {
    const { ticksPerRound } = scenarioOf({ protocol }).params
    const at = (round) => round * ticksPerRound + 3
    const actions = [
      { at: 0, kind: 'loss', percent: 30 },
      { at: at(8), kind: 'kill', node: 3 },
      { at: at(10), kind: 'freeze', node: 1, forTicks: at(5) },
      { at: at(12), kind: 'kill', node: 2 },
      { at: at(20), kind: 'restart', node: 2 },
      { at: at(32), kind: 'restart', node: 3 },
    ]
    const scenario = scenarioOf({ protocol, nodes: 7, actions })
    const trace = traceOf(scenario, play(scenario, 40))
    const history = beliefHistoryOf(trace, 3, at(8), at(38))
    expect(history[0].tick).toBe(at(8))
    expect(history.length).toBeGreaterThan(5)
    for (let tick = at(8); tick < at(38); tick++) {
      const { counts } = history.findLast((sample) => sample.tick <= tick)
      expect(counts, `tick ${tick}`).toEqual(detectionCountsOf(frameAt(trace, tick + 1), 3))
    }
  },
)

test('a history is not known once its rounds are evicted', () => {
  const scenario = scenarioOf({ nodes: 8 })
  const trace = traceOf(scenario, play(scenario, 400), 100_000)
  expect(trace.holds(1)).toBe(false)
  expect(beliefHistoryOf(trace, 3, 10, 4000)).toBeNull()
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
  const detectedAt = (position) => outagesAt(trace, position).map(({ detectedTick }) => detectedTick)
  expect([13, 20, 30].map(detectedAt)).toEqual([
    [null, null],
    [null, 16],
    [null, 16, null],
  ])
  expect(beliefHistoryOf(trace, 0, 10, 13).map(({ tick, counts }) => [tick, counts.suspicious])).toEqual([
    [10, 0],
    [12, 1],
  ])
})

test('a failure is not detected while one node believes it live', () => {
  const trace = traceBy(
    (pen) => pen.tick(0).up(0).up(1).judge(0, UNKNOWN, LIVE).up(2).judge(0, UNKNOWN, LIVE),
    (pen) => pen.tick(10).down(0).tick(12).wake(2).judge(0, LIVE, DEAD).send(1, 0, 14),
  )
  expect(outagesAt(trace, 19)).toMatchObject([{ detectedTick: null, givenUp: new Map([[2, 12]]) }])
  expect(beliefHistoryOf(trace, 0, 10, 19).at(-1).counts).toMatchObject({ believers: 1, declaredDead: 1 })
})
