/** Fuzzed scenarios for the protocols that have a script, varying the parameters that the script reads. */

import { type FuzzCase, generateFuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import { type Declaration, findProtocol } from '../../src/sim/core/protocol.ts'
import { readScenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import {
  PROTOCOL_LISTINGS,
  type ProtocolListing,
  protocolListingOf,
} from '../../src/sim/script/listings/registry.ts'
import { compile, type Program } from '../../src/sim/script/program.ts'

export { PROTOCOL_LISTINGS, type ProtocolListing, protocolListingOf }

/** Compiles a valid script. */
export function programOf(text: string, declaration: Declaration): Program {
  const compiled = compile(text, declaration)
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.diagnostics, null, 1))
  return compiled.program
}

/** Returns the fuzz case with this number for a scripted protocol. */
export function drawListingCase(listing: ProtocolListing, seed: number, number: number): FuzzCase {
  const protocol = findProtocol(listing, LOCAL_REGISTRY)
  const registry = { ...LOCAL_REGISTRY, protocols: [protocol] }
  const { scenario, rounds } = generateFuzzCase(seed, number, registry)
  const read = readScenario({ ...scenario, params: { ...scenario.params, ...listing.without } }, registry)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return { scenario: read.value, rounds }
}
