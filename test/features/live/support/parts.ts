import * as fc from 'fast-check'
import type { Part, Profile } from '../../../../src/features/live/codec/part.ts'

const whole = fc.nat({ max: 0xffff_ffff })
const name = fc.string({ minLength: 1, maxLength: 60, unit: 'grapheme' }).filter((text) => text.trim() !== '')
const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })

export const addresses = fc.record({
  host: fc.oneof(
    fc.ipV4(),
    fc.constantFrom('::1', '2001:db8::7', 'fe80::1:2', '::', '1:2:3:4:5:6:7:8', '2001:db8:0:1::'),
  ),
  port: fc.nat({ max: 65_535 }),
})

export const profiles: fc.Arbitrary<Profile> = fc.record({
  meta: fc.uint8Array({ maxLength: 512 }),
  versions: fc.oneof(bytes(6), bytes(0)),
})

const source = fc.option(
  fc.tuple(addresses, name).map(([address, called]) => ({ ...address, name: called })),
  { nil: null },
)

/** Any part that a datagram can hold. */
export const parts: fc.Arbitrary<Part> = fc.oneof(
  fc.record({ kind: fc.constant('ping' as const), seq: whole, node: name, source }),
  fc.record({
    kind: fc.constant('indirect-ping' as const),
    seq: whole,
    node: name,
    target: addresses,
    nack: fc.boolean(),
    source,
  }),
  fc.record({ kind: fc.constantFrom('ack' as const, 'nack' as const), seq: whole }),
  fc.record({
    kind: fc.constant('alive' as const),
    node: name,
    incarnation: whole,
    address: addresses,
    profile: profiles,
  }),
  fc.record({
    kind: fc.constantFrom('suspect' as const, 'dead' as const),
    node: name,
    incarnation: whole,
    from: name,
  }),
  fc.record({ kind: fc.constant('user' as const), bytes: fc.uint8Array({ maxLength: 100 }) }),
)
