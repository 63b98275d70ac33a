/** Chooses the rounds that the diagram shows until the user pans or zooms. */
import type { Run } from '../../../session/session.ts'
import { isInTrouble } from '../../../session/steps/victims.ts'
import { truthDuring } from '../../../sim/trace/queries/outages.ts'
import type { RoundSpan } from '../../../sim/trace/trace.ts'
import { observerInStep } from '../../simulated/current-step.ts'
import { maxRounds, storyMember } from './options.ts'
import type { TracedSpotlight } from './spotlight.ts'
import type { SuspicionRace } from './suspicion-race.ts'

/** About the width that a round needs for its labels. */
const ROUND_PX = 80
const MIN_ROUNDS = 4
/** How many rounds a failure stays in view after its last suspicion or verdict. */
const LINGER_ROUNDS = 32
/** The room after the cursor, for the label of what has just happened. */
const LABEL_PX = 70
const SILENCE_ROUNDS = 64
const SILENCE_PAGE_ROUNDS = 8

/**
 * Returns the default range. It follows the cursor a page at a time, and stretches to keep a failure's start in view.
 */
export function defaultRounds(run: Run, spotlight: TracedSpotlight, width: number): RoundSpan {
  const { ticksPerRound } = run.trace
  const now = (spotlight.step?.position ?? run.shownTick) / ticksPerRound
  const usable = 1 - Math.min(0.25, LABEL_PX / width)
  const fitting = Math.max(MIN_ROUNDS, Math.floor(width / ROUND_PX))
  const page = Math.ceil(fitting / 4)
  const paged = Math.max(0, Math.ceil((now - fitting * usable) / page) * page)

  const starts = ticksToKeepInView(run, spotlight, paged * ticksPerRound)
    .map((tick) => Math.max(0, Math.ceil(tick / ticksPerRound) - 1))
    .filter((round) => now - round < maxRounds(run) * usable)
  const sendRounds = spotlight.step?.arrows.map(({ sentTick }) => Math.floor(sentTick / ticksPerRound)) ?? []
  const earliest = Math.ceil(now - maxRounds(run) * usable)
  const from = Math.max(earliest, Math.min(...(starts.length > 0 ? starts : [paged]), ...sendRounds))
  if (from === paged && paged > 0 && starts.length === 0) return { from, to: from + fitting }
  // Grow the span in steps, so that the diagram seldom rescales.
  let span = spotlight.step ? MIN_ROUNDS / 2 : MIN_ROUNDS
  while (span * usable < now - from) span = Math.ceil(span * (spotlight.step ? 1.1 : 1.25))
  return { from, to: from + Math.min(span, maxRounds(run)) }
}

/**
 * Returns the range that shows a whole suspicion race, with margins for labels. It stays until the next race begins.
 */
export function raceRounds(
  run: Run,
  { fromTick, toTick }: SuspicionRace,
  member: number,
  width: number,
): RoundSpan {
  const earliest = toTick - maxRounds(run) * run.trace.ticksPerRound
  const stops = stopBefore(run, member, fromTick).filter((tick) => tick > earliest)
  const from = Math.min(fromTick, ...stops) / run.trace.ticksPerRound
  const span = Math.max(2, Math.ceil(toTick / run.trace.ticksPerRound - from))
  const margin = span * Math.min(0.25, (1.5 * LABEL_PX) / width)
  return { from: Math.max(0, from - margin / 2), to: from + span + margin }
}

/**
 * Returns the range of the silence chart. It is long, so that a silence can be compared with many earlier ones. It
 * stops following the cursor once the member's crash has been detected.
 */
export function silenceRounds(run: Run, { expiryTick }: TracedSpotlight, member: number): RoundSpan {
  const { trace, frame } = run
  const isDetected =
    expiryTick !== null && frame.up[member] !== 1 && expiryTick >= (frame.sinceTick[member] as number)
  const now = (isDetected ? expiryTick : run.shownTick) / trace.ticksPerRound
  const to = Math.max(2, Math.ceil((now + 1) / SILENCE_PAGE_ROUNDS)) * SILENCE_PAGE_ROUNDS
  return { from: Math.max(0, to - SILENCE_ROUNDS), to }
}

/**
 * Returns the ticks to keep in view: when the member stopped, and when the timers behind the current expiry started.
 */
function ticksToKeepInView(
  run: Run,
  { brackets, expiryTick, step }: TracedSpotlight,
  pagedTick: number,
): number[] {
  const member = storyMember(run)
  if (member === null) return []
  const stops = stopBefore(run, member, Math.max(0, Math.ceil(step?.position ?? run.shownTick) - 1))
  if (expiryTick === null) return stops
  if (run.shownTick - expiryTick > LINGER_ROUNDS * run.trace.ticksPerRound)
    return stops.filter((tick) => tick > expiryTick)
  // During playback, do not keep a false positive in view. They can be so frequent that the range would keep jumping.
  const isPlaybackPaused = !run.player.store.get().playing
  const isCurrent =
    stops.length > 0
      ? stops.every((tick) => tick <= expiryTick)
      : isPlaybackPaused &&
        (expiryTick >= pagedTick ||
          isInTrouble(run.frame, member) ||
          observerInStep(run, member) !== undefined)
  return isCurrent
    ? [...stops, ...stopBefore(run, member, expiryTick), ...brackets.map(({ fromTick }) => fromTick)]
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
