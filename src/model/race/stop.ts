/** Finds where a race pauses playback. Both traces run ahead of the cursor, so it does not overshoot at any speed. */
import { msPerTick } from '../../session/comparison/comparison.ts'
import type { Breakpoint } from '../../session/player/playback-loop.ts'
import type { Run } from '../../session/session.ts'
import { isOver, isSettled, progressOf, subjectOf } from './progress.ts'

/** Each search costs a few frames of the trace. With two rounds, only the top speed ever has to wait for the next. */
const LOOKAHEAD_ROUNDS = 2

/** The main run's rounds to search: from the drawn one, as far as both runs have computed them. */
export function roundsAhead(run: Run, other: Run): readonly [from: number, to: number] {
  const heldTick = ({ trace, shownTick }: Run): number =>
    trace.heldTo(Math.floor(shownTick / trace.ticksPerRound)) * trace.ticksPerRound
  const { ticksPerRound } = run.trace
  const from = Math.floor(run.shownTick / ticksPerRound)
  const lastTick = Math.min(heldTick(run), heldTick(other) / scaleOf(run, other))
  return [from, Math.min(from + LOOKAHEAD_ROUNDS, Math.floor(lastTick / ticksPerRound))]
}

/**
 * Returns the end of the round in which the next run finishes or, with `untilBoth`, both are settled. If that is not within
 * the rounds ahead, playback is only to wait at their end.
 */
export function raceStopOf(run: Run, other: Run, untilBoth: boolean): Breakpoint {
  const { ticksPerRound } = run.trace
  const [from, to] = roundsAhead(run, other)
  const ticksAt = (round: number) =>
    [round * ticksPerRound, Math.floor(round * ticksPerRound * scaleOf(run, other))] as const
  for (let round = from + 1; round <= to; round++) {
    const subject = subjectOf(run, other, ticksAt(round))
    if (subject === null) continue
    const countOver = ([here, there]: readonly [number, number]): number =>
      [progressOf(run, subject, here), progressOf(other, subject, there)].filter(
        untilBoth ? isSettled : isOver,
      ).length
    const before = countOver(ticksAt(round - 1))
    if (before < 2 && countOver(ticksAt(round)) >= (untilBoth ? 2 : before + 1))
      return { position: round * ticksPerRound }
  }
  return { position: to * ticksPerRound, onlyWaits: true }
}

/** The other run's ticks per tick of the main run. */
function scaleOf(run: Run, other: Run): number {
  return msPerTick(run.store.get().scenario) / msPerTick(other.store.get().scenario)
}
