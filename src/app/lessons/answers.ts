/** What a student answered, as a text to hand in. */
import type { Answer, Lesson, Question } from '../../lessons/lesson.ts'
import { type LessonWords, type QuestionWords, say } from '../../lessons/lesson-text.ts'
import type { LaterMessages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { SessionState } from './session/stage.ts'

/** Each question with the guess, and with what happened. */
export function answersInWords(
  { questions }: Lesson,
  texts: LessonWords,
  { guesses, outcomes }: Pick<SessionState, 'guesses' | 'outcomes'>,
  words: LaterMessages,
): string {
  const parts = questions.map((question, at) => {
    const said = texts.questions[at] as QuestionWords
    const guess = guesses[at] ?? null
    const expected = guess
      ? words.lessons.youSaid(guessInWords(question, guess, said, words))
      : words.lessons.noGuess
    const outcome = outcomes[at]
    const happened = outcome?.didHappen ? say(said.happened, outcome.figures, words) : ''
    return [`${at + 1}. ${said.question}`, expected, happened].filter(Boolean).join('\n')
  })
  return parts.join('\n\n')
}

function guessInWords(
  { form }: Question,
  guess: Answer,
  { choices = [], events = [] }: QuestionWords,
  { lessons, format }: LaterMessages,
): string {
  const [first = 0] = guess
  switch (form.kind) {
    case 'number':
      return lessons.units[form.unit](first)
    case 'choice':
      return choices[first]?.answer ?? ''
    case 'nodes':
      return format.list(guess.map((node) => nodeName(node)))
    case 'order':
      return guess.map((event, place) => `${place + 1}. ${events[event]}`).join('; ')
    case 'curve': {
      // The curve as whoever cannot see it is told of it: where it ends, and where half of it is reached.
      const half = guess.findIndex((height) => height * 2 >= form.nodes)
      const last = guess.length - 1
      const points = half < 0 || half === last ? [last] : [half, last]
      return points.map((round) => lessons.curve.at(round, guess[round] ?? 0)).join('; ')
    }
  }
}
