/** Searches a recording for the next or previous event or message, settling more rounds as needed. */
import type { InputError } from '../../sim/core/result.ts'
import { messagePositions } from '../../sim/trace/position.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { Recording } from '../recording.ts'
import type { Cursor } from './cursor.ts'
import type { EventFilter } from './player-state.ts'

/** The search gives up and reports an error after this many rounds. */
const MAX_EVENT_SEARCH_ROUNDS = 2000

const MAX_MESSAGE_SEARCH_ROUNDS = 64
const BATCH_ROUNDS = 16

/** Moves to just after the previous matching event, or to the start if there is none. */
export async function goToPreviousEvent(
  cursor: Cursor,
  isWanted: () => boolean,
): Promise<ClusterEvent | null> {
  const { cursorTick, eventFilter } = cursor.store.get()
  const found = cursor.recording.events.findLast(
    (event) => event.tick + 1 < cursorTick && matchesFilter(event, eventFilter),
  )
  await cursor.moveTo(found === undefined ? 0 : found.tick + 1, isWanted)
  return found ?? null
}

function matchesFilter({ kind }: ClusterEvent, wanted: EventFilter): boolean {
  return wanted === 'any' || kind === wanted
}

/** Moves to just after the next matching event. The search stops as soon as `isActive` returns false. */
export function goToNextEvent(
  cursor: Cursor,
  isActive: () => boolean,
  onError: (error: InputError) => void,
): Promise<ClusterEvent | null> {
  return cursor.busy.during(async () => {
    const { cursorTick, eventFilter } = cursor.store.get()
    const found = await nextEvent(cursor.recording, cursorTick, eventFilter, isActive)
    if (!isActive()) return null
    if (found === null) onError({ code: 'no-news', values: { rounds: MAX_EVENT_SEARCH_ROUNDS } })
    else await cursor.moveTo(found.tick + 1)
    return found
  })
}

/** Returns the first matching event from a tick on; null at the search limit or if cancelled. */
async function nextEvent(
  recording: Recording,
  fromTick: number,
  wanted: EventFilter,
  isActive: () => boolean,
): Promise<ClusterEvent | null> {
  const first = Math.floor(fromTick / recording.trace.ticksPerRound)
  for (let rounds = 0; rounds <= MAX_EVENT_SEARCH_ROUNDS && isActive(); rounds += BATCH_ROUNDS) {
    const found = recording.events.find((event) => event.tick >= fromTick && matchesFilter(event, wanted))
    if (found) return found
    await recording.settle(Math.max(first, recording.trace.rounds) + BATCH_ROUNDS, isActive)
  }
  return null
}

/**
 * Returns the position after the next message, or before the previous one if `direction` is −1. Returns the
 * cursor's position if none is near.
 */
export async function nextMessage({ recording, store }: Cursor, direction: number): Promise<number> {
  const { cursorTick } = store.get()
  const { trace } = recording
  const near = Math.floor(cursorTick / trace.ticksPerRound)
  for (let step = 0; step < MAX_MESSAGE_SEARCH_ROUNDS; step++) {
    const round = near + direction * step
    if (round < 0) return 0
    await recording.settle(round + 1)
    await recording.ensureInMemory(round)
    const positions = messagePositions(trace.wordsOf(round))
    // Going back, the position before the last message is the one after the message before it.
    const next =
      direction > 0 ? positions.find((at) => at > cursorTick) : positions.findLast((at) => at < cursorTick)
    if (next !== undefined) return next
  }
  return cursorTick
}
