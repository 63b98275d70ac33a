import { expect, test } from 'vitest'
import { createSuspicions } from '../../../../src/sim/protocols/compact/suspicions.ts'
import {
  confirmSuspicion,
  createSuspicion,
  type Suspicion,
  timeoutMs,
} from '../../../../src/sim/protocols/swim/suspicion.ts'
import { memberOf } from '../../../support/member.ts'

const PATIENCE = { confirmations: 1, minMs: 100, maxMs: 600 }

test('a single expected confirmation brings the timeout to its minimum', () => {
  expect([0, 1].map((confirmed) => timeoutMs(PATIENCE, confirmed))).toEqual([600, 100])
})

test('only new accusers count, up to the expected number, in either storage', () => {
  const { env } = memberOf({ nodes: 5 })
  const packed = createSuspicions(1, { row: 0 }, new Uint8Array(5))
  packed.clear(2)
  for (const suspicions of [new Map<number, Suspicion>(), packed]) {
    expect(confirmSuspicion(suspicions, 1, 2, env)).toBeNull()
    suspicions.set(1, createSuspicion(1, 2, PATIENCE, env))
    expect([2, 3, 4].map((accuser) => confirmSuspicion(suspicions, 1, accuser, env))).toEqual([null, 1, null])
  }
})
