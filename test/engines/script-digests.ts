/** Short digests of what scripts do, which must be equal in every JavaScript engine. */

import { createRng, hashString } from '../../src/sim/core/math/rng.ts'
import { digestHex } from '../../src/sim/core/records/digest.ts'
import { unpackDiagnostic } from '../../src/sim/core/user-code/diagnostic.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { mistype } from '../sim/script/mutate.ts'
import { HOSTILE_SCRIPTS } from '../support/hostile-scripts.ts'
import { drawListingCase, PROTOCOL_LISTINGS } from '../support/listings.ts'

const ROUNDS = 3

/** Returns the digests of fuzzed scenarios whose nodes run a protocol's teaching script. */
export function listingDigests(protocol: string, from: number, to: number): readonly string[] {
  const listing = PROTOCOL_LISTINGS.find((one) => one.protocol === protocol)
  if (listing === undefined) return []
  return Array.from({ length: to - from }, (_, i) => {
    const { scenario, rounds } = drawListingCase(listing, 16, from + i)
    const coded = { ...scenario, code: { text: listing.text, members: '' } }
    const chunks = createLocalEngine({ scenario: coded, registry: LOCAL_REGISTRY }).run(
      rounds * scenario.params.ticksPerRound,
    )
    const last = chunks.at(-1)
    return last ? digestHex(last.digest) : ''
  })
}

/** Returns the line and reason of failure for hostile scripts, followed by buggy ones. */
export function exitsOf(from: number, to: number): readonly string[] {
  return Array.from({ length: to - from }, (_, i) => {
    const number = from + i - HOSTILE_SCRIPTS.length
    const listing = PROTOCOL_LISTINGS[Math.max(0, number) % PROTOCOL_LISTINGS.length]
    if (listing === undefined) return ''
    const hostile = HOSTILE_SCRIPTS[from + i]
    const text = hostile ?? mistype(listing.text, createRng(number, 0, 0, 'engines'))
    const { scenario } = drawListingCase(
      hostile === undefined ? listing : (PROTOCOL_LISTINGS[0] ?? listing),
      3,
      i,
    )
    const coded = { ...scenario, actions: [], code: { text, members: '0' } }
    const engine = createLocalEngine({ scenario: coded, registry: LOCAL_REGISTRY })
    const chunks = engine.run(ROUNDS * scenario.params.ticksPerRound)
    const diagnostic = unpackDiagnostic(engine.crashes[0]?.message ?? '')
    const end = diagnostic
      ? `${diagnostic.code} ${diagnostic.line}`
      : (engine.crashes[0]?.message ?? 'resumes')
    return `${end} ${chunks.at(-1) && digestHex(chunks.at(-1)?.digest ?? { high: 0, low: 0 })}`
  })
}

/** Shortens the results so that they are quick to send and compare. */
export function inBrief(lines: readonly string[]): string {
  return lines.map((line) => (hashString(line) >>> 0).toString(36)).join()
}

Object.assign(globalThis, {
  listingDigestsOf: (protocol: string, from: number, to: number) =>
    inBrief(listingDigests(protocol, from, to)),
  endsInBrief: (from: number, to: number) => inBrief(exitsOf(from, to)),
})
