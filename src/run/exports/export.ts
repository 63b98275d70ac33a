/** The interface of an export format, and the function that writes a recording in one. */
import type { Fault } from '../../core/fault.ts'
import type { FaultSchedule } from '../../core/plan.ts'
import type { Declaration } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Frame } from '../../trace/frame.ts'

/** An export format: a text file, written round by round. */
export interface ExportFormat {
  readonly name: string
  readonly extension: string
  readonly mime: string
  open(exported: ExportContext): ExportWriter
}

/** What an export knows about the run before its first round. */
export interface ExportContext {
  readonly scenario: Scenario
  /** The nodes' protocol. */
  readonly protocol: Declaration
  /** The faults that its actions may use. */
  readonly faults: readonly Fault[]
  readonly plan: FaultSchedule
}

/** Writes one file, and may keep state between rounds. */
export interface ExportWriter {
  /** The text before the first round. */
  readonly head: string
  /**
   * Returns the text for a round's events. `frame` is the state after the last of them, which may be
   * mid-round.
   */
  round(words: Uint32Array, frame: Frame): string
}
