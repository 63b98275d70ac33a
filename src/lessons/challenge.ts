/**
 * A challenge is a goal that the student reaches with any faults or settings. The goal is checked against the
 * trace.
 */
import { frameAt } from '../sim/trace/derived.ts'
import type { Frame } from '../sim/trace/frame.ts'
import type { Figures, LessonSetup, ScenarioTrace } from './lesson.ts'

export interface Challenge extends LessonSetup {
  readonly name: string
  /** The number of actions that suffices; 0 if changing the settings is enough. */
  readonly par: number
  /** Returns the goal's tick, or null while the run is not heading towards it. */
  goal(played: ScenarioTrace): Goal | null
  /** Parameters of a control run, in which the same actions must not reach the goal. */
  readonly controlParams?: Readonly<Record<string, boolean | number | string>>
  /** Progress figures, for the placeholders in the challenge's text. */
  figures?(played: ScenarioTrace): Figures
}

/** The tick at which the goal was reached, or will be if nothing changes. */
export interface Goal {
  readonly tick: number
  readonly isReached: boolean
}

/** Returns a goal reached at `tick`, or null if `tick` is null. */
export function goalReachedAt(tick: number | null): Goal | null {
  return tick === null ? null : { tick, isReached: true }
}

/**
 * Finds the first streak of `rounds` consecutive rounds at whose end `holds` is true, and returns its last
 * tick. An unfinished streak gives the projected tick. Returns null if there is no streak.
 */
export function goalAfterStreak(
  { trace }: ScenarioTrace,
  rounds: number,
  holds: (frame: Frame) => boolean,
  fromRound = 1,
): Goal | null {
  let streak = 0
  for (let round = fromRound; round <= trace.rounds; round++) {
    const tick = round * trace.ticksPerRound
    streak = holds(frameAt(trace, tick)) ? streak + 1 : 0
    if (streak >= rounds) return { tick, isReached: true }
  }
  const remaining = rounds - streak
  return streak === 0 ? null : { tick: (trace.rounds + remaining) * trace.ticksPerRound, isReached: false }
}

/** Returns whether any node of the frame matches the predicate. */
export function someNode({ nodes }: Frame, predicate: (node: number) => boolean): boolean {
  for (let node = 0; node < nodes; node++) if (predicate(node)) return true
  return false
}
