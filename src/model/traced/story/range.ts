/** Chooses the rounds that the diagram shows until the user pans or zooms. */
import type { Run } from '../../../session/session.ts'
import { isInTrouble } from '../../../session/steps/filter.ts'
import { truthDuring } from '../../../sim/trace/queries/outages.ts'
import type { RoundSpan } from '../../../sim/trace/trace.ts'
import { observerInStep } from '../../simulated/current-step.ts'
import { maxRounds, storyMember } from './options.ts'
import type { Race } from './race.ts'
import type { TracedSpotlight } from './spotlight.ts'

/** About the width that a round needs for its labels. */
const ROUND_PX = 80
const MIN_ROUNDS = 4
/** How long after its last verdict a failure stays in view. */
const LINGER_ROUNDS = 32
/** The room after the cursor, for the label of what has just happened. */
const LABEL_PX = 70
const SILENCE_ROUNDS = 64
const SILENCE_PAGE_ROUNDS = 8

/** The range pages along with the cursor, but stretches to keep the start of a failure in view. */
export function defaultRounds(run: Run, spotlight: TracedSpotlight, width: number): RoundSpan {
  const { ticksPerRound } = run.trace
  const now = (spotlight.step?.position ?? run.shownTick) / ticksPerRound
  const usable = 1 - Math.min(0.25, LABEL_PX / width)
  const fitting = Math.max(MIN_ROUNDS, Math.floor(width / ROUND_PX))
  const page = Math.ceil(fitting / 4)
  const paged = Math.max(0, Math.ceil((now - fitting * usable) / page) * page)

  const starts = storyTicks(run, spotlight, paged * ticksPerRound)
    .map((tick) => Math.max(0, Math.ceil(tick / ticksPerRound) - 1))
    .filter((round) => now - round < maxRounds(run) * usable)
  const sendings = spotlight.step?.arrows.map(({ sentTick }) => Math.floor(sentTick / ticksPerRound)) ?? []
  const earliest = Math.ceil(now - maxRounds(run) * usable)
  const from = Math.max(earliest, Math.min(...(starts.length > 0 ? starts : [paged]), ...sendings))
  if (from === paged && paged > 0 && starts.length === 0) return { from, to: from + fitting }
  // It grows in steps, so that the picture seldom moves.
  let span = spotlight.step ? MIN_ROUNDS / 2 : MIN_ROUNDS
  while (span * usable < now - from) span = Math.ceil(span * (spotlight.step ? 1.1 : 1.25))
  return { from, to: from + Math.min(span, maxRounds(run)) }
}

/** A race stays in view until the next one begins. */
export function raceRounds(run: Run, { fromTick, toTick }: Race, member: number, width: number): RoundSpan {
  const earliest = toTick - maxRounds(run) * run.trace.ticksPerRound
  const stops = stopBefore(run, member, fromTick).filter((tick) => tick > earliest)
  const from = Math.min(fromTick, ...stops) / run.trace.ticksPerRound
  const span = Math.max(2, Math.ceil(toTick / run.trace.ticksPerRound - from))
  const margin = span * Math.min(0.25, (1.5 * LABEL_PX) / width)
  return { from: Math.max(0, from - margin / 2), to: from + span + margin }
}

/** A silence is judged against the many before it, so its range is long. It stays on the detection of a crash. */
export function silenceRounds(run: Run, { verdictTick }: TracedSpotlight, member: number): RoundSpan {
  const { trace, frame } = run
  const isDetected =
    verdictTick !== null && frame.up[member] !== 1 && verdictTick >= (frame.sinceTick[member] as number)
  const now = (isDetected ? verdictTick : run.shownTick) / trace.ticksPerRound
  const to = Math.max(2, Math.ceil((now + 1) / SILENCE_PAGE_ROUNDS)) * SILENCE_PAGE_ROUNDS
  return { from: Math.max(0, to - SILENCE_ROUNDS), to }
}

/** Returns when the member stopped, and when the timeouts of the current verdict began. */
function storyTicks(run: Run, { brackets, verdictTick, step }: TracedSpotlight, pagedTick: number): number[] {
  const member = storyMember(run)
  if (member === null) return []
  const stops = stopBefore(run, member, Math.max(0, Math.ceil(step?.position ?? run.shownTick) - 1))
  if (verdictTick === null) return stops
  if (run.shownTick - verdictTick > LINGER_ROUNDS * run.trace.ticksPerRound)
    return stops.filter((tick) => tick > verdictTick)
  // False positives can follow each other quickly, and would make a playing picture jump.
  const isAtRest = !run.player.store.get().playing
  const isCurrent =
    stops.length > 0
      ? stops.every((tick) => tick <= verdictTick)
      : isAtRest &&
        (verdictTick >= pagedTick ||
          isInTrouble(run.frame, member) ||
          observerInStep(run, member) !== undefined)
  return isCurrent
    ? [...stops, ...stopBefore(run, member, verdictTick), ...brackets.map(({ fromTick }) => fromTick)]
    : stops
}

/** Returns when the member was killed or paused, if it is not running at a tick. */
function stopBefore({ trace, events }: Run, member: number, tick: number): number[] {
  if (truthDuring(trace, member, tick) === 'up') return []
  const stop = events.findLast(
    (event) =>
      (event.kind === 'down' || event.kind === 'froze') && event.node === member && event.tick <= tick,
  )
  return stop ? [stop.tick] : []
}
