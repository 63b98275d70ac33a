/** After a return to a branch, records it again as far as it was watched, so that the timeline keeps its marks. */
import { markShownEarlier } from '../../sim/trace/queries/furthest-shown.ts'
import type { Enqueue } from '../commands/command-queue.ts'
import type { Cursor } from '../player/cursor.ts'

/** Other work waits for one batch at most. */
const BATCH_ROUNDS = 4
/** The marks are not worth a long computation, nor the eviction of the rounds at the cursor. */
const MAX_ROUNDS_AHEAD = 1000
const MAX_BYTES = 32_000_000

export function recordSeenRounds(cursor: Cursor, enqueue: Enqueue, isWanted: () => boolean): void {
  const { recording, seenTick } = cursor
  const { trace } = recording
  if (recording.kind !== 'trace') return
  markShownEarlier(trace, seenTick)
  const last = Math.min(Math.ceil(seenTick / trace.ticksPerRound), trace.rounds + MAX_ROUNDS_AHEAD)
  const recordBatch = async (): Promise<void> => {
    const { rounds } = trace
    if (!isWanted() || recording !== cursor.recording || trace.bytes > MAX_BYTES) return
    await recording.settleInBackground(Math.min(last, rounds + BATCH_ROUNDS))
    if (trace.rounds > rounds) void enqueue(recordBatch)
  }
  void enqueue(recordBatch)
}
