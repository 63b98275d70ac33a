/** Clock faults: their effect on timestamps, and how the skew limit contains it. */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { NEVER } from '../../../src/sim/core/time/clock.ts'
import { createNodeClock } from '../../../src/sim/core/time/node-clock.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { CASES } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'
import { watch } from '../../support/watch.ts'

const PACE = { roundMs: 250, ticksPerRound: 10 }
/** The cluster has converged by then. */
const SETTLED = 20
const AT = SETTLED * PACE.ticksPerRound
const NODES = 8

/** Runs a converged cluster with the given actions. T_fail is 5 s, or 20 rounds. */
const cluster = (actions: readonly object[], params: object = {}) =>
  scenarioOf({ nodes: NODES, seed: 4, params: { fanout: 2, ...params }, actions })

const clockOf = (actions: readonly object[]) =>
  createNodeClock(activeFaultsOf(scenarioOf({ actions }).actions, FAULTS), 3, PACE)

describe('a clock that was set 6 s back', () => {
  const run = watch(cluster([{ at: AT, kind: 'offset', node: 3, aheadMs: -6000 }]), 80)

  test('makes a healthy node look dead once its last correct timestamp is T_fail old', () => {
    expect(run.isLive(3, SETTLED)).toBe(true)
    expect(run.isLive(3, SETTLED + 18)).toBe(true)
    for (const round of [SETTLED + 25, SETTLED + 40, 79])
      for (const belief of run.opinionsOf(3, round)) expect([STALE, REMOVED]).toContain(belief)
    expect(run.at(79).up[3]).toBe(1)
  })

  test('makes the others look younger to it, and loses none of them', () => {
    const { beliefs, nodes } = run.at(79)
    for (let subject = 0; subject < nodes; subject++) expect(beliefs[3 * nodes + subject]).toBe(LIVE)
  })
})

describe('a clock that was set 6 s ahead', () => {
  const run = watch(cluster([{ at: AT, kind: 'offset', node: 3, aheadMs: 6000 }]), 60)

  test('makes its node declare everyone dead at once', () => {
    const before = run.at(SETTLED)
    for (let subject = 0; subject < NODES; subject++) expect(before.beliefs[3 * NODES + subject]).toBe(LIVE)
    const after = run.at(SETTLED + 1)
    for (let subject = 0; subject < NODES; subject++)
      expect(after.beliefs[3 * NODES + subject]).toBe(subject === 3 ? LIVE : STALE)
  })

  test('makes its node reject all updates about them as too old', () => {
    const late = run.at(59)
    for (let subject = 0; subject < NODES; subject++)
      if (subject !== 3) expect([STALE, REMOVED]).toContain(late.beliefs[3 * NODES + subject])
    expect(run.isLive(3, 59)).toBe(true)
  })
})

describe('a clock that was set 60 s ahead', () => {
  const KILL = SETTLED + 10
  const hidden = [
    { at: AT, kind: 'offset', node: 3, aheadMs: 60_000 },
    { at: KILL * PACE.ticksPerRound, kind: 'kill', node: 3 },
  ]
  const SECONDS = 4

  test('hides the death of its node for 65 s', () => {
    const run = watch(cluster(hidden), KILL + 70 * SECONDS)
    for (const seconds of [10, 30, 64]) expect(run.isLive(3, KILL + seconds * SECONDS)).toBe(true)
    for (const belief of run.opinionsOf(3, KILL + 66 * SECONDS)) expect([STALE, REMOVED]).toContain(belief)
  })

  test('hides nothing when future timestamps are rejected', () => {
    const run = watch(cluster(hidden, { maxFutureMs: 2000 }), KILL + 10 * SECONDS)
    for (const belief of run.opinionsOf(3, KILL + 6 * SECONDS)) expect([STALE, REMOVED]).toContain(belief)
  })

  test('gets its node ignored, while alive, by those that reject them', () => {
    const run = watch(cluster(hidden.slice(0, 1), { maxFutureMs: 2000 }), SETTLED + 60)
    expect(run.at(SETTLED + 59).up[3]).toBe(1)
    expect(run.opinionsOf(3, SETTLED + 59)).not.toContain(LIVE)
  })
})

