import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  ABSENT,
  DEAD,
  LIVE,
  REMOVED,
  STALE,
  SUSPECT,
  UNKNOWN,
} from '../../../../src/sim/core/members/belief.ts'
import { emptyFrame, type Frame } from '../../../../src/sim/trace/frame.ts'
import { clusterEventsOf } from '../../../../src/sim/trace/queries/event-log.ts'
import { lastUnknownPair, metricsOf, oldestTrusted } from '../../../../src/sim/trace/queries/metrics.ts'
import { believedSidesOf, NO_SIDE, sideSizes } from '../../../../src/sim/trace/queries/sides.ts'
import { CASES } from '../../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'
import { cases } from '../../../support/scenarios.ts'

/** A frame of nodes that believe each other live, except as listed. */
function frameOf(nodes: number, changes: readonly (readonly [number, number, number])[] = []): Frame {
  const frame = emptyFrame(nodes)
  frame.beliefs.fill(LIVE)
  frame.stamps.fill(0)
  for (const [observer, subject, belief] of changes) frame.beliefs[observer * nodes + subject] = belief
  return frame
}

/** The two sides suspect each other. */
function suspicionsBetween(a: readonly number[], b: readonly number[]): [number, number, number][] {
  return a.flatMap((one) =>
    b.flatMap((other): [number, number, number][] => [
      [one, other, STALE],
      [other, one, SUSPECT],
    ]),
  )
}

describe('a cluster is', () => {
  const conditionOf = (frame: Frame) => metricsOf(frame).condition

  test('converged when every node that is up believes exactly the other such nodes live', () => {
    expect(conditionOf(frameOf(4))).toBe('converged')
    const one = frameOf(
      4,
      [0, 1, 2].map((observer) => [observer, 3, REMOVED]),
    )
    expect(conditionOf(one)).toBe('healing')
    one.up[3] = 0
    expect(conditionOf(one)).toBe('converged')
    expect(conditionOf(frameOf(1))).toBe('converged')
  })

  test('meeting while a member is unknown, and has an undetected failure until all have detected it', () => {
    expect(conditionOf(frameOf(4, [[0, 1, UNKNOWN]]))).toBe('meeting')
    const dead = frameOf(4)
    dead.up[2] = 0
    expect(conditionOf(dead)).toBe('overlooked')
    for (const observer of [0, 1, 3]) dead.beliefs[4 * observer + 2] = SUSPECT
    expect(conditionOf(dead), 'a suspicion is not a death').toBe('overlooked')
    for (const observer of [0, 1, 3]) dead.beliefs[4 * observer + 2] = DEAD
    expect(conditionOf(dead)).toBe('converged')
    expect(conditionOf(emptyFrame(4))).toBe('meeting')
  })

  test('one pair short of converged when a single node does not know another', () => {
    expect(lastUnknownPair(frameOf(4, [[0, 1, UNKNOWN]]))).toEqual([0, 1])
    expect(lastUnknownPair(frameOf(4))).toBe(null)
    const two = frameOf(4, [
      [0, 1, UNKNOWN],
      [2, 3, UNKNOWN],
    ])
    expect(lastUnknownPair(two)).toBe(null)
    two.up[3] = 0
    expect(lastUnknownPair(two), 'a stopped node need not be known').toEqual([0, 1])
  })

  test('healing when there is a false positive but no partition', () => {
    expect(conditionOf(frameOf(4, [[0, 1, STALE]]))).toBe('healing')
    expect(conditionOf(frameOf(4, suspicionsBetween([0], [1])))).toBe('healing')
  })

  test('not split merely because its sides have declared each other dead, even one node against the rest', () => {
    expect(conditionOf(frameOf(5, suspicionsBetween([0, 3], [1, 2, 4])))).toBe('healing')
    expect(conditionOf(frameOf(5, suspicionsBetween([4], [0, 1, 2, 3])))).toBe('healing')
    const [, ...allButOne] = suspicionsBetween([0, 3], [1, 2, 4])
    expect(conditionOf(frameOf(5, allButOne)), 'one still hopes').toBe('healing')
  })

  test('not converged while it is cut, or believes a paused node live or dead', () => {
    expect(metricsOf(frameOf(4), true).condition).toBe('split')
    const frozen = frameOf(4)
    frozen.frozen[2] = 1
    const whenAll = (belief: number): unknown => {
      for (const observer of [0, 1, 3]) frozen.beliefs[4 * observer + 2] = belief
      return conditionOf(frozen)
    }
    expect([LIVE, SUSPECT, STALE, REMOVED, DEAD].map(whenAll)).toEqual([
      'waiting',
      'waiting',
      'healing',
      'healing',
      'healing',
    ])
  })

  test('in no condition when no node is up', () => {
    const frame = frameOf(2)
    frame.up.fill(0)
    expect(conditionOf(frame)).toBe(null)
  })
})

