import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { NOT_YET } from '../../../../src/sim/core/records/event.ts'
import { emptyFrame, type Frame } from '../../../../src/sim/trace/frame.ts'
import {
  beliefCountsOf,
  detectionCountsOf,
  hasNotJoined,
  isConverged,
} from '../../../../src/sim/trace/queries/detection.ts'
import { outagesAt } from '../../../../src/sim/trace/queries/outages.ts'
import { traceBy } from '../../../support/handwritten-trace.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

/** A frame in which the others hold the given beliefs about the last node, and believe each other alive. */
function frameOf(...believed: readonly number[]): Frame {
  const nodes = believed.length + 1
  const frame = emptyFrame(nodes)
  frame.beliefs.fill(LIVE)
  believed.forEach((belief, observer) => {
    frame.beliefs[observer * nodes + nodes - 1] = belief
  })
  return frame
}

describe('the beliefs about a node', () => {
  test('are counted over running nodes, in four categories', () => {
    const frame = frameOf(LIVE, SUSPECT, DEAD, REMOVED, UNKNOWN, STALE, LIVE, DEAD)
    frame.up[8] = 0
    frame.up[6] = 0
    frame.frozen[7] = 1
    expect(beliefCountsOf(frame, 8)).toEqual([1, 1, 1, 1, 1, 1])
    expect(detectionCountsOf(frame, 8)).toEqual({
      node: 8,
      truth: 'down',
      observers: 6,
      unaware: 1,
      believers: 1,
      detected: 4,
      suspicious: 1,
      declaredDead: 2,
    })
  })
})

test('a cluster has converged when some node runs and every running node is right about every other', () => {
  expect(isConverged(frameOf(LIVE, LIVE))).toBe(true)
  expect(isConverged(frameOf(LIVE, UNKNOWN))).toBe(false)
  const dead = frameOf(DEAD, UNKNOWN)
  expect(isConverged(dead)).toBe(false)
  dead.up[2] = 0
  expect(isConverged(dead), 'a node that never knew it has nothing to detect').toBe(true)
  dead.up[0] = 0
  dead.beliefs.set([REMOVED], 1)
  dead.beliefs.set([DEAD], 3)
  expect(isConverged(dead), 'a stopped node has no beliefs').toBe(true)
  dead.up.fill(0)
  dead.beliefs.fill(DEAD)
  expect(isConverged(dead), 'no node is running').toBe(false)
})

test('a cluster has not converged while a node is paused, even if all believe it dead', () => {
  const frozen = frameOf(DEAD, DEAD)
  frozen.frozen[2] = 1
  expect(isConverged(frozen)).toBe(false)
})

test('a late joiner counts as not joined until it is up', () => {
  const frame = emptyFrame(2, 0, [1])
  expect([hasNotJoined(frame, 0), hasNotJoined(frame, 1), frame.reason[1]]).toEqual([false, true, NOT_YET])
  frame.up[1] = 1
  expect(hasNotJoined(frame, 1)).toBe(false)
})

test('an outage is detected by those that suspect the node at a position, or did when it ended', () => {
  const trace = traceBy((pen) => {
    pen.tick(0)
    for (const node of [0, 1, 2]) {
      pen.up(node)
      for (const other of [0, 1, 2]) if (other !== node) pen.judge(other, UNKNOWN, LIVE)
    }
    pen.tick(3).down(2).tick(5).wake(0).judge(2, LIVE, SUSPECT).tick(7).wake(1).judge(2, LIVE, DEAD)
    pen.tick(8).wake(0).judge(2, SUSPECT, LIVE).tick(9).up(2)
  })
  const outagesOf = (position: number) =>
    outagesAt(trace, position).map(({ node, tick, endTick, noticed }) => [node, tick, endTick, [...noticed]])
  expect([3, 4, 6, 8, 9, 10].map(outagesOf)).toEqual([
    [],
    [[2, 3, null, []]],
    [[2, 3, null, [[0, 5]]]],
    [
      [
        2,
        3,
        null,
        [
          [0, 5],
          [1, 7],
        ],
      ],
    ],
    [[2, 3, null, [[1, 7]]]],
    [[2, 3, 9, [[1, 7]]]],
  ])
})

test('a node that is paused as it starts is out until it resumes', () => {
  const scenario = scenarioOf({ nodes: 3, actions: [{ at: 0, kind: 'freeze', node: 0, forTicks: 30 }] })
  const trace = traceOf(scenario, play(scenario, 5))
  const outagesOf = (tick: number) =>
    outagesAt(trace, tick).map(({ node, tick, endTick }) => [node, tick, endTick])
  expect(outagesOf(20)).toEqual([[0, 0, null]])
  expect(outagesOf(40)).toEqual([[0, 0, 30]])
})
