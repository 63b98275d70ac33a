import { packDiagnostic, unpackDiagnostic } from '../core/complaint.ts'
import type { Protocol } from '../core/protocol.ts'

/** The source location of an error that does not come from the node's own script. */
const NO_LOCATION = { line: 0, column: 0, length: 0, piece: '', values: {} }

// biome-ignore lint/suspicious/noExplicitAny: the state is opaque and only passed back to its protocol.
type AnyProtocol = Protocol<any>

/**
 * Wraps a built-in protocol for a cluster in which other nodes run a script and may send anything. A message
 * that makes it throw crashes the node as a script error would: with a diagnostic, at the same point on every
 * engine, while the other nodes continue.
 */
export function guardMixedCluster(protocol: AnyProtocol): AnyProtocol {
  const guard = <Given extends readonly unknown[], Answer>(handler: (...args: Given) => Answer) => {
    return (...args: Given): Answer => {
      try {
        return handler(...args)
      } catch (error) {
        if (unpackDiagnostic(String(error)) !== null) throw error
        throw new Error(packDiagnostic({ code: 'no-sense', ...NO_LOCATION }))
      }
    }
  }
  return {
    ...protocol,
    onTick: guard(protocol.onTick),
    onMessage: guard(protocol.onMessage),
    members: guard(protocol.members),
  }
}
