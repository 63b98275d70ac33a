/** The types of a lesson's text, and how the figures of a run are filled into it. */
import type { Figures, FigureUnit } from './lesson.ts'

/** A lesson's text in every language. */
export type LessonTranslations = Readonly<Record<'en' | 'zh', LessonText>>

/**
 * A lesson's text in one language. A name in braces, such as {rounds}, is a placeholder for a figure of the
 * run.
 */
export interface LessonText {
  /** In the order of the lesson's questions. */
  readonly questions: readonly QuestionText[]
  /** The closing exercise ("Your turn"). Empty if it sets no task. */
  readonly practice: string
  /** Follows a wrong answer to the closing exercise. It says what was overlooked, and where the run shows it. */
  readonly practiceHint?: string
  /** Shown once the student has answered the closing exercise, or done its task. It has no placeholders. */
  readonly modelAnswer?: string
  /** The wording of each closing exercise that this one has replaced, oldest first. Stored answers are shown with it. */
  readonly earlierPractice?: readonly string[]
  readonly notes?: TeacherNotes
}

/** What a lecturer needs to teach a lesson. The notes have no placeholders. */
interface TeacherNotes {
  /** What the students should take away, and why it matters. */
  readonly aim: string
  /** Wrong answers to expect, each with the misconception behind it and how to correct it. */
  readonly mistakes: readonly { readonly answer: string; readonly reply: string }[]
  /** What to point at on the screen: one item for each question, in order. */
  readonly pointAt: readonly string[]
}

export interface QuestionText {
  /** The background that the question needs. */
  readonly scene: string
  readonly question: string
  /** Only for a multiple-choice question. */
  readonly choices?: readonly ChoiceText[]
  /** Only for an ordering question: the events, shuffled. */
  readonly events?: readonly string[]
  /** Only for a number: the misconceptions of the teacher's notes, worded for the student who has one. */
  readonly mistakes?: readonly string[]
  /** Only for a number or a curve: how to work it out, for a wrong guess that none of the `mistakes` explains. */
  readonly hint?: string
  /** The result of the run. */
  readonly happened: string
  /** What to see in the answer's picture. It is required if that is not in the view in which the run played. */
  readonly picture?: string
  /** The explanation, in at most sixty words. The exported quiz has it too, so it must not point at the picture. */
  readonly why: string
  /** Author and year. */
  readonly source: string
  /** The wording of each earlier version of the question, oldest first. Stored answers are shown in it. */
  readonly earlier?: readonly Pick<QuestionText, 'question' | 'choices' | 'events' | 'happened'>[]
}

interface ChoiceText {
  readonly answer: string
  /** Feedback for a student who picked this answer. */
  readonly reply: string
}

/** The part of the page's messages that formats a figure with its unit. */
interface UnitMessages {
  readonly lessons: { readonly units: Readonly<Record<FigureUnit, (value: number) => string>> }
}

/** Replaces each placeholder with its formatted figure. Unknown placeholders are left as they are. */
export function fillFigures(text: string, figures: Figures, { lessons }: UnitMessages): string {
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => {
    const figure = Object.hasOwn(figures, name) ? figures[name] : undefined
    return figure ? lessons.units[figure.unit](figure.value) : placeholder
  })
}

/** Keeps each number on one line with its Chinese measure word. In large text, spaces are where lines break. */
export function keepUnits(text: string): string {
  return text.replace(/(?<![\w-])(\d+) (?=\p{Script=Han})/gu, '$1\u00a0')
}
