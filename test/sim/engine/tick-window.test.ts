import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  faultReasonCode,
  GONE,
  MAXIMUM_MEMBERS,
  REASONS,
  reasonName,
} from '../../../src/sim/core/records/event.ts'
import {
  isDuplicatePosting,
  packPosting,
  postingDropReason,
  postingReceiver,
} from '../../../src/sim/engine/tick-window.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { CASES } from '../../support/cases.ts'

test('a posting round-trips, also as an unsigned word', async () => {
  const reason = fc.oneof(
    fc.constantFrom(-1, GONE),
    fc.constantFrom(...FAULTS).map(({ kind }) => faultReasonCode(kind)),
  )
  await fc.assert(
    fc.property(fc.nat(MAXIMUM_MEMBERS - 1), reason, fc.boolean(), (to, lost, copy) => {
      for (const word of [
        packPosting(to, lost, copy),
        Uint32Array.of(packPosting(to, lost, copy))[0] as number,
      ])
        expect([postingReceiver(word), postingDropReason(word), isDuplicatePosting(word)]).toEqual([
          to,
          lost,
          copy,
        ])
    }),
    { numRuns: CASES.plain },
  )
})

test('every fault has its own drop reason, and each reason has a name', () => {
  const reasons = FAULTS.map(({ kind }) => faultReasonCode(kind))
  expect(new Set(reasons).size).toBe(FAULTS.length)
  for (const reason of reasons) expect(REASONS[reason]).toBe(undefined)
  for (const { kind } of FAULTS) expect(reasonName(faultReasonCode(kind), FAULTS)).toBe(kind)
  expect([reasonName(GONE, FAULTS), reasonName(8000, [])]).toEqual(['gone', 'unknown'])
})