test('a failure is undetected until every node has given it up, which a suspicion does not do', () => {
  const frame = frameOf(3)
  frame.up[2] = 0
  expect(metricsOf(frame)).toMatchObject({
    unnoticed: 1,
    falseAlarms: 0,
    silent: [{ node: 2, detected: 0, observers: 2 }],
  })
  frame.beliefs[2] = SUSPECT
  expect(metricsOf(frame)).toMatchObject({ unnoticed: 1, silent: [{ node: 2, detected: 1, observers: 2 }] })
  frame.beliefs[2] = DEAD
  expect(metricsOf(frame).unnoticed).toBe(1)
  frame.beliefs[5] = DEAD
  expect(metricsOf(frame).unnoticed).toBe(0)
  frame.beliefs.fill(UNKNOWN)
  expect(metricsOf(frame), 'that no node has ever known').toMatchObject({
    unnoticed: 0,
    silent: [{ node: 2, detected: 0, unaware: 2 }],
  })
})

test('false positives are counted by pair, ignoring the beliefs of dead nodes', () => {
  const frame = frameOf(4, [
    [0, 1, STALE],
    [2, 1, DEAD],
    [3, 0, REMOVED],
  ])
  expect(metricsOf(frame)).toMatchObject({
    falseAlarms: 3,
    pairs: 12,
    right: 9,
    alarms: [
      { node: 0, detected: 1 },
      { node: 1, detected: 2 },
    ],
  })
  frame.up[3] = 0
  expect(metricsOf(frame)).toMatchObject({ falseAlarms: 2, pairs: 9, right: 4 })
})

test('the sides are those of the nodes that are up, in the order of their first members', () => {
  const frame = frameOf(6, suspicionsBetween([0, 4], [1, 2, 5]))
  frame.up[3] = 0
  expect([...believedSidesOf(frame)]).toEqual([0, 1, 1, NO_SIDE, 0, 1])
  expect(sideSizes(believedSidesOf(frame))).toEqual([2, 3])
})

test('the oldest trusted stamp comes from a live belief of a node that is up', () => {
  const frame = frameOf(3, [[0, 1, STALE]])
  const ages = [99, 90, 5, 7, 99, 30, 80, 8, 99]
  frame.up[2] = 0
  const ageOf = (pair: number) => ages[pair] as number
  expect(oldestTrusted(frame, ageOf)).toEqual({ observer: 1, subject: 2, age: 30 })
  frame.stamps[5] = ABSENT
  expect(oldestTrusted(frame, ageOf)).toEqual({ observer: 1, subject: 0, age: 7 })
  expect(
    oldestTrusted(frame, () => 3),
    'the first of those that are as old',
  ).toMatchObject({ observer: 0 })
  frame.beliefs.fill(UNKNOWN)
  expect(oldestTrusted(frame, ageOf)).toBe(null)
})

/** Longer runs only repeat themselves. */
const MAX_TICKS = 400
/** More than the number of steps in a tick. */
const PARTS = 200

describe('in any scenario', () => {
  test('the agreed event occurs exactly when the cluster converges', async () => {
    let agreements = 0
    await fc.assert(
      fc.property(cases(), ({ scenario, rounds }) => {
        const trace = traceOf(scenario, play(scenario, rounds))
        const frame = trace.firstFrame()
        const isConverged = (tick: number): boolean => {
          trace.seek(frame, tick)
          return metricsOf(frame).condition === 'converged'
        }
        const reported = new Set(
          clusterEventsOf(trace).flatMap(({ kind, tick }) => (kind === 'agreed' ? [tick] : [])),
        )
        const end = Math.min(trace.rounds * trace.ticksPerRound, MAX_TICKS)
        for (let tick = 0; tick < end; tick++) {
          if (isConverged(tick + 1) && !isConverged(tick)) expect(reported.has(tick), `at ${tick}`).toBe(true)
          if (!reported.has(tick)) continue
          agreements++
          // It may last for only part of a tick.
          const parts = Array.from({ length: PARTS }, (_, part) => isConverged(tick + (part + 1) / PARTS))
          expect(parts, `at ${tick}`).toContain(true)
          expect([isConverged(tick), ...parts], `at ${tick}`).toContain(false)
        }
      }),
      // A small random sample may never converge.
      { numRuns: CASES.invariant + 1, examples: [[{ scenario: scenarioOf({ nodes: 4 }), rounds: 10 }]] },
    )
    expect(agreements).toBeGreaterThan(0)
  })
})

test('a verdict across a cut is a false positive, and one that is out of date is not', () => {
  const frame = frameOf(4, [
    [0, 3, STALE],
    [1, 3, STALE],
    [3, 0, STALE],
  ])
  expect(metricsOf(frame, true)).toMatchObject({ falseAlarms: 3, returned: [] })
  expect(metricsOf(frame, true, [4 + 3])).toMatchObject({ falseAlarms: 2, returned: [3] })
  frame.frozen[1] = 1
  expect(metricsOf(frame, true, [4 + 3]), 'a paused node holds none').toMatchObject({
    falseAlarms: 2,
    returned: [],
  })
})
