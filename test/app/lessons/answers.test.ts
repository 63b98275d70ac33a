import { expect, test } from 'vitest'
import { formatAnswers } from '../../../src/app/lessons/answers.ts'
import * as phi from '../../../src/lessons/phi-accrual/lesson.ts'
import * as pushPull from '../../../src/lessons/push-pull/lesson.ts'
import { lesson as rumour, texts } from '../../../src/lessons/rumour-spreading/lesson.ts'
import { loadMessages } from '../../../src/locales/index.ts'

test('formats the answers of a student as plain text', async () => {
  const t = await loadMessages('en')
  const figures = { rounds: { value: 5, unit: 'rounds' }, nodes: { value: 8, unit: 'nodes' } } as const
  const outcomes = [{ didHappen: true, tick: 50, answer: [5], figures, marked: null }, null]
  const curve = Array.from({ length: 41 }, (_, round) => Math.min(64, 1 + round * 2))
  expect(formatAnswers(rumour, texts.en, { guesses: [[12], curve], outcomes }, t)).toBe(
    [
      '1. After how many rounds do all 8 nodes know it?\nYou said 12 rounds.\nAll 8 nodes knew it after 5 rounds.',
      '2. How many nodes know the rumour after each round? Draw the curve.\nYou said after round 16: 33 nodes; after round 40: 64 nodes.',
      `Your turn\n${texts.en.practice}\nNo answer is recorded.`,
    ].join('\n\n'),
  )
})

test('shows the control characters of a custom lesson', async () => {
  const questions = texts.en.questions.map((text) => ({ ...text, question: 'a\u001b\u202eb' }))
  const state = { guesses: [], outcomes: [] }
  const answers = formatAnswers(rumour, { ...texts.en, questions }, state, await loadMessages('en'))
  expect(answers).toContain('1. a\\u001b\\u202eb')
})

test.each([
  [true, 'You have done the task.'],
  ['9,\n=I think ', 'Your answer: 9, =I think'],
  [false, 'You skipped the task in “Your turn”.'],
  [' \n', 'You skipped the task in “Your turn”.'],
] as const)('a finished lesson reports the closing exercise: %j', async (result, line) => {
  const state = { guesses: [], outcomes: [], isFinished: true }
  const answers = formatAnswers(rumour, texts.en, state, await loadMessages('en'), [], result)
  expect(answers.split('\n').at(-1)).toBe(line)
})

test('a closing question that the lesson went past is not called skipped', async () => {
  const state = { guesses: [], outcomes: [], isFinished: true }
  expect(formatAnswers(rumour, texts.en, state, await loadMessages('en'))).not.toContain('Your turn')
})

test('an answer to an earlier version of the exercise says so', async () => {
  const state = { guesses: [], outcomes: [] }
  const answers = formatAnswers(rumour, texts.en, state, await loadMessages('en'), [], '3 s', 'earlier')
  expect(answers).toContain('Your answer: 3 s\nYou gave this answer to an earlier version of the question.')
})

test('an answer to an earlier version of a question is quoted in that version’s words', async () => {
  const figures = { all: { value: 2, unit: 'count' }, late: { value: 0, unit: 'count' } }
  const earlier = [null, { guess: [0], figures }]
  const state = { guesses: [], outcomes: [] }
  const t = await loadMessages('en')
  const answers = formatAnswers(phi.lesson, phi.texts.en, state, t, [], '', 'current', earlier)
  expect(answers.split('\n\n')[1].split('\n')).toEqual([
    '2. What happens to the false positives now?',
    'You gave this answer to an earlier version of the question.',
    expect.stringContaining('There are a few at most, then they stop'),
    'False positives: 2 in total, 0 in the last 30 rounds.',
  ])
})

test('an answer to the earlier run of push and pull keeps that run’s result', async () => {
  const earlier = [
    null,
    { guess: [2], figures: { rounds: { value: 2, unit: 'rounds' } }, version: 2 },
  ] as const
  const state = { guesses: [null, null], outcomes: [null, null], isFinished: false }
  const t = await loadMessages('en')
  const answers = formatAnswers(pushPull.lesson, pushPull.texts.en, state, t, [], '', 'current', earlier)
  expect(answers).toMatch(/earlier version of the question\.\nYou said 2\srounds\.\nPull took 2\srounds/)
})

test('answers to two earlier versions of a question are both quoted', async () => {
  const earlier = [{ guess: [4], figures: null, version: 2, earlier: { guess: [9], figures: null } }]
  const state = { guesses: [], outcomes: [] }
  const t = await loadMessages('en')
  const answers = formatAnswers(pushPull.lesson, pushPull.texts.en, state, t, [], '', 'current', earlier)
  expect(answers.match(/You said \d/g)).toEqual(['You said 4', 'You said 9'])
})
