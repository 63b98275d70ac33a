/** The interface of an export format, and the function that writes a recording in one. */
import type { Fault } from '../../sim/core/actions/fault.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { wordsBefore } from '../../sim/trace/position.ts'
import type { Recording } from '../recording/recording.ts'

/** An export format: a text file, written round by round. */
export interface ExportFormat {
  readonly name: string
  readonly extension: string
  readonly mime: string
  /** Whether it has nothing to write for a protocol with node tables. */
  readonly needsMembers?: true
  open(exported: ExportContext): ExportWriter
}

/** What an export knows about the run before its first round. */
interface ExportContext {
  readonly scenario: Scenario
  /** The nodes' protocol. */
  readonly protocol: Declaration
  /** Set if a script has sent kinds that the protocol does not declare. Their indexes follow the declared ones. */
  readonly undeclaredKinds?: readonly string[]
  /** The faults that its actions may use. */
  readonly faults: readonly Fault[]
  readonly schedule: FaultSchedule
}

/** Writes one file, and may keep state between rounds. */
interface ExportWriter {
  /** The text before the first round. */
  readonly head: string
  /**
   * Returns the text for a round's events. `frame` is the state after the last of them, which may be
   * mid-round.
   */
  round(words: Uint32Array, frame: Frame): string
}

/** Writes a recording up to a tick and returns the text in parts. Evicted rounds are replayed as needed. */
export async function writeExport(
  recording: Recording,
  writer: ExportWriter,
  untilTick: number,
): Promise<string[]> {
  const { trace } = recording
  const { ticksPerRound } = trace
  const parts = [writer.head]
  const frame = trace.firstFrame()
  for (let round = 0; round < Math.ceil(untilTick / ticksPerRound); round++) {
    await recording.ensureInMemory(round)
    const end = Math.min(untilTick, (round + 1) * ticksPerRound)
    const words = trace.wordsOf(round)
    trace.seek(frame, end)
    // Omit events after `untilTick`, even if the round is settled.
    parts.push(writer.round(words.subarray(0, wordsBefore(words, end)), frame))
  }
  return parts
}
