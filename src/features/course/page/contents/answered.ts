/** Stores the student's answers to lessons and playlists, so that a resumed one has them. */

import { lessonIdentity } from '../../../../migrations/lesson-identity.ts'
import { readLink } from '../../../../session/share/link.ts'
import { readJson, type StorageArea, save } from '../../../../session/storage/storage.ts'
import { digestOfText } from '../../../../sim/core/records/digest.ts'
import type { Answer, AnswerForm, Figure, Figures, FigureUnit, Lesson } from '../../lesson.ts'
import type { LessonState } from '../lesson-state.ts'
import {
  type AnsweredVersion,
  answeredVersion,
  isReplaced,
  practiceVersionOf,
  replacedVersion,
} from './practice-versions.ts'

const KEY_PREFIX = 'gossip-playground-answered-'

/** A question that the student has run. */
export interface StoredAnswer {
  /** Null if it was run without a prediction. */
  readonly guess: Answer | null
  /** The prediction of the first run, or null if that had none. It is absent until the student runs with another. */
  readonly first?: Answer | null | undefined
  /** The figures of the result; null until the result has been shown. */
  readonly figures: Figures | null
  /** The version of the question, if not the first. */
  readonly version?: number | undefined
  /** The answer to an earlier version of the question, which this one has replaced. */
  readonly earlier?: StoredAnswer | undefined
}

/** One entry for each question of a lesson. */
export type StoredAnswers = readonly (StoredAnswer | null)[]

/**
 * True if a run showed that the closing exercise's task was done, and false if the student skipped it. Otherwise the
 * written answer, which may be empty.
 */
export type PracticeResult = boolean | string

export const hasPractised = (result: PracticeResult): boolean =>
  typeof result === 'string' ? result.trim() !== '' : result

export interface Answered {
  /** Counted from the first question, without gaps. */
  readonly count: number
  readonly questions: number
  /** When the student last answered, in ms since 1970. */
  readonly savedAt: number
}

/**
 * Returns the name that a lesson's answers are stored under. All custom lessons have the same name, so each is
 * known by what its link holds.
 */
export function answersName(lesson: string, fragment: string): string {
  const link = readLink(fragment)
  return link.ok ? `${lesson}-${digestOfText(JSON.stringify(lessonIdentity(link.value)))}` : lesson
}

/** Returns null if the student has seen no result, or if what is stored makes no sense. */
export function answeredIn(lesson: string): Answered | null {
  const { answers, savedAt } = read(lesson)
  const count = [...answers, null].findIndex((answer) => !(answer?.figures ?? answer?.earlier?.figures))
  return count > 0 ? { count, questions: answers.length, savedAt } : null
}

export const versionOf = ({ version }: Pick<StoredAnswer, 'version'>): number => version ?? 1

/** Returns each question's latest answer, whichever version of it that was for. */
function latestAnswers(name: string, { questions }: Lesson, storage?: StorageArea): StoredAnswers {
  const { answers } = read(name, storage)
  return answers.length === questions.length ? answers : questions.map(() => null)
}

/** Returns the stored answers to the lesson's questions as they are now. */
export function storedAnswers(name: string, lesson: Lesson, storage?: StorageArea): StoredAnswers {
  const answers = latestAnswers(name, lesson, storage)
  return lesson.questions.map((question, i) => {
    const answer = answers[i]
    if (!answer || versionOf(answer) !== versionOf(question)) return null
    return [answer.guess, answer.first].every((one) => !one || fitsForm(one, question.form)) ? answer : null
  })
}

/** Returns the stored answers to earlier versions of the lesson's questions. */
function earlierAnswers(name: string, lesson: Lesson): StoredAnswers {
  const answers = latestAnswers(name, lesson)
  return lesson.questions.map((question, i) => {
    const candidates = [answers[i], answers[i]?.earlier].filter(isStoredAnswer)
    return candidates.find((answer) => versionOf(answer) < versionOf(question)) ?? null
  })
}