describe('a corrected clock', () => {
  test('restores the beliefs in both directions at once', () => {
    const run = watch(
      cluster([
        { at: AT, kind: 'offset', node: 3, aheadMs: 6000 },
        { at: AT + 100, kind: 'sync', node: 3 },
      ]),
      80,
    )
    expect(run.at(SETTLED + 9).beliefs.slice(3 * NODES, 4 * NODES)).not.toContain(UNKNOWN)
    const { beliefs } = run.at(79)
    for (let subject = 0; subject < NODES; subject++) expect(beliefs[3 * NODES + subject]).toBe(LIVE)
    expect(run.isLive(3, 79)).toBe(true)
  })

  test('behaves the same whether the fault expires or an action ends it', () => {
    const span = cluster([{ at: AT, kind: 'offset', node: 3, aheadMs: 6000, forTicks: 100 }])
    const { beliefs } = watch(span, 80).at(79)
    for (let subject = 0; subject < NODES; subject++) expect(beliefs[3 * NODES + subject]).toBe(LIVE)
  })
})

describe('a clock that drifts', () => {
  test('has no effect at first, and acts like an offset once it has gained T_fail', () => {
    // It gains 100 ms a second: after 50 s it is 5 s ahead.
    const run = watch(cluster([{ at: AT, kind: 'drift', node: 3, ppt: 100 }]), SETTLED + 60 * 4)
    const suspicions = (round: number) =>
      Array.from(run.at(round).beliefs.slice(3 * NODES, 4 * NODES)).filter((belief) => belief !== LIVE).length
    expect(suspicions(SETTLED + 20 * 4)).toBe(0)
    expect(suspicions(SETTLED + 55 * 4)).toBe(NODES - 1)
  })

  test('reads whole ms, and adds to other clock faults', () => {
    const clock = clockOf([
      { at: 100, kind: 'drift', node: 3, ppt: 7 },
      { at: 200, kind: 'offset', node: 3, aheadMs: -1000 },
      { at: 300, kind: 'offset', node: 3, aheadMs: 30, forTicks: 10 },
      { at: 400, kind: 'sync', node: 3 },
    ])
    expect([99, 100, 199, 200, 300, 310, 399, 400].map((tick) => clock.at(tick))).toEqual([
      2475, 2500, 4992, 4017, 6565, 6786, 9027, 10_000,
    ])
    expect(clockOf([{ at: 100, kind: 'offset', node: 4, aheadMs: 9 }]).at(200)).toBe(5000)
  })
})

describe('the tick after a reading', () => {
  const action = fc.oneof(
    fc.record({ kind: fc.constant('offset'), aheadMs: fc.integer({ min: -20_000, max: 20_000 }) }),
    fc.record({ kind: fc.constant('drift'), ppt: fc.integer({ min: -1000, max: 3000 }) }),
    fc.record({ kind: fc.constant('sync') }),
  )
  const timed = fc.record({ at: fc.nat(400), forTicks: fc.nat(200), action })

  test('is the first at which the clock reads more, until the next clock change', async () => {
    await fc.assert(
      fc.property(fc.array(timed, { maxLength: 5 }), fc.nat(600), fc.nat(30_000), (all, now, ms) => {
        const clock = clockOf(
          all.map(({ at, forTicks, action: { kind, ...fields } }) => ({
            at,
            kind,
            node: 3,
            ...fields,
            ...(kind === 'sync' ? {} : { forTicks }),
          })),
        )
        const tick = clock.tickAfter(ms, now)
        const nextChange = Math.min(clock.nextChange(now), now + 2000)
        let first = NEVER
        for (let at = now; at < nextChange && first === NEVER; at++) if (clock.at(at) > ms) first = at
        if (first === NEVER) expect(tick).toBeGreaterThanOrEqual(nextChange)
        else if (first === now) expect(tick).toBeLessThanOrEqual(now)
        else expect(tick).toBe(first)
      }),
      { numRuns: CASES.plain },
    )
  })
})

test('an entry’s age is measured by the observer’s clock, even a wrong one', () => {
  const run = watch(cluster([{ at: AT, kind: 'offset', node: 3, aheadMs: 12_000 }]), SETTLED + 2)
  const { stamps } = run.at(SETTLED + 1)
  // Older than T_cleanup by that clock, so it is gone from the list.
  for (let subject = 0; subject < NODES; subject++)
    if (subject !== 3) expect(stamps[3 * NODES + subject]).toBe(ABSENT)
})
