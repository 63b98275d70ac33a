/** A challenge is a goal that the student reaches with faults or settings. The goal is checked against the trace. */
import type { ActiveFault } from '../sim/core/actions/active-fault.ts'
import type { Fault } from '../sim/core/actions/fault.ts'
import type { Params } from '../sim/core/parameters/parameter.ts'
import type { Frame } from '../sim/trace/frame.ts'
import type { Evidence, Figure, Figures, LessonSetup, ScenarioTrace } from './lesson.ts'

export interface Challenge extends LessonSetup {
  /** The challenge's name in `?lesson=` and in the stored progress. Never rename one. */
  readonly name: string
  /** The tick at which it opens, if it needs nodes that all know each other. */
  readonly startTick?: number
  /** Whether the student may change the settings. The protocol, the number of nodes and the seed are always fixed. */
  readonly isTunable?: boolean
  /** Whether a second fault fails the attempt. Ending the first one does not. */
  readonly takesOneFault?: boolean
  /** Returns whether the student may use a fault. By default, all are allowed. */
  allows?(fault: Fault): boolean
  /** Returns how the run stands towards the goal, or null while there is nothing to say. `judge` adds the rules above. */
  goal(attempt: Attempt): Goal | null
  readonly control?: Control
  /** Progress figures, for the placeholders in the challenge's text. */
  figures?(attempt: Attempt): Figures
}

/** A second run with other parameters, which must withstand the same actions. */
export interface Control {
  readonly params: Params
  /** How many rounds it goes on after the student's run has reached the goal. */
  readonly furtherRounds: number
  withstands(played: ScenarioTrace): boolean
  /** For the placeholders in the text about a run that withstands them. */
  figures(played: ScenarioTrace): Figures
}

/** The student's run, as far as it is judged. */
export interface Attempt extends ScenarioTrace {
  /** The trace may go on beyond this tick. */
  readonly now: number
  /** The scenario's faults, without the actions that only end one. */
  readonly faults: readonly ActiveFault[]
}

export interface Goal {
  /** The tick at which the goal was reached, or will be if nothing changes. Null if the run is not heading there. */
  readonly tick: number | null
  readonly isReached: boolean
  /** Why it has not been reached. */
  readonly miss?: Miss
  /** The picture that shows a reached goal and its cause. */
  readonly evidence?: Evidence
}

/** A condition of the goal that the run does not meet. */
export interface Miss {
  /** A key of `misses` in the challenge's text. */
  readonly condition: string
  /** The moment that shows it, or null if it is about the setup or the present. */
  readonly tick: number | null
  readonly figures: Figures
  /** Whether playing on cannot help. Playback then stops at that moment. */
  readonly isFinal: boolean
}

export function goalReachedAt(tick: number, evidence: Evidence): Goal {
  return { tick, isReached: true, evidence }
}

/** A condition that the run does not meet so far. */
export function unmet(condition: string, figures: Figures = {}): Goal {
  return { tick: null, isReached: false, miss: { condition, tick: null, figures, isFinal: false } }
}

/** A condition that the run has broken for good. */
export function failed(condition: string, tick: number | null = null, figures: Figures = {}): Goal {
  return { tick: null, isReached: false, miss: { condition, tick, figures, isFinal: true } }
}

export const nodeFigure = (value: number): Figure => ({ value, unit: 'node' })
export const countFigure = (value: number): Figure => ({ value, unit: 'count' })

/** Returns whether any node matches the predicate. */
export function someNode({ nodes }: Pick<Frame, 'nodes'>, predicate: (node: number) => boolean): boolean {
  for (let node = 0; node < nodes; node++) if (predicate(node)) return true
  return false
}
