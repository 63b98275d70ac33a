import { expect, test } from 'vitest'
import { LIVE, REMOVED, STALE } from '../../../../src/sim/core/members/belief.ts'
import type { Env } from '../../../../src/sim/core/protocol.ts'
import { summarizeState } from '../../../../src/sim/engine/node/protocol-defaults.ts'

test('querying one member also counts the live members', () => {
  const beliefs = Uint8Array.of(LIVE, STALE, LIVE, REMOVED, LIVE)
  const stamps = Float64Array.of(10, 20, 30, 40, 50)
  const protocol = { members: () => ({ beliefs, stamps }) } as unknown as Parameters<typeof summarizeState>[0]
  expect(summarizeState(protocol, { wakeTick: 0, sendTick: 0 }, 1, {} as Env)).toEqual({
    belief: STALE,
    stamp: 20,
    live: 3,
  })
})
