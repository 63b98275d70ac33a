import { expect, test } from 'vitest'
import { createRng } from '../../../src/sim/core/math/rng.ts'
import { findProtocol } from '../../../src/sim/core/protocol.ts'
import { unpackDiagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { compileProtocol } from '../../../src/sim/script/compile-protocol.ts'
import { share, TIMEOUT_MS } from '../../support/cases.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { PROTOCOL_LISTINGS } from '../../support/listings.ts'
import { mistype } from './mutate.ts'

const TEXTS = 4000

/** Runs a scripted node for some rounds, feeding its own messages back to it. */
function live(text: string, protocol: Parameters<typeof compileProtocol>[1]): void {
  const node = isolatedNode(compileProtocol(text, protocol), {
    nodes: 4,
    seeds: [1, 2],
    clockMs: 20,
  })
  for (const clockMs of [21, 300, 5000, 9000]) {
    node.at(clockMs)
    for (const { kind, body } of node.tick().slice(0, 3)) node.hear(1, kind, body)
  }
}

test(
  'a mutated script runs or ends in a diagnostic, never in a JavaScript exception',
  () => {
    const ends = new Map<string, number>()
    for (let number = 0; number < share(TEXTS); number++) {
      const listing = PROTOCOL_LISTINGS[number % PROTOCOL_LISTINGS.length]
      if (listing === undefined) return
      const text = mistype(listing.text, createRng(number, 0, 0, 'mistakes'))
      let end = 'none'
      try {
        live(text, findProtocol(listing, LOCAL_REGISTRY))
      } catch (error) {
        const diagnostic = unpackDiagnostic(String(error))
        if (diagnostic === null) throw new Error(`text ${number}: ${error}\n${text}`)
        end = diagnostic.code
      }
      ends.set(end, (ends.get(end) ?? 0) + 1)
    }
    // Many mutants do not compile, but many do, and fail in varied ways.
    expect(ends.get('none')).toBeGreaterThan(0)
    expect(ends.size).toBeGreaterThan(5)
  },
  TIMEOUT_MS,
)
