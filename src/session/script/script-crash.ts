/** Finds the first crash that a script caused. Later ones often follow from it. */
import { type Diagnostic, unpackDiagnostic } from '../../sim/core/user-code/diagnostic.ts'
import type { Crash } from '../../sim/engine/engine.ts'

export interface ScriptCrash {
  readonly node: number
  /** The first whole tick at which the node is shown as down. */
  readonly position: number
  readonly diagnostic: Diagnostic
}

/** Workers report in any order, so within a tick the lowest node counts as the first. */
export function firstScriptCrash(crashes: readonly Crash[]): ScriptCrash | null {
  const nodeOf = ({ nodes }: Crash): number => nodes[0] ?? 0
  const [first] = crashes
    .filter(({ recurs }) => recurs)
    .sort((a, b) => a.tick - b.tick || nodeOf(a) - nodeOf(b))
  const diagnostic = first && unpackDiagnostic(first.message)
  return diagnostic ? { node: nodeOf(first), position: first.tick + 1, diagnostic } : null
}
