/**
 * The types of a lesson. A lesson asks for a prediction before it shows a run: students who only watch a
 * demonstration learn little more than those who never see it, while those who predict first learn clearly
 * more (Crouch, Fagen, Callan and Mazur 2004). Each question has a scenario, an answer form, and functions
 * that read the answer from the trace. The texts are in each lesson's folder.
 */
import type { MainParameter } from '../../sim/core/parameters/main-parameter.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import type { Incident } from '../../sim/trace/incident.ts'
import type { Trace } from '../../sim/trace/trace.ts'

export interface Lesson {
  readonly questions: readonly Question[]
  readonly practice: Practice
  /** What the finished lesson shows: a question's answer, by default the last one's. */
  readonly finalPicture?: { readonly question: number }
  /** Whether the panel shows the live indicators of completeness and accuracy. */
  readonly showsDetectorProperties?: boolean
}

/** The closing exercise ("Your turn"), which the student runs freely. */
export interface Practice extends LessonSetup {
  /** The tick at which it opens, if not 0. */
  readonly startTick?: number
  /** Returns whether the run up to `tick` shows that the task is done. Without it, the student writes an answer. */
  isDone?(played: ScenarioTrace, tick: number): boolean
  /** How the answer is checked. Without it, the student compares a free answer with the model answer. */
  readonly check?: PracticeCheck
  /** Whether the lesson ends without it, and leads on to its challenge. It is then offered as one more question. */
  readonly isOptional?: boolean
  /** Takes the place of the protocol's slider. Only the runs that it leads to can do the task. */
  readonly slider?: PracticeSlider
}

/** A duration in ms that the student has to find. */
export interface PracticeSlider {
  readonly range: MainParameter
  /** The lowest value with which the run shows the effect. A test checks it against the runs. */
  readonly threshold: number
  /** Returns NaN if the student has changed the run so that it has no such value. */
  valueIn(scenario: Scenario): number
  /** Returns the closing exercise's unvalidated scenario with this value. */
  scenarioWith(value: number): object
}

/** Reads a number, or a yes or no, from the closing exercise's own run. `tick` is the end of that run. */
export type PracticeCheck = {
  /** The round in which the run begins to show the answer. An answer is marked once the student has got there. */
  readonly firstRound: number
  readonly lastRound: number
} & (
  | {
      readonly kind: 'number'
      /** Whether it is marked as an estimate (`toleranceOf`). */
      readonly isEstimate?: boolean
      answer(played: ScenarioTrace, tick: number): number
    }
  | { readonly kind: 'yes-no'; answer(played: ScenarioTrace, tick: number): boolean }
)

/** A step to spotlight: an observer's change of belief about a node, or else the act that ends at `position`. */
export interface KeyStep {
  readonly tick: number
  /** It gets the focus. */
  readonly node?: number
  readonly observer?: number
  readonly position?: number
}

/** A scenario and how to display it. */
export interface LessonSetup {
  /** An unvalidated scenario. Omitted fields take their defaults. */
  readonly scenario: object
  readonly viewState: LessonViewState
  /** Playback speed. */
  readonly roundsPerSecond: number
}

/** The view state to open with. Omitted fields take their defaults. */
interface LessonViewState {
  readonly view: string
  readonly beside?: string
  readonly followed?: { readonly member: number; readonly stamp: number }
  /** The member that is highlighted in every table. */
  readonly focus?: number
  /** The question is about that member alone. It keeps the focus, and a presented graph shows only its row. */
  readonly oneRow?: boolean
  readonly selected?: number
  /** One node's belief about a member. Its observer must be `selected`. */
  readonly pair?: { readonly observer: number; readonly subject: number }
  /** The marks to leave out, such as `stale` or `message ping`. `model/muted.ts` has the names. */
  readonly muted?: readonly string[]
  readonly arrange?: 'links' | 'age' | 'tree' | 'always-links'
  /** The chart that the Spread view shows first, at the stage's size. */
  readonly chart?: string
  /** What Space–time tells about the focus member. `StoryOptions` in the session describes the fields. */
  readonly story?: {
    readonly observer?: number
    readonly lanes?: readonly number[]
    readonly rangeMs?: readonly [from: number, to: number]
    readonly omit?: readonly ('news' | 'probes' | 'losses' | 'values' | 'brackets' | 'faults')[]
    readonly maxSilenceMs?: number
    readonly countMs?: number
  }
}

/** The picture that shows an answer and its cause. Omitted fields stay as they were while the run played. */
export interface Evidence extends LessonViewState {
  /** An earlier run that differs in one thing. Both get the same scale, and stand side by side if there is room. */
  readonly comparedWith?: Pick<LessonSetup, 'scenario'>
  /** Whether that run follows from this one instead, and so comes second. */
  readonly isComparedSecond?: boolean
  /** Where the cursor rests, if not where the run ended. */
  readonly tick?: number
}

