import { expect, test } from 'vitest'
import { contactsOf, countHolders, newestStamp, sampleCounts } from '../../../src/model/sampled/counts.ts'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { sampleOf } from '../../support/samples.ts'

test('a sample counts who has an update and who suspects the member, without the nodes that are down', () => {
  const sample = sampleOf(5, {
    member: 1,
    stamps: [ABSENT, 250, 500],
    up: Uint8Array.of(1, 1, 0, 1, 1),
    beliefs: Uint8Array.of(LIVE, LIVE, UNKNOWN, STALE, UNKNOWN),
    has: Uint16Array.of(1, 2, 0, 1, 0),
  })
  expect(newestStamp(sample)).toBe(500)
  expect(sampleCounts(sample)).toMatchObject({ observers: 3, detected: 1, unaware: 1, declaredDead: 0 })
  expect([500, 250].map((stamp) => countHolders(sample, stamp))).toEqual([1, 3])
})

test('no node has an update for a member that all have removed', () => {
  const sample = sampleOf(4, {
    member: 2,
    stamps: [ABSENT],
    up: Uint8Array.of(1, 1, 0, 1),
    beliefs: new Uint8Array(4).fill(REMOVED),
  })
  expect(sampleCounts(sample)).toMatchObject({ truth: 'down', observers: 3, detected: 3, declaredDead: 3 })
  expect(countHolders(sample, newestStamp(sample))).toBe(0)
})

test('a lost message counts as sent but not as received', () => {
  const round = { calls: Uint16Array.of(1, 0, 2, 0, 0, 3), lost: Uint8Array.of(0, 1, 1) }
  expect(contactsOf(round, 0)).toEqual({ sentTo: [3], lostTo: [3], receivedFrom: [1] })
  expect(contactsOf(round, 1).lostTo).toEqual([])
})
