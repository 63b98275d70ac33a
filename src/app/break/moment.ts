/** The state at the cursor that decides which faults can be injected. */
import type { TimeBase } from '../../core/clock.ts'
import type { ActiveFault } from '../../core/span.ts'
import type { Truth } from '../../core/truth.ts'
import type { Run } from '../../run/run.ts'
import { truthOf } from '../../trace/frame.ts'

export interface FaultContext {
  /** The time base. */
  readonly pace: TimeBase
  readonly nodes: number
  readonly mostNodes: number
  readonly truths: readonly Truth[]
  /** Whether some messages travel by stream, so that a fault can target one transport. */
  readonly streams: boolean
  /** Whether an operator can remove a member with a command. */
  readonly removes: boolean
  /** Whether a process can claim another's name or address. */
  readonly names: boolean
  /** The active faults. */
  readonly inForce: readonly ActiveFault[]
}

/** Returns the fault context of the frame on screen. */
export function faultContextOf(run: Run): FaultContext {
  const { frame, shownTick } = run
  const { scenario } = run.store.get()
  const truths = Array.from({ length: scenario.nodes }, (_, node) => truthOf(frame, node))
  const inForce = run.plan.activeFaults.filter(({ from, until }) => from <= shownTick && shownTick < until)
  return {
    pace: scenario.params,
    nodes: scenario.nodes,
    mostNodes: run.registry.maximumNodes,
    truths,
    inForce,
    streams: run.protocol.streams?.(scenario.params) === true,
    removes: run.protocol.removes?.(scenario.params) === true,
    names: run.protocol.names?.(scenario.params) === true,
  }
}
