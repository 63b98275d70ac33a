import { expect, test } from 'vitest'
import * as phi from '../../../../src/features/course/lessons/phi-accrual/lesson.ts'
import * as pushPull from '../../../../src/features/course/lessons/push-pull/lesson.ts'
import * as rumour from '../../../../src/features/course/lessons/rumour-spreading/lesson.ts'
import { formatAnswers } from '../../../../src/features/course/page/answers.ts'
import { en as t } from '../../../../src/locales/en.ts'

const NOTHING = {
  answers: [],
  earlier: [],
  practice: '',
  firstPractice: null,
  practiceVersion: 'current',
  earlierPractice: null,
}

const handIn = ({ lesson, texts }, work, { isFinished = false, title = 'A title' } = {}) =>
  formatAnswers({ title, lesson, texts: texts.en }, { ...NOTHING, ...work }, isFinished, t)

test('formats the answers of a student as plain text', () => {
  const figures = { rounds: { value: 5, unit: 'rounds' }, nodes: { value: 8, unit: 'nodes' } }
  const curve = Array.from({ length: 41 }, (_, round) => Math.min(64, 1 + round * 2))
  const answers = [
    { guess: [12], figures },
    { guess: curve, figures: null },
  ]
  expect(handIn(rumour, { answers })).toBe(
    [
      'A title',
      '1. After how many rounds do all 8 nodes know it?\nYou said 12 rounds.\nAll 8 nodes knew it after 5 rounds.',
      '2. How many nodes know the rumour after each round? Draw the curve.\nYou said after round 16: 33 nodes; after round 40: 64 nodes.',
      `Your turn\n${rumour.texts.en.practice}\nNo answer is recorded.`,
    ].join('\n\n'),
  )
})

test.each([
  [{ guess: [5], first: [20] }, ['Your first prediction: 20 rounds.', 'You said 5 rounds.']],
  [{ guess: [5], first: null }, ['You first ran this question without a prediction.', 'You said 5 rounds.']],
  [{ guess: [5], first: [5] }, ['You said 5 rounds.']],
  [{ guess: null }, ['You made no prediction.']],
])('the hand-in of %j', (answer, lines) => {
  const [, question] = handIn(rumour, { answers: [{ ...answer, figures: null }] }).split('\n\n')
  expect(question.split('\n').slice(1)).toEqual(lines)
})

test('shows the control characters of a custom lesson, and keeps its title from becoming a formula', () => {
  const questions = rumour.texts.en.questions.map((text) => ({ ...text, question: 'a\u001b\u202eb' }))
  const texts = { en: { ...rumour.texts.en, questions } }
  expect(handIn({ ...rumour, texts }, {}, { title: '=1+1' })).toContain("'=1+1\n\n1. a\\u001b\\u202eb")
})

test.each([
  [true, 'You have done the task.'],
  ['9,\n=I think ', 'Your answer: 9, =I think'],
  [false, 'You skipped the task in “Your turn”.'],
  [' \n', 'You skipped the task in “Your turn”.'],
] as const)('a finished lesson reports the closing exercise: %j', (result, line) => {
  const answers = handIn(rumour, { practice: result }, { isFinished: true })
  expect(answers.split('\n').at(-1)).toBe(line)
})

test('a closing question that the lesson went past is not called skipped', () => {
  expect(handIn(rumour, {}, { isFinished: true })).not.toContain('Your turn')
})

test('an answer to an earlier version of the exercise says so', () => {
  const answers = handIn(rumour, { practice: '3 s', practiceVersion: 'earlier' })
  expect(answers).toContain('Your answer: 3 s\nYou gave this answer to an earlier version of the question.')
})

test('an answer to an earlier version of a question is quoted in that version’s words', () => {
  const figures = { all: { value: 2, unit: 'count' }, late: { value: 0, unit: 'count' } }
  const earlier = [null, { guess: [0], figures }]
  const answers = handIn(phi, { earlier })
  expect(answers.split('\n\n')[2].split('\n')).toEqual([
    '2. What happens to the false positives now?',
    'You gave this answer to an earlier version of the question.',
    expect.stringContaining('There are a few at most, then they stop'),
    'False positives: 2 in total, 0 in the last 30 rounds.',
  ])
})

test('an answer to the earlier run of push and pull keeps that run’s result', () => {
  const earlier = [
    null,
    { guess: [2], figures: { rounds: { value: 2, unit: 'rounds' } }, version: 2 },
  ] as const
  const answers = handIn(pushPull, { earlier })
  expect(answers).toMatch(/earlier version of the question\.\nYou said 2\srounds\.\nPull took 2\srounds/)
})

test('answers to two earlier versions of a question are both quoted', () => {
  const earlier = [{ guess: [4], figures: null, version: 2, earlier: { guess: [9], figures: null } }]
  const answers = handIn(pushPull, { earlier })
  expect(answers.match(/You said \d/g)).toEqual(['You said 4', 'You said 9'])
})
