import { wordsBefore } from '../../trace/position.ts'
import type { Recording } from '../recording.ts'
import type { ExportWriter } from './export.ts'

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
