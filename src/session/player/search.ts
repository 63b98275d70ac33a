/** Searches a recording for the next or previous event or step, settling more rounds as needed. */
import type { InputError } from '../../sim/core/result.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { Recording } from '../recording/recording.ts'
import type { StepSource } from '../steps/happenings.ts'
import { stepsOf } from '../steps/steps.ts'
import type { Cursor } from './cursor.ts'
import type { EventFilter } from './player-state.ts'

/** The search gives up and reports an error after this many rounds. */
const MAX_EVENT_SEARCH_ROUNDS = 2000

const MAX_STEP_SEARCH_ROUNDS = 64
const BATCH_ROUNDS = 16

/** Returns the last matching event before the one at the cursor. */
export function findPreviousEvent({ store, recording }: Cursor): ClusterEvent | null {
  const { cursorTick, eventFilter } = store.get()
  return (
    recording.events.findLast((event) => event.tick + 1 < cursorTick && matchesFilter(event, eventFilter)) ??
    null
  )
}

function matchesFilter({ kind }: ClusterEvent, wanted: EventFilter): boolean {
  return wanted === 'any' || kind === wanted
}

/** Returns the next matching event. The search stops as soon as `isActive` returns false. */
export function findNextEvent(
  cursor: Cursor,
  isActive: () => boolean,
  onError: (error: InputError) => void,
): Promise<ClusterEvent | null> {
  return cursor.busy.during(async () => {
    const { cursorTick, eventFilter } = cursor.store.get()
    const found = await nextEvent(cursor.recording, cursorTick, eventFilter, isActive)
    if (!isActive()) return null
    if (found === null)
      onError(cursor.recording.storm ?? { code: 'no-news', values: { rounds: MAX_EVENT_SEARCH_ROUNDS } })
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
 * Returns the position after the next step, or after the previous one if `direction` is −1. If nothing near concerns
 * the followed member, following is switched off. Returns the cursor's position if there is no step near at all.
 */
export async function nextStep(
  cursor: Cursor,
  source: StepSource,
  direction: number,
  followed: number | null,
  isWanted: () => boolean,
): Promise<number> {
  const { recording, store } = cursor
  const { cursorTick } = store.get()
  const near = Math.floor(cursorTick / source.trace.ticksPerRound)
  for (let rounds = 0; rounds < MAX_STEP_SEARCH_ROUNDS; rounds++) {
    const round = near + direction * rounds
    if (round < 0) return 0
    await recording.settle(round + 1)
    await recording.ensureInMemory(round, isWanted)
    if (!isWanted()) return cursorTick
    // Moving past the end stops there and says why.
    if (recording.storm && direction > 0 && round >= source.trace.rounds)
      return (round + 1) * source.trace.ticksPerRound
    const steps = stepsOf(source, round, followed)
    const next =
      direction > 0
        ? steps.find(({ after }) => after > cursorTick)
        : steps.findLast(({ after }) => after < cursorTick)
    if (next) return next.after
  }
  if (followed === null) return cursorTick
  store.set({ followsFocus: false })
  return nextStep(cursor, source, direction, null, isWanted)
}