function storedPractice(name: string): PracticeResult {
  const { practice, found } = read(name)
  if (!isReplaced(name)) return practice
  // An answer belongs to the task that was replaced, but a student who skipped that one has skipped the exercise.
  return found ?? (practice === false ? false : '')
}

/** What the student made of a closing exercise that has since been replaced. */
export interface EarlierPractice {
  readonly result: PracticeResult
  readonly version: number
}

function earlierPractice(name: string): EarlierPractice | null {
  const { practice, practiceVersion } = read(name)
  if (!isReplaced(name) || !hasPractised(practice)) return null
  return { result: practice, version: replacedVersion(name, practice, practiceVersion) }
}

/** Returns the version of the closing exercise that the stored answer was written for. */
function storedPracticeVersion(name: string): AnsweredVersion {
  const { practice, practiceVersion } = read(name)
  const isWritten = typeof practice === 'string' && hasPractised(practice)
  return isWritten ? answeredVersion(name, practiceVersion) : 'current'
}

/** All that the student has done in a lesson, in any visit. The hand-in is made of this alone. */
export interface StoredWork {
  readonly answers: StoredAnswers
  /** The answers to earlier versions of the questions. */
  readonly earlier: StoredAnswers
  readonly practice: PracticeResult
  /** The first answer that was submitted in the closing exercise; null unless the student has changed it since. */
  readonly firstPractice: string | null
  readonly practiceVersion: AnsweredVersion
  readonly earlierPractice: EarlierPractice | null
}

export function storedWork({ name, lesson }: Pick<AnswerSheet, 'name' | 'lesson'>): StoredWork {
  const { practice, submitted } = read(name)
  const isChanged = typeof submitted === 'string' && submitted.trim() !== String(practice).trim()
  return {
    answers: storedAnswers(name, lesson),
    earlier: earlierAnswers(name, lesson),
    practice: storedPractice(name),
    firstPractice: isChanged ? submitted : null,
    practiceVersion: storedPracticeVersion(name),
    earlierPractice: earlierPractice(name),
  }
}

/** Where a lesson's answers are stored. */
export interface AnswerSheet {
  readonly name: string
  readonly lesson: Lesson
  /** Returns the answers to download if they cannot be saved. */
  toText(): string
}

/**
 * Stores that the current question has run, and its result once that is shown. The prediction is stored only when the
 * student submits it, since another tab may store a later one while this one stays open.
 */
export function recordAnswer(sheet: AnswerSheet, state: LessonState, isSubmitted: boolean): void {
  const { name, lesson } = sheet
  const { question, phase, guesses, outcomes } = state
  const form = lesson.questions[question]?.form
  if (phase === 'ask' || form === undefined || form.kind === 'none') return
  const stored = storedAnswers(name, lesson)[question]
  const outcome = phase === 'reveal' || phase === 'why' ? outcomes[question] : null
  // A run without a prediction must not erase the one made in another tab or visit.
  const guess = (isSubmitted ? guesses[question] : null) ?? stored?.guess ?? null
  const replacesFirst = stored && stored.first === undefined && String(stored.guess) !== String(guess)
  const answer: StoredAnswer = {
    guess,
    first: replacesFirst ? stored.guess : stored?.first,
    figures: outcome?.didHappen ? outcome.figures : (stored?.figures ?? null),
    version: lesson.questions[question]?.version,
    earlier: earlierAnswers(name, lesson)[question] ?? undefined,
  }
  record(sheet, question, (answers) => ({ answers: answers.with(question, answer) }))
}

export function recordPractice(sheet: AnswerSheet, practice: PracticeResult): void {
  const before = read(sheet.name)
  const submitted = before.submitted === true ? String(before.practice) : before.submitted
  const change = isReplaced(sheet.name)
    ? { found: practice === true }
    : { practice, submitted, practiceVersion: practiceVersionOf(sheet.name) }
  record(sheet, 'practice', () => change)
}

