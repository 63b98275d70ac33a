/** Types that the message files of all languages share: the texts of a parameter, a protocol, a fault and so on. */

import type { Action } from '../sim/core/actions/fault.ts'
import type { InputError, InputErrorCode } from '../sim/core/result.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'
import type { Format } from './format.ts'

/** Texts keyed by the name under which a thing is registered. */
export type ByName<Text> = Readonly<Record<string, Text>>

/** The texts of a parameter, or of a field of an action. */
export interface ParameterText {
  readonly label: string
  /** What it does, in one line. */
  readonly hint: string
  /** A sentence for each choice, if protocols offer different ones. `parameterHint` adds those that are offered. */
  readonly choiceHints?: ByName<string>
}

export interface ProtocolText {
  /** What it does, in one sentence. */
  readonly sentence: string
  /** Author and year, or the system. Absent if the protocol follows no published work. */
  readonly source?: string
  /** What a class should watch for. */
  readonly watch: string
  readonly presets?: ByName<string>
  /** For each real system among the presets: the version that is modelled, and what is left out. */
  readonly models?: readonly (readonly [system: string, text: string])[]
}

export interface FaultText {
  /** The label of the button that injects it. */
  readonly name: string
  /** A shorter label, for narrow buttons. */
  readonly brief?: string
  /** What it does, in one line. */
  readonly does: string
  /** What to watch for, in one line. */
  readonly expect: string
  /** Returns a short label for one action of this kind, including its target. */
  of(action: Action, timeBase: TimeBase): string
}

interface FaultFormat extends Format {
  /** Formats a number of ticks as a duration. */
  lasting(ticks: unknown): string
}

/** A fault as a message file writes it. Without `of`, an action's label is the fault's name and its target. */
export interface FaultEntry extends Omit<FaultText, 'of'> {
  of?(action: Action, format: FaultFormat): string
}

/** A glossary entry. */
export interface GlossaryEntry {
  readonly word: string
  /** A regular expression that finds the term in a sentence. Without one, the term gets no tooltips. */
  readonly finds?: string
  readonly means: string
}

/** The tooltip of a built-in or keyword of the teaching language. */
export interface ReferenceEntry {
  /** The signature or syntax. */
  readonly written: string
  readonly means: string
}

/** A lesson's entry in the list of lessons. */
export interface LessonHeading {
  readonly title: string
  /** The question that the lesson answers. */
  readonly asks: string
}

/** The text of a plan for a class. */
export interface PlanText {
  readonly title: string
  /** What the plan covers, for its card. */
  readonly about: string
  /** How to work through it. */
  readonly lead: string
  readonly steps: ByName<{ readonly title: string; readonly does: string }>
}

/** The heading of a lesson of the course. */
export interface CourseHeading extends LessonHeading {
  /** What the student can do afterwards, starting with a verb. */
  readonly goal: string
}

/** A find-the-bug task. */
export interface TaskText {
  readonly title: string
  /** The symptom of the bug. */
  readonly seen: string
  readonly hint: string
}

export interface ChallengeText {
  readonly goal: string
  /** Leads to the idea, and names neither the fault nor its values. */
  readonly hint: string
  /** The steps, for a student whom the hint has not helped. */
  readonly solution: string
  /** The sentences from which a winning run's explanation is chosen. May have placeholders for its figures. */
  readonly why: ByName<string>
  /** Likewise, the sentences about what a solution costs. */
  readonly price?: ByName<string>
  /** What has happened, by the condition that the run does not meet. It never gives the next move. */
  readonly misses: ByName<string>
  /** Shown when the fault also defeats the protocol that should withstand it. */
  readonly tooMuch?: string
  /** Shown when that protocol does withstand it, with the figures of its run. */
  readonly withstood?: string
}

/** The sentence for each input error. */
export type ErrorMessages = Readonly<Record<InputErrorCode, (values: InputError['values']) => string>>
