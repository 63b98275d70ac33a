/** Tells a relayed list from one that a node gossips in its round. */
import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { originalSeq } from '../../sim/trace/reader.ts'

/** Whether the node follows the built-in relay rule. A script may send for any reason. */
export function relays({ schedule: { scenario } }: Run, node: number): boolean {
  return scenario.params.spread === 'relay' && scriptForNode(scenario, node) === undefined
}

/** Returns the node whose list made the sender relay this message; null if it is not known to be relayed. */
export function relaySourceOf(run: Run, { from, seq, flight }: Happening): number | null {
  const { trace, protocol } = run
  if (!flight || !relays(run, from) || protocol.messageKinds[flight.kind]?.name !== 'push') return null
  const acts = actsOf(trace, Math.floor(flight.sentTick / trace.ticksPerRound))
  const cause = acts.find(({ node, sent }) => node === from && sent.includes(originalSeq(seq)))
  return cause?.kind === 'deliver' ? cause.from : null
}
