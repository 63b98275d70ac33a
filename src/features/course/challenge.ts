/** A challenge is a goal that the student reaches with faults or settings. The goal is checked against the trace. */
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { Fault } from '../../sim/core/actions/fault.ts'
import type { MainParameter } from '../../sim/core/parameters/main-parameter.ts'
import type { NumberParameter, Params } from '../../sim/core/parameters/parameter.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { Evidence, Figure, Figures, LessonSetup, ScenarioTrace } from './lesson.ts'

export interface Challenge extends LessonSetup {
  /** The challenge's name in `?lesson=` and in the stored progress. Never rename one. */
  readonly name: string
  /** The tick at which it opens, if it needs nodes that all know each other. */
  readonly startTick?: number
  /** The actions on its card. None may win with its starting values. */
  readonly offers?: readonly Offer[]
  /** By kind of fault: values that replace the fault menu's defaults, where those would win. */
  readonly menuDefaults?: Readonly<Record<string, Params>>
  /**
   * The sliders on its card. With them, the student may change any setting but the protocol, the number of nodes and
   * the seed.
   */
  readonly sliders?: readonly MainParameter[]
  /** Whether a second fault fails the attempt. Ending the first one does not. */
  readonly takesOneFault?: boolean
  /** Returns whether the student may use a fault. By default, all are allowed. */
  allows?(fault: Fault): boolean
  /** Returns how the run stands towards the goal, or null while there is nothing to say. `judge` adds the rules above. */
  goal(attempt: Attempt): Goal | null
  readonly control?: Control
  readonly budget?: Budget
}

/** An action on a challenge's card. */
export interface Offer {
  /** The key of its label in the card's text. */
  readonly name: string
  /** What the student chooses. Their defaults are the starting values. */
  readonly fields: readonly NumberParameter[]
  /** Returns the unvalidated action, without its tick. */
  action(values: Params): Params
}

/** A limit on the bytes that a node sends per second. */
interface Budget {
  readonly limit: number
  spent(attempt: Attempt): number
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
  readonly explanation?: Explanation
}

/** Why this run reached the goal. */
export interface Explanation {
  /** Keys of `why` in the challenge's text: the sentences that are true of this run, in order. */
  readonly reasons: readonly string[]
  /** Keys of `price` in the challenge's text: what this solution costs. */
  readonly prices?: readonly string[]
  /** For the placeholders in those sentences. */
  readonly figures: Figures
  /** The picture that shows what they name. */
  readonly evidence: Evidence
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

export function goalReachedAt(tick: number, explanation: Explanation): Goal {
  return { tick, isReached: true, explanation }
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
export const msFigure = (value: number): Figure => ({ value, unit: 'ms' })
export const bytesFigure = (value: number): Figure => ({ value, unit: 'bytes' })
export const countFigure = (value: number): Figure => ({ value, unit: 'count' })

/** Returns whether any node matches the predicate. */
export function someNode({ nodes }: Pick<Frame, 'nodes'>, predicate: (node: number) => boolean): boolean {
  for (let node = 0; node < nodes; node++) if (predicate(node)) return true
  return false
}