/** Notes that the closing exercise's answer has had a reply. The first such answer outlasts any change. */
export function recordSubmission(sheet: AnswerSheet): void {
  const { practice, practiceVersion, submitted } = read(sheet.name)
  if (submitted === undefined)
    record(sheet, 'practice', () => ({ practice, practiceVersion, submitted: true }))
}

interface LessonRecord {
  readonly savedAt: number
  readonly answers: StoredAnswers
  readonly practice: PracticeResult
  /** The first answer that was submitted. To save room, it is true for as long as `practice` is that answer. */
  readonly submitted?: true | string | undefined
  readonly practiceVersion?: number | undefined
  /** The result of a task that has replaced another. `practice` keeps the answer to the old one. */
  readonly found?: boolean | undefined
}

/** Changes one part of a lesson's record, and keeps what another tab has stored in the others. */
function record(
  { name, lesson, toText }: AnswerSheet,
  part: number | 'practice',
  change: (answers: StoredAnswers) => Partial<LessonRecord>,
): void {
  const savedAt = Date.now()
  const update = (storage: StorageArea): void => {
    const answers = latestAnswers(name, lesson, storage)
    const changed = { ...read(name, storage), savedAt, answers, ...change(answers) }
    // A learning platform has little room, so an empty answer is left out.
    storage.setItem(
      KEY_PREFIX + name,
      JSON.stringify({ ...changed, practice: changed.practice === '' ? undefined : changed.practice }),
    )
  }
  save(`${KEY_PREFIX}${name} ${part}`, update, () => ({
    name: `answers-${name}.txt`,
    text: toText(),
    isProgress: part !== 'practice' || typeof storedPractice(name) !== 'string',
  }))
}

function read(lesson: string, storage?: StorageArea): LessonRecord {
  const { savedAt, answers, practice, submitted, practiceVersion, found } = Object(
    readJson(KEY_PREFIX + lesson, storage),
  )
  if (!Number.isFinite(savedAt) || !Array.isArray(answers)) return { savedAt: 0, answers: [], practice: '' }
  return {
    savedAt,
    answers: answers.map((answer) => (isStoredAnswer(answer) ? answer : null)),
    practice: typeof practice === 'boolean' || typeof practice === 'string' ? practice : '',
    submitted: submitted === true || typeof submitted === 'string' ? submitted : undefined,
    practiceVersion: Number.isInteger(practiceVersion) ? practiceVersion : undefined,
    found: typeof found === 'boolean' ? found : undefined,
  }
}

const UNITS: Readonly<Record<FigureUnit, true>> = {
  rounds: true,
  ms: true,
  nodes: true,
  node: true,
  percent: true,
  messages: true,
  bytes: true,
  alarms: true,
  count: true,
}

export function isStoredAnswer(value: unknown): value is StoredAnswer {
  const { guess, first = null, figures, version } = (value ?? {}) as Partial<StoredAnswer>
  const isFigure = (figure: Figure | null): boolean =>
    Number.isFinite(figure?.value) && Object.hasOwn(UNITS, figure?.unit ?? '')
  return (
    (version === undefined || Number.isInteger(version)) &&
    [guess, first].every((one) => one === null || (Array.isArray(one) && one.every(Number.isFinite))) &&
    (figures === null || (typeof figures === 'object' && Object.values(figures).every(isFigure)))
  )
}

function fitsForm(guess: Answer, form: AnswerForm): boolean {
  const areBelow = (limit: number): boolean =>
    guess.every((value) => Number.isInteger(value) && value >= 0 && value < limit)
  switch (form.kind) {
    case 'none':
      return false
    case 'number':
      return guess.length === 1 && guess.every((value) => value >= form.minimum && value <= form.maximum)
    case 'choice':
      return guess.length === 1 && areBelow(form.choices)
    case 'nodes':
      return guess.length === 1 && areBelow(Number.POSITIVE_INFINITY)
    case 'order':
      return new Set(guess).size === guess.length && areBelow(form.events)
    case 'curve':
      return guess.length === form.rounds + 1 && guess.every((height) => height >= 0 && height <= form.nodes)
  }
}
