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
/** Another node's probe is passed over if one of the focus member's goes wrong within this many rounds, before any belief changes. */
const PREFERENCE_ROUNDS = 3
/** Rounds that are already computed are read without a wait, so the search lets the page draw this often. */
const SLICE_MS = 50
const BATCH_ROUNDS = 16

/** Returns the last matching event before the one at the cursor. */
export function findPreviousEvent({ store, recording }: Cursor): ClusterEvent | null {
  const { cursorTick, eventFilter } = store.get()
  return (
    recording.events.findLast((event) => endOf(event) < cursorTick && matchesFilter(event, eventFilter)) ??
    null
  )
}

function endOf(event: ClusterEvent): number {
  return event.kind === 'refuted' ? event.position : event.tick + 1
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
    const events = recording.events.filter((event) => matchesFilter(event, wanted))
    const next = events.find(({ tick }) => tick >= fromTick)
    // A tick has one stop. A refutation takes it, because a node often refutes in the tick in which it resumes.
    const isPassed = (event: ClusterEvent): boolean =>
      event.kind === 'refuted' && event.position > fromTick && event.tick <= (next?.tick ?? fromTick)
    const found = events.find(isPassed) ?? next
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
  let sliceStartMs = performance.now()
  const near = Math.floor(position / source.trace.ticksPerRound)
  for (
    let round = near;
    round >= 0 && Math.abs(round - near) <= Math.abs(rounds);
    round += Math.sign(rounds)
  ) {
    if (performance.now() - sliceStartMs > SLICE_MS) {
      await new Promise((resolve) => setTimeout(resolve))
      sliceStartMs = performance.now()
    }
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

/** Each round is decoded on its own, so a probe is known by its prober and its start. */
function isSameProbe({ probe: a }: Step, { probe: b }: Step): boolean {
  return a?.prober === b?.prober && a?.startTick === b?.startTick
}

/** Returns the position after the next step of the probe that is being followed; null if there is none, or it has ended. */
export async function nextInProbe(search: StepSearch): Promise<number | null> {
  const { cursorTick } = search.cursor.store.get()
  const step = stepAt(search.source, cursorTick, search.topic)
  if (!step?.probe) return null
  const { ackedAt } = step.probe
  if (step.happenings.some(({ after, failedProbe }) => after === ackedAt || failedProbe)) return null
  return (await findStep(search, cursorTick, PROBE_ROUNDS, (next) => isSameProbe(step, next)))?.after ?? null
}

/** Returns the position after the next step; null if none is near. Only a first step may join a probe in its middle. */
export async function nextStep(search: StepSearch): Promise<number | null> {
  const { cursor, source, topic } = search
  const { cursorTick, lastMove } = cursor.store.get()
  const canFollow = ({ isSequel, probe }: Step): boolean =>
    !isSequel || (lastMove !== 'message' && probe !== undefined && probe.startTick < cursorTick)
  const next = await findStep(search, cursorTick, MAX_STEP_SEARCH_ROUNDS, canFollow)
  // Moving past the end stops there and says why.
  if (!next) return cursor.recording.storm ? (source.trace.rounds + 1) * source.trace.ticksPerRound : null
  const concernsFocus = ({ probe, isSequel }: Step): boolean =>
    !isSequel && probe !== undefined && [probe.prober, probe.target].some((node) => node === topic?.member)
  const mustBeShown = (step: Step): boolean =>
    concernsFocus(step) || step.happenings.some(({ changes }) => changes.length > 0)
  if (!next.probe || next.isSequel || mustBeShown(next)) return next.after
  const later = await findStep(search, next.after, PREFERENCE_ROUNDS, mustBeShown)
  // The end of a probe would make no sense without its beginning.
  return (later && concernsFocus(later) && !later.happenings[0].failedProbe ? later : next).after
}

/** Returns the position after the previous step or, if none is near, the position up to which it looked. */
export async function previousStep(search: StepSearch): Promise<number> {
  const { cursorTick } = search.cursor.store.get()
  const step = stepAt(search.source, cursorTick, search.topic)
  const inProbe =
    step?.probe && (await findStep(search, cursorTick, -PROBE_ROUNDS, (other) => isSameProbe(step, other)))
  const previous = inProbe ?? (await findStep(search, cursorTick, -MAX_STEP_SEARCH_ROUNDS, () => true))
  const searchedTicks = MAX_STEP_SEARCH_ROUNDS * search.source.trace.ticksPerRound
  return previous?.after ?? Math.max(0, Math.floor(cursorTick) - searchedTicks)
}
