/** Formats a student's answers as plain text to hand in. */

import { escapeFormula } from '../../experiments/csv.ts'
import type { Answer, Lesson, Question } from '../../lessons/lesson.ts'
import { fillFigures, type LessonText, type QuestionText } from '../../lessons/lesson-text.ts'
import { isYesOrNo } from '../../lessons/practice.ts'
import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import { showControls } from '../../sim/core/input/control-characters.ts'
import {
  type EarlierPractice,
  hasPractised,
  isStoredAnswer,
  type PracticeResult,
  type StoredAnswer,
  type StoredAnswers,
  versionOf,
} from './course/answered.ts'
import type { AnsweredVersion } from './course/practice-versions.ts'
import type { LessonState } from './lesson-state.ts'

/**
 * Lists each question with the student's guess and the actual result, and then the closing exercise. `stored` includes
 * the answers of earlier visits, and `earlier` has those to earlier versions of the questions.
 */
export function formatAnswers(
  { questions, practice: { isOptional } }: Lesson,
  texts: LessonText,
  { guesses, outcomes, isFinished }: Pick<LessonState, 'guesses' | 'outcomes' | 'isFinished'>,
  messages: Messages,
  stored: StoredAnswers = [],
  practice: PracticeResult = '',
  version: AnsweredVersion = 'current',
  earlier: StoredAnswers = [],
  replaced: EarlierPractice | null = null,
): string {
  const parts = questions.flatMap((question, i) => {
    if (question.form.kind === 'none') return []
    const text = texts.questions[i] as QuestionText
    const guess = guesses[i] ?? null
    const outcome = outcomes[i]
    // A question that was not run in this visit may have been answered in one that left no record.
    const noGuess = outcome || stored[i] ? messages.lessons.noGuess : messages.lessons.noRecord
    const expected = guess ? messages.lessons.youSaid(formatGuess(question, guess, text, messages)) : noGuess
    const figures = outcome?.didHappen ? outcome.figures : stored[i]?.figures
    const happened = figures ? fillFigures(text.happened, figures, messages) : ''
    const before = describeEarlierAnswer(question, text, earlier[i] ?? null, messages)
    const current = before.length > 0 && !guess && !figures ? [] : [expected, happened]
    return formatLines(`${i + 1}. ${text.question}`, ...current, ...before)
  })
  const wasNotAsked = isOptional && isFinished && practice === ''
  if (texts.practice !== '' && !wasNotAsked)
    parts.push(
      formatLines(
        messages.lessons.yourTurn,
        texts.practice,
        describePractice(practice, isFinished, messages),
        version === 'current' ? '' : messages.course.answeredVersion[version],
        ...describeEarlierPractice(texts, replaced, messages),
      ),
    )
  return parts.join('\n\n')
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
  const { lessons, course } = messages
  const { guess, figures } = answer
  return [
    course.answeredVersion.earlier,
    ...(wording.question === text.question ? [] : [wording.question]),
    guess ? lessons.youSaid(formatGuess(question, guess, wording, messages)) : lessons.noGuess,
    ...(figures ? [fillFigures(wording.happened, figures, messages)] : []),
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
  return lessons.practice.answered(isYesOrNo(result) ? lessons.practice.choices[result] : result.trim())
}

/** The answers may be pasted into a spreadsheet, where a tab or a line break starts a cell. */
function formatLines(...lines: readonly string[]): string {
  return lines
    .filter(Boolean)
    .map((line) => escapeFormula(showControls(line.replace(/[\t\r\n]+/g, ' '))))
    .join('\n')
}

function formatGuess(
  { form }: Question,
  guess: Answer,
  { choices = [], events = [] }: Pick<QuestionText, 'choices' | 'events'>,
  { lessons, format }: Messages,
): string {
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