/**
 * The phases of a question: ask for a guess, play the run, reveal the answer, explain it. Classroom mode adds
 * `stopped` before the reveal, so that the class can say what it saw.
 */
export const PHASES = ['ask', 'run', 'stopped', 'reveal', 'why'] as const
export type QuestionPhase = (typeof PHASES)[number]

export interface Question extends LessonSetup {
  /** Starts at 1. Raise it when the question's run changes or it asks something else, and keep the old wording in the text's `earlier`. */
  readonly version?: number
  /** The phases that it goes through, if not all. A playlist's stop may have nothing to ask or to play. */
  readonly phases?: readonly QuestionPhase[]
  /** The tick at which the run waits for the student's guess. */
  readonly askedTick: number
  /** Set if a playlist's stop ends on a step. `Stepping` in the session describes the values. */
  readonly stepping?: 'topic' | 'all' | undefined
  /** The answer is known by this round, whatever the seed. */
  readonly lastRound: number
  readonly form: AnswerForm
  /** Returns the tick just after the event in question, or null if the trace does not contain it yet. */
  end(played: ScenarioTrace): number | null
  /** Returns the step on which the run ends. A total over many rounds has none, nor has something that never happens. */
  finalStep?(played: ScenarioTrace): KeyStep | null
  /** Returns the earlier steps on which the run pauses, in order. Those that the trace does not contain yet are null. */
  pauses?(played: ScenarioTrace): readonly (KeyStep | null)[]
  /** Returns the actual answer as of `tick`, encoded for the question's form. */
  answer(played: ScenarioTrace, tick: number): Answer
  /** Whether its explanation comes with the sliders, so that the run can be tried with another setting. */
  readonly offersSliders?: boolean
  /** Whether a partial answer can be shown while the run is still playing. */
  readonly showsPartialAnswer?: boolean
  /** Returns the values for the placeholders in the text. */
  figures(played: ScenarioTrace, tick: number): Figures
  /** Returns the picture that comes with the answer. Without it, the view stays as the run left it. */
  evidence?(played: ScenarioTrace, tick: number): Evidence
  /** Returns the node to select when the answer is revealed. */
  markedNode?(played: ScenarioTrace, tick: number): number | null
  /** Whether the answer is a number that depends on chance. No expected mistake may lie within its `toleranceOf`. */
  readonly isEstimate?: boolean
  /** For a number: the guesses that each misconception leads to, in the order of the text's `mistakes`. */
  readonly mistakes?: readonly (readonly [low: number, high: number])[]
  /** What the lesson claims about any run. Tests check it against a hundred seeds. */
  readonly claim: Claim
  /** A real cluster's logs, which the page replays in place of the scenario. The answer follows from them. */
  readonly logs?: QuestionLogs
}

/** The logs up to the question, and up to its answer. */
export interface QuestionLogs {
  readonly asked: Incident
  readonly answered: Incident
}

interface Claim {
  /** The minimum number of seeds, out of a hundred, for which the claim holds. */
  readonly minPercent: number
  holds(answer: Answer, figures: Figures): boolean
}

/** A scenario and its trace so far. */
export interface ScenarioTrace {
  readonly scenario: Scenario
  readonly trace: Trace
}

/** A guess or an actual answer. The question's form defines what the numbers mean. */
export type Answer = readonly number[]

/** The kind of input with which a question is answered. */
export type AnswerForm = CurveForm | NumberForm | ChoiceForm | NodesForm | OrderForm | NoForm

/** Returns whether an answer is complete for its form. Null and empty answers are not. */
export function isCompleteAnswer(form: AnswerForm, answer: Answer | null): answer is Answer {
  return answer !== null && answer.length > 0 && (form.kind !== 'order' || answer.length === form.events)
}

/** No input: a caption, or a question that is answered aloud. */
interface NoForm {
  readonly kind: 'none'
}

/** A drawn curve: the number of nodes in each round. */
export interface CurveForm {
  readonly kind: 'curve'
  readonly rounds: number
  readonly nodes: number
}

/** One number, on a slider unless it is typed. */
export interface NumberForm {
  readonly kind: 'number'
  readonly unit: FigureUnit
  readonly minimum: number
  readonly maximum: number
  readonly step: number
  readonly isTyped?: boolean
}

/** Multiple choice. The answer is an index into the text's `choices`. */
export interface ChoiceForm {
  readonly kind: 'choice'
  readonly choices: number
}

/** One node of the graph. */
export interface NodesForm {
  readonly kind: 'nodes'
  /** Nodes that cannot be picked, such as the dead one. */
  readonly except: readonly number[]
}

/** Events to put in order. The answer lists indices into the text's `events`. */
export interface OrderForm {
  readonly kind: 'order'
  readonly events: number
}

export type FigureUnit =
  'rounds' | 'ms' | 'nodes' | 'node' | 'percent' | 'messages' | 'bytes' | 'alarms' | 'count'

export interface Figure {
  readonly value: number
  readonly unit: FigureUnit
}

export type Figures = Readonly<Record<string, Figure>>
