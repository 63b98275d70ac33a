/** Searches a recording for the next or previous event or step, settling more rounds as needed. */
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { Recording } from '../recording/recording.ts'
import { PROBE_ROUNDS, type StepSource } from '../steps/happenings.ts'
import { type Step, stepAt, stepsOf } from '../steps/steps.ts'
import type { Topic } from '../topic/topic.ts'
import type { Cursor } from './cursor.ts'
import type { EventFilter } from './player-state.ts'

/** One search for an event computes this many more rounds, so the next one looks further. */
const MAX_EVENT_SEARCH_ROUNDS = 160

export const MAX_STEP_SEARCH_ROUNDS = 64
/** Another node's probe is passed over if one of the focus member's goes wrong within this many rounds. */
const PREFERENCE_ROUNDS = 3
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
export function findNextEvent(cursor: Cursor, isActive: () => boolean): Promise<ClusterEvent | null> {
  return cursor.busy.during(async () => {
    const { cursorTick, eventFilter } = cursor.store.get()
    const found = await nextEvent(cursor.recording, cursorTick, eventFilter, isActive)
    return isActive() ? found : null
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
  for (let rounds = 0; isActive(); rounds += BATCH_ROUNDS) {
    const found = recording.events.find((event) => event.tick >= fromTick && matchesFilter(event, wanted))
    if (found || rounds >= MAX_EVENT_SEARCH_ROUNDS) return found ?? null
    await recording.settle(Math.max(first, recording.trace.rounds) + BATCH_ROUNDS, isActive)
  }
  return null
}

export interface StepSearch {
  readonly cursor: Cursor
  readonly source: StepSource
  readonly topic: Topic | null
  isWanted(): boolean
}

/** Returns the nearest matching step beyond a position, looking through some rounds: backward if they are negative. */
async function findStep(
  { cursor: { recording }, source, topic, isWanted }: StepSearch,
  position: number,
  rounds: number,
  matches: (step: Step) => boolean,
): Promise<Step | null> {
  const near = Math.floor(position / source.trace.ticksPerRound)
  for (
    let round = near;
    round >= 0 && Math.abs(round - near) <= Math.abs(rounds);
    round += Math.sign(rounds)
  ) {
    await recording.settle(round + 1)
    await recording.ensureInMemory(round, isWanted)
    if (!isWanted() || (recording.storm && rounds > 0 && round >= source.trace.rounds)) return null
    const steps = stepsOf(source, round, topic).filter(matches)
    const found =
      rounds > 0
        ? steps.find(({ after }) => after > position)
        : steps.findLast(({ after }) => after < position)
    if (found) return found
  }
  return null
}

/** Returns the position after the next step of the probe that is being followed; null if there is none, or it has ended. */
export async function nextInProbe(search: StepSearch): Promise<number | null> {
  const { cursorTick } = search.cursor.store.get()
  const step = stepAt(search.source, cursorTick, search.topic)
  if (!step?.probe) return null
  const { prober, startTick, ackedAt } = step.probe
  if (step.happenings.some(({ after, failedProbe }) => after === ackedAt || failedProbe)) return null
  // Each round is decoded on its own, so a probe is known by its prober and its start.
  const isSequel = ({ probe }: Step): boolean => probe?.prober === prober && probe.startTick === startTick
  return (await findStep(search, cursorTick, PROBE_ROUNDS, isSequel))?.after ?? null
}

/** Returns the position after the next step, which is never in the middle of a followed probe. Null if none is near. */
export async function nextStep(search: StepSearch): Promise<number | null> {
  const { cursor, source, topic } = search
  const { cursorTick } = cursor.store.get()
  const next = await findStep(search, cursorTick, MAX_STEP_SEARCH_ROUNDS, ({ isSequel }) => !isSequel)
  // Moving past the end stops there and says why.
  if (!next) return cursor.recording.storm ? (source.trace.rounds + 1) * source.trace.ticksPerRound : null
  const concernsFocus = ({ probe, isSequel }: Step): boolean =>
    !isSequel && probe !== undefined && [probe.prober, probe.target].some((node) => node === topic?.member)
  const changesBelief = next.happenings.some(({ changes }) => changes.length > 0)
  if (!next.probe || changesBelief || concernsFocus(next)) return next.after
  return ((await findStep(search, next.after, PREFERENCE_ROUNDS, concernsFocus)) ?? next).after
}

/** Returns the position after the previous step or, if none is near, the position up to which it looked. */
export async function previousStep(search: StepSearch): Promise<number> {
  const { cursorTick } = search.cursor.store.get()
  const previous = await findStep(search, cursorTick, -MAX_STEP_SEARCH_ROUNDS, () => true)
  const searchedTicks = MAX_STEP_SEARCH_ROUNDS * search.source.trace.ticksPerRound
  return previous?.after ?? Math.max(0, Math.floor(cursorTick) - searchedTicks)
}
