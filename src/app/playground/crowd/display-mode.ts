/** Decides from the protocol what a large cluster's grid and curve show. */
import type { Declaration } from '../../../sim/core/protocol.ts'
import { DECLARATIONS } from '../../../sim/protocols/registry.ts'

/**
 * What a large cluster shows about a member. `news`: who has its latest update, for protocols that produce
 * one every round. `beliefs`: who believes it alive, for protocols that are silent while all is well.
 * `rumour`: who has heard the single rumour.
 */
export type DisplayMode = 'news' | 'beliefs' | 'rumour'

const MODE_BY_STAMP: Readonly<Record<Declaration['stamp'], DisplayMode>> = {
  timestamp: 'news',
  heartbeat: 'news',
  incarnation: 'beliefs',
  rumour: 'rumour',
}

const declarationOf = (protocol: string): Declaration | undefined =>
  DECLARATIONS.find(({ name }) => name === protocol)

/** Returns the beliefs that a protocol uses. */
export function beliefsOfProtocol(protocol: string): readonly number[] {
  return declarationOf(protocol)?.beliefs ?? []
}

/** Returns the display mode for a protocol. */
export function displayModeOf(protocol: string): DisplayMode {
  const declaration = declarationOf(protocol)
  return declaration ? MODE_BY_STAMP[declaration.stamp] : 'beliefs'
}
