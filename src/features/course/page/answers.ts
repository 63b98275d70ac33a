/** Formats a student's answers as plain text to hand in. */

import { escapeFormula } from '../../../analysis/csv.ts'
import type { Messages } from '../../../locales/index.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import type { Answer, Lesson, Question } from '../lesson.ts'
import { fillFigures, type LessonText, type QuestionText } from '../lesson-text.ts'
import { isYesOrNo } from '../practice.ts'
import {
  type EarlierPractice,
  hasPractised,
  isStoredAnswer,
  type PracticeResult,
  type StoredAnswer,
  type StoredWork,
  versionOf,
} from './contents/answered.ts'

interface TitledLesson {
  readonly title: string
  readonly lesson: Lesson
  readonly texts: LessonText
}

/** The words of one version of a question. */
type Wording = Pick<QuestionText, 'choices' | 'events' | 'happened'>

/** Lists each question with the student's predictions and the result that they saw, and then the closing exercise. */
export function formatAnswers(
  { title, lesson, texts }: TitledLesson,
  work: StoredWork,
  isFinished: boolean,
  messages: Messages,
): string {
  const { lessons, course } = messages
  const parts = lesson.questions.flatMap((question, i) => {
    if (question.form.kind === 'none') return []
    const text = texts.questions[i] as QuestionText
    const answer = work.answers[i]
    const lines = [
      ...(answer ? describeAnswer(question, text, answer, messages) : []),
      ...describeEarlierAnswer(question, text, work.earlier[i] ?? null, messages),
    ]
    return formatLines(`${i + 1}. ${text.question}`, ...(lines.length > 0 ? lines : [lessons.noRecord]))
  })
  const wasNotAsked = lesson.practice.isOptional && isFinished && work.practice === '' && !work.firstPractice
  if (texts.practice !== '' && !wasNotAsked)
    parts.push(
      formatLines(
        lessons.yourTurn,
        texts.practice,
        describeFirstPractice(work, messages),
        describePractice(work.practice, isFinished, messages),
        work.practiceVersion === 'current' ? '' : course.answeredVersion[work.practiceVersion],
        ...describeEarlierPractice(texts, work.earlierPractice, messages),
      ),
    )
  return [formatLines(title), ...parts].filter(Boolean).join('\n\n')
}

function describeAnswer(
  question: Question,
  wording: Wording,
  answer: StoredAnswer,
  messages: Messages,
): string[] {
  const { lessons } = messages
  const said = formatGuess(question, answer.guess, wording, messages)
  return [
    describeFirstGuess(question, wording, answer, messages),
    said ? lessons.youSaid(said) : lessons.noGuess,
    answer.figures ? fillFigures(wording.happened, answer.figures, messages) : '',
  ].filter(Boolean)
}

/** Says what the student predicted before the first run. It is empty if that is still their prediction. */
export function describeFirstGuess(
  question: Question,
  wording: Wording,
  { guess, first = guess }: StoredAnswer,
  messages: Messages,
): string {
  if (String(first) === String(guess)) return ''
  const said = formatGuess(question, first, wording, messages)
  return said ? messages.lessons.firstGuess(said) : messages.lessons.noFirstGuess
}

/** Quotes the answers to earlier versions of a question, latest first, each with its result and in its version's words. */
export function describeEarlierAnswer(
  question: Question,
  text: QuestionText,
  answer: StoredAnswer | null,
  messages: Messages,
): string[] {
  const wording = answer && text.earlier?.[versionOf(answer) - 1]
  if (!answer || !wording) return []
  return [
    messages.course.answeredVersion.earlier,
    ...(wording.question === text.question ? [] : [wording.question]),
    ...describeAnswer(question, wording, answer, messages),
    ...describeEarlierAnswer(
      question,
      text,
      isStoredAnswer(answer.earlier) ? answer.earlier : null,
      messages,
    ),
  ]
}

/** Quotes a closing exercise that has been replaced, and what the student made of it. */
export function describeEarlierPractice(
  texts: LessonText,
  earlier: EarlierPractice | null,
  messages: Messages,
): string[] {
  if (!earlier) return []
  const task = texts.earlierPractice?.[earlier.version - 1]
  return [
    task ? messages.lessons.practice.earlier(task) : messages.course.answeredVersion.earlier,
    earlier.result === true
      ? messages.lessons.practice.doneEarlier
      : describePractice(earlier.result, false, messages),
  ]
}

/** Says what the student made of the closing exercise. */
export function describePractice(result: PracticeResult, isFinished: boolean, { lessons }: Messages): string {
  if (!hasPractised(result))
    return isFinished || result === false ? lessons.practice.skipped : lessons.noRecord
  if (typeof result !== 'string') return lessons.practice.done
  return lessons.practice.answered(formatPractice(result, lessons))
}

/** Quotes the first answer to the closing exercise. It is empty if that is still the student's answer. */
export function describeFirstPractice({ firstPractice }: StoredWork, { lessons }: Messages): string {
  return firstPractice === null ? '' : lessons.practice.answeredFirst(formatPractice(firstPractice, lessons))
}

function formatPractice(answer: string, { practice }: Messages['lessons']): string {
  return isYesOrNo(answer) ? practice.choices[answer] : answer.trim()
}

/** The answers may be pasted into a spreadsheet, where a tab or a line break starts a cell. */
function formatLines(...lines: readonly string[]): string {
  return lines
    .filter(Boolean)
    .map((line) => escapeFormula(showControls(line.replace(/[\t\r\n]+/g, ' '))))
    .join('\n')
}

/** Returns an empty text if there is no prediction. */
function formatGuess(
  { form }: Question,
  guess: Answer | null,
  { choices = [], events = [] }: Wording,
  { lessons, format }: Messages,
): string {
  if (guess === null) return ''
  const [first = 0] = guess
  switch (form.kind) {
    case 'none':
      return ''
    case 'number':
      return lessons.units[form.unit](first)
    case 'choice':
      return choices[first]?.answer ?? ''
    case 'nodes':
      return format.list(guess.map((node) => nodeName(node)))
    case 'order':
      return guess.map((event, index) => `${index + 1}. ${events[event]}`).join('; ')
    case 'curve': {
      // Describe the curve as for a screen reader: where it reaches half of the nodes, and where it ends.
      const half = guess.findIndex((height) => height * 2 >= form.nodes)
      const last = guess.length - 1
      const points = half < 0 || half === last ? [last] : [half, last]
      return points.map((round) => lessons.curve.at(round, guess[round] ?? 0)).join('; ')
    }
  }
}
