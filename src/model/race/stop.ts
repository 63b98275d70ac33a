/** Finds where a race pauses playback. Both traces run ahead of the cursor, so it cannot overshoot at any speed. */
import { msPerTick } from '../../session/comparison/comparison.ts'
import type { Run } from '../../session/session.ts'
import { isOver, progressOf, type Subject } from './progress.ts'

/** The main run's rounds that can be searched: from the drawn one, up to the last that both runs have computed. */
export function roundsAhead(run: Run, other: Run): readonly [from: number, to: number] {
  const heldTick = ({ trace, shownTick }: Run): number =>
    trace.heldTo(Math.floor(shownTick / trace.ticksPerRound)) * trace.ticksPerRound
  const lastTick = Math.min(heldTick(run), heldTick(other) / scaleOf(run, other))
  const { ticksPerRound } = run.trace
  return [Math.floor(run.shownTick / ticksPerRound), Math.floor(lastTick / ticksPerRound)]
}

/**
 * Returns the end of the round in which the next run finishes or, with `untilBoth`, the last one. Null if that is
 * behind the cursor, or has not been computed yet.
 */
export function raceStopOf(run: Run, other: Run, subject: Subject, untilBoth: boolean): number | null {
  const { ticksPerRound } = run.trace
  const [from, to] = roundsAhead(run, other)
  const countOver = (round: number): number => {
    const tick = round * ticksPerRound
    const both = [
      progressOf(run, subject, tick),
      progressOf(other, subject, Math.floor(tick * scaleOf(run, other))),
    ]
    return both.filter(isOver).length
  }
  if (to <= from) return null
  const already = countOver(from)
  const wanted = untilBoth ? 2 : already + 1
  if (already === 2 || countOver(to) < wanted) return null
  let round = from + 1
  while (countOver(round) < wanted) round++
  return round * ticksPerRound
}

/** The other run's ticks per tick of the main run. */
function scaleOf(run: Run, other: Run): number {
  return msPerTick(run.store.get().scenario) / msPerTick(other.store.get().scenario)
}
