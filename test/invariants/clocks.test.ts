/** Elapsed time is not the time of day: timeouts measured on a settable clock cause false positives. */
import { describe, expect, test } from 'vitest'
import { LIVE } from '../../src/sim/core/members/belief.ts'
import { someOf } from '../support/cases.ts'
import { hear, play, scenarioOf } from '../support/play.ts'

/** Counts the false positives after 40 rounds in which the only fault is a wall clock step. */
function alarms(protocol: string, params: object, aheadMs: number): number {
  const actions = [0, 2].map((node) => ({ at: 600, kind: 'offset', node, aheadMs }))
  const scenario = scenarioOf({
    protocol,
    nodes: 6,
    params: { roundMs: 1000, ticksPerRound: 15, ...params },
    actions,
  })
  let count = 0
  hear(play(scenario, 100), {
    judge(tick, _observer, _subject, from) {
      if (tick >= 600 && from === LIVE) count++
    },
  })
  return count
}

describe('a step of the wall clock', () => {
  const detectors = [
    ['phi', { carrier: 'direct' }],
    ['phi', { form: 'cassandra' }],
    ['phi', { form: 'chitchat' }],
    ['heartbeats', { tFailMs: 20_000 }],
    ['swim', {}],
    ['swim', { dialect: 'memberlist' }],
    ['all-to-all', { tFailMs: 3000 }],
    ['ring', { tFailMs: 3000 }],
    ['central', { tFailMs: 3000 }],
  ] as const

  test.each(someOf(detectors, 3))('has no effect on %s %j', (protocol, params) => {
    for (const aheadMs of [60_000, -60_000]) expect(alarms(protocol, params, aheadMs)).toBe(0)
  })

  test('does affect timestamps, which compare two nodes’ clocks', () => {
    expect(alarms('timestamps', { tFailMs: 20_000 }, 60_000)).toBeGreaterThan(0)
  })
})
