/**
 * A lesson asks before it shows. Students who only watched a demonstration understood little more than those who never
 * saw it, and those who had said first what they expected clearly more (Crouch, Fagen, Callan and Mazur 2004). So a lesson
 * is a few questions, each with what is run, the form in which one answers, and where in the trace the answer is. It is
 * data and functions of a trace; what it says stands in the locales under its name.
 */
import type { Scenario } from '../core/scenario.ts'
import type { Trace } from '../trace/trace.ts'

export interface Lesson {
  readonly questions: readonly Question[]
  /** What the student changes and tries at the end. */
  readonly turn: Experiment
}

/** Something that is run, and how it is looked at. */
export interface Experiment {
  /** The scenario as a stranger would write it: what is left out takes its default. */
  readonly scenario: object
  readonly looks: LessonLooks
  /** How fast it is played. */
  readonly roundsPerSecond: number
}

/** The views that show it best, and what they show; what is left out is as it is at first. */
export interface LessonLooks {
  readonly view: string
  readonly beside?: string
  readonly followed?: { readonly member: number; readonly stamp: number }
  /** The member that is highlighted in every table. */
  readonly focus?: number
}

export interface Question extends Experiment {
  /** Where the run stands when it is asked. */
  readonly askedTick: number
  /** Before this round it has happened, whatever the seed. */
  readonly lastRound: number
  readonly form: Form
  /** The position right behind what the question is about; null as long as the trace does not hold it. */
  end(played: Played): number | null
  /** What has happened by a position, in the form of the question. */
  answer(played: Played, tick: number): Answer
  /** Whether the answer can be told while the run is still on its way to it. */
  readonly grows?: boolean
  /** The figures that the texts name. */
  figures(played: Played, tick: number): Figures
  /** Whom the picture marks at the end; left out, nobody. */
  marks?(played: Played, tick: number): number | null
  /** What the lesson claims of any run. Laws hold it against a hundred seeds. */
  readonly claim: Claim
}

export interface Claim {
  /** In how many of a hundred seeds it holds at the least. */
  readonly ofHundred: number
  holds(answer: Answer, figures: Figures): boolean
}

/** A scenario, and what came of it so far. */
export interface Played {
  readonly scenario: Scenario
  readonly trace: Trace
}

/** What somebody expects, and what happened: numbers that mean something in the form of the question. */
export type Answer = readonly number[]

/** How one answers. */
export type Form = CurveForm | NumberForm | ChoiceForm | NodesForm | OrderForm

/** Whether an answer says all that its form asks for; null says nothing, and neither does an empty one. */
export function isWhole(form: Form, answer: Answer | null): answer is Answer {
  return answer !== null && answer.length > 0 && (form.kind !== 'order' || answer.length === form.events)
}

/** A curve that one draws: by round, how many nodes. */
export interface CurveForm {
  readonly kind: 'curve'
  readonly rounds: number
  readonly nodes: number
}

/** One number on a slider. */
export interface NumberForm {
  readonly kind: 'number'
  readonly unit: FigureUnit
  readonly minimum: number
  readonly maximum: number
  readonly step: number
}

/** One of a few answers, by its place among those of the texts. */
export interface ChoiceForm {
  readonly kind: 'choice'
  readonly choices: number
}

/** One node of the graph. */
export interface NodesForm {
  readonly kind: 'nodes'
  /** Those that cannot be meant, such as the one that is dead. */
  readonly except: readonly number[]
}

/** Some events in their order, each by its place among those of the texts. */
export interface OrderForm {
  readonly kind: 'order'
  readonly events: number
}

/** What a figure counts. */
export type FigureUnit =
  | 'rounds'
  | 'ms'
  | 'nodes'
  | 'node'
  | 'percent'
  | 'messages'
  | 'bytes'
  | 'alarms'
  | 'count'

export interface Figure {
  readonly value: number
  readonly unit: FigureUnit
}

export type Figures = Readonly<Record<string, Figure>>
