/** Ready plans for a class. The text of each step is in the messages, under its plan's and its own name. */
import type { Lesson } from './lesson.ts'
import type { LessonText, LessonTranslations } from './lesson-text.ts'
import { LESSONS } from './registry.ts'

export interface Plan {
  readonly name: 'lecture' | 'lab'
  readonly steps: readonly PlanStep[]
}

export interface PlanStep {
  readonly name: string
  readonly minutes: number
  /** What to open during the step, in order. */
  readonly stops: readonly PlanStop[]
}

export interface PlanStop {
  /** A lesson, exercise, challenge or task, as `?lesson=` names it. */
  readonly lesson: string
  /** One question of a lesson, counted from 1. Without it, the whole lesson is meant. */
  readonly question?: number
}

export const LECTURE: Plan = {
  name: 'lecture',
  steps: [
    { name: 'problem', minutes: 3, stops: [] },
    { name: 'spread', minutes: 8, stops: questions('rumour', 1, 2) },
    { name: 'pull', minutes: 5, stops: questions('asking', 1, 2) },
    { name: 'detect', minutes: 7, stops: questions('noticing', 1, 3) },
    { name: 'accuracy', minutes: 6, stops: questions('patience', 1, 2) },
    { name: 'completeness', minutes: 5, stops: questions('watchman', 1, 2) },
    { name: 'swim', minutes: 9, stops: questions('suspicion', 1, 2) },
    { name: 'cost', minutes: 4, stops: questions('cost', 1, 2) },
    { name: 'summary', minutes: 3, stops: [] },
  ],
}

export const LAB: Plan = {
  name: 'lab',
  steps: [
    { name: 'predict', minutes: 15, stops: whole('noticing', 'clock', 'zombies') },
    { name: 'calculate', minutes: 15, stops: whole('exercise-merge', 'exercise-expiry') },
    { name: 'break', minutes: 15, stops: whole('challenge-buried', 'challenge-undead') },
    { name: 'tune', minutes: 15, stops: whole('challenge-lossy') },
    {
      name: 'debug',
      minutes: 25,
      stops: whole('challenge-text-mute', 'challenge-text-backward', 'challenge-text-credulous'),
    },
    { name: 'discuss', minutes: 5, stops: [] },
  ],
}

export const PLANS: readonly Plan[] = [LECTURE, LAB]

/** Returns the total duration of some steps. */
export function minutesOf(steps: readonly PlanStep[]): number {
  return steps.reduce((sum, { minutes }) => sum + minutes, 0)
}

/** Chains the lecture's questions into one lesson, so that a clicker steps through them all. */
export async function loadLecture(): Promise<readonly [Lesson, LessonTranslations]> {
  const stops = await Promise.all(LECTURE.steps.flatMap((step) => step.stops).map(loadStop))
  const last = stops.at(-1)
  if (!last) throw new Error('the lecture has no questions')
  const textIn = (language: keyof LessonTranslations): LessonText => ({
    questions: stops.flatMap(({ texts, index }) => texts[language].questions[index] ?? []),
    practice: last.texts[language].practice,
    practiceHint: last.texts[language].practiceHint,
    modelAnswer: last.texts[language].modelAnswer,
  })
  const asked = stops.flatMap(({ lesson, index }) => lesson.questions[index] ?? [])
  return [
    { questions: asked, practice: last.lesson.practice },
    { en: textIn('en'), zh: textIn('zh') },
  ]
}

interface LoadedStop {
  readonly lesson: Lesson
  readonly texts: LessonTranslations
  readonly index: number
}

async function loadStop({ lesson: name, question = 1 }: PlanStop): Promise<LoadedStop> {
  const entry = LESSONS.find((one) => one.name === name)
  if (!entry) throw new Error(`there is no lesson "${name}"`)
  const [lesson, texts] = await entry.load()
  return { lesson, texts, index: question - 1 }
}

function questions(lesson: string, ...numbers: readonly number[]): readonly PlanStop[] {
  return numbers.map((question) => ({ lesson, question }))
}

function whole(...lessons: readonly string[]): readonly PlanStop[] {
  return lessons.map((lesson) => ({ lesson }))
}
