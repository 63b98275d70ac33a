import { type ProtocolListing, protocolListingOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'

/** Returns the scenario's custom script or its protocol's listing. Null if no listing matches. */
export function listingFor(scenario: Scenario): string | null {
  if (scenario.code) return scenario.code.text
  const teaching = protocolListingOf(scenario.protocol)
  return teaching && unsupportedParameters(scenario, teaching).length === 0 ? teaching.text : null
}

/** Returns the parameters that the scenario sets but the listing does not model. */
export function unsupportedParameters({ params }: Scenario, { without }: ProtocolListing): readonly string[] {
  return Object.keys(without).filter((name) => params[name] !== without[name])
}
