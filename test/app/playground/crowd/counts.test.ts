import { expect, test } from 'vitest'
import { contactsOf, newestStamp, sampleCountsOf } from '../../../../src/app/playground/crowd/counts.ts'
import type { RoundSample } from '../../../../src/session/crowd/crowd.ts'
import { ABSENT, REMOVED } from '../../../../src/sim/core/belief.ts'

test('no node has an update for a member that all have removed', () => {
  const sample: RoundSample = {
    round: 99,
    member: 2,
    live: 0.7,
    stamps: [ABSENT],
    close: null,
    list: null,
    has: new Uint16Array(4),
    up: Uint8Array.of(1, 1, 0, 1),
    beliefs: new Uint8Array(4).fill(REMOVED),
    calls: new Uint16Array(0),
    lost: new Uint8Array(0),
  }
  expect(sampleCountsOf(sample, newestStamp(sample))).toEqual({
    others: 3,
    doubts: 3,
    unaware: 0,
    sure: 3,
    having: 0,
  })
})

test('a lost message counts as sent but not as received', () => {
  const round = { calls: Uint16Array.of(1, 0, 2, 0, 0, 3), lost: Uint8Array.of(0, 1, 1) }
  expect(contactsOf(round, 0)).toEqual({ called: [3], missed: [3], callers: [1] })
  expect(contactsOf(round, 1).missed).toEqual([])
})
