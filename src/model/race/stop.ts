/**
 * Finds the round in which a race pauses playback. Both traces are computed ahead of the cursor, so the round is
 * known in advance and playback cannot overshoot it at any speed.
 */
import { msPerTick } from '../../session/comparison/comparison.ts'
import type { Breakpoint } from '../../session/player/playback-loop.ts'
import type { Run } from '../../session/session.ts'
import { isOver, isSettled, progressOf, subjectOf } from './progress.ts'

/** Searching a round means building a few frames. With two rounds, playback waits for a search only at top speed. */
const LOOKAHEAD_ROUNDS = 2

/** Returns the main run's rounds to search: from the drawn round on, as far as both traces are in memory. */
export function roundsAhead(run: Run, other: Run): readonly [from: number, to: number] {
  const heldTick = ({ trace, shownTick }: Run): number =>
    trace.heldTo(Math.floor(shownTick / trace.ticksPerRound)) * trace.ticksPerRound
  const { ticksPerRound } = run.trace
  const from = Math.floor(run.shownTick / ticksPerRound)
  const lastTick = Math.min(heldTick(run), heldTick(other) / tickRatioOf(run, other))
  return [from, Math.min(from + LOOKAHEAD_ROUNDS, Math.floor(lastTick / ticksPerRound))]
}

/**
 * Returns a breakpoint at the end of the round in which the next run finishes or, with `untilBoth`, in which both
 * runs are settled. If the searched rounds have no such point, the breakpoint only makes playback wait at their end.
 */
export function raceStopOf(run: Run, other: Run, untilBoth: boolean): Breakpoint {
  const { ticksPerRound } = run.trace
  const [from, to] = roundsAhead(run, other)
  const ticksAt = (round: number) =>
    [round * ticksPerRound, Math.floor(round * ticksPerRound * tickRatioOf(run, other))] as const
  for (let round = from + 1; round <= to; round++) {
    const subject = subjectOf(run, other, ticksAt(round))
    if (subject === null) continue
    const countOver = ([here, there]: readonly [number, number]): number =>
      [progressOf(run, subject, here), progressOf(other, subject, there)].filter(
        untilBoth ? isSettled : isOver,
      ).length
    const before = countOver(ticksAt(round - 1))
    const needed = untilBoth ? 2 : before + 1
    if (before < 2 && countOver(ticksAt(round)) >= needed) return { position: round * ticksPerRound }
  }
  return { position: to * ticksPerRound, onlyWaits: true }
}

/** Returns the other run's ticks per tick of the main run. */
function tickRatioOf(run: Run, other: Run): number {
  return msPerTick(run.store.get().scenario) / msPerTick(other.store.get().scenario)
}
