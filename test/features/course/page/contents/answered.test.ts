import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Answer, AnswerForm, Lesson } from '../../../../../src/features/course/lesson.ts'
import { describePractice, formatAnswers } from '../../../../../src/features/course/page/answers.ts'
import {
  answeredIn,
  answersName,
  recordAnswer,
  recordPractice,
  recordSubmission,
  storedAnswers,
  storedWork,
} from '../../../../../src/features/course/page/contents/answered.ts'
import type { LessonState } from '../../../../../src/features/course/page/lesson-state.ts'
import { LESSONS } from '../../../../../src/features/course/registry.ts'
import { en as t } from '../../../../../src/locales/en.ts'
import { writeLink } from '../../../../../src/session/share/link.ts'
import { retryPending, unsavedWork } from '../../../../../src/session/storage/storage.ts'

const CHOICE: AnswerForm = { kind: 'choice', choices: 3 }
const lessonOf = (...forms: AnswerForm[]): Lesson =>
  ({ questions: forms.map((form) => ({ form })) }) as unknown as Lesson
const LESSON = lessonOf(CHOICE, CHOICE)
const SHEET = { name: 'clock', lesson: LESSON, toText: () => 'my answers' }
const figures = { after: { value: 4800, unit: 'ms' } }

function reach(question: number, phase: LessonState['phase'], guess: Answer | null = [1]): void {
  const outcome = { didHappen: true, figures }
  const state = { question, phase, guesses: [guess, guess], outcomes: [outcome, outcome] }
  recordAnswer(SHEET, state as unknown as LessonState, true)
}

function stubStorage(stored: string | null): void {
  vi.stubGlobal('localStorage', {
    getItem: () => stored,
    setItem(_key: string, value: string) {
      stored = value
    },
  })
}

const workIn = (name: string, lesson = LESSON) => storedWork({ name, lesson })

const holding = (...answers: unknown[]): string => JSON.stringify({ savedAt: 1, answers })

// Node has no storage, so what an earlier test file saved is still pending, and would land in the stub.
beforeEach(() => {
  stubStorage(null)
  retryPending()
})
afterEach(() => vi.unstubAllGlobals())

test('questions count in order, once their answer is shown', () => {
  stubStorage(null)
  reach(0, 'ask')
  reach(1, 'reveal', null)
  expect(storedAnswers('clock', LESSON)).toEqual([null, { guess: null, figures }])
  reach(0, 'run')
  expect(storedAnswers('clock', LESSON)[0]).toEqual({ guess: [1], figures: null })
  expect(answeredIn('clock')).toBeNull()
  reach(0, 'reveal')
  reach(0, 'run', [2])
  reach(2, 'reveal')
  expect(answeredIn('clock')).toMatchObject({ count: 2, questions: 2 })
  expect(storedAnswers('clock', LESSON)[0]).toEqual({ guess: [2], first: [1], figures })
})

test.each([
  [[[0], [1], [2], null], { guess: [2], first: [0] }],
  [[null, [1], [2]], { guess: [2], first: null }],
  [[[1], null, [1]], { guess: [1] }],
])('after runs with %j, the first prediction is on record beside the last', (guesses, stored) => {
  for (const guess of guesses) for (const phase of ['run', 'reveal', 'ask']) reach(0, phase, guess)
  expect(storedAnswers('clock', LESSON)[0]).toEqual({ ...stored, figures })
})

test('the closing exercise keeps the first answer that was submitted, and nothing that was only typed', () => {
  for (const typed of ['5', '50']) recordPractice(SHEET, typed)
  recordSubmission(SHEET)
  expect(workIn('clock')).toMatchObject({ practice: '50', firstPractice: null })
  for (const typed of ['', '9', '10']) {
    recordPractice(SHEET, typed)
    recordSubmission(SHEET)
    expect(workIn('clock')).toMatchObject({ practice: typed, firstPractice: '50' })
  }
  recordPractice(SHEET, '50 ')
  expect(workIn('clock').firstPractice).toBeNull()
})

test.each([
  '',
  '{}',
  'null',
  '1/2',
  holding(7, 'x'),
  holding({ guess: ['1'], figures }, null),
  holding({ guess: [1], first: 'x', figures }, null),
  holding({ guess: [1], figures: { after: null } }, null),
  holding({ guess: [1], figures: { after: { value: 1, unit: 'constructor' } } }, null),
])('a damaged record is ignored and then replaced (%#)', (stored) => {
  stubStorage(stored)
  expect(answeredIn('clock')).toBeNull()
  expect(storedAnswers('clock', LESSON)).toEqual([null, null])
  reach(0, 'reveal')
  expect(answeredIn('clock')).toMatchObject({ count: 1, questions: 2 })
})

test.each<[AnswerForm, Answer, Answer]>([
  [CHOICE, [2], [3]],
  [{ kind: 'number', unit: 'ms', minimum: 0, maximum: 5, step: 0.5 }, [2.5], [6]],
  [{ kind: 'nodes', except: [] }, [4], [-1]],
  [{ kind: 'order', events: 3 }, [2, 0, 1], [0, 0, 1]],
  [{ kind: 'curve', rounds: 2, nodes: 8 }, [1, 4, 8], [1, 8]],
])('a guess is restored only if it fits its question (%#)', (form, fits, misfit) => {
  stubStorage(holding({ guess: fits, figures }, { guess: misfit, figures }))
  expect(storedAnswers('clock', lessonOf(form, form))).toEqual([{ guess: fits, figures }, null])
  expect(storedAnswers('clock', lessonOf(form)), 'the lesson has lost a question').toEqual([null])
})

test('without storage an answer counts in this tab, and is reported as unsaved', () => {
  vi.stubGlobal('localStorage', undefined)
  reach(0, 'reveal')
  expect(answeredIn('clock')).toMatchObject({ count: 1 })
  expect(unsavedWork.get().files.size).toBe(1)
  stubStorage(null)
  retryPending()
  expect([answeredIn('clock')?.count, unsavedWork.get().files.size]).toEqual([1, 0])
})

test('each custom lesson has its own answers, also when its link was forwarded', () => {
  const [one, other] = [writeLink('ask', '{"title":"One"}'), writeLink('ask', '{"title":"Other"}')]
  expect(answersName('own', one)).not.toBe(answersName('own', other))
  expect(answersName('own', `${one}&utm_source=chat`)).toBe(answersName('own', one))
  expect(answersName('clock', '')).toBe('clock')
})

test('the closing exercise and the questions keep each other’s answers', () => {
  stubStorage(holding({ guess: [2], figures }, null))
  expect(workIn('clock').practice, 'a record of an earlier release').toBe('')
  recordPractice(SHEET, 'No')
  reach(1, 'reveal')
  expect(workIn('clock').practice).toBe('No')
  expect(storedAnswers('clock', LESSON).map((answer) => answer?.guess)).toEqual([[2], [1]])
  stubStorage(JSON.stringify({ savedAt: 1, answers: [], practice: { trim: 1 } }))
  expect(workIn('clock').practice).toBe('')
})

test.each([
  ['growing', { practice: false }, 'current'],
  ['growing', { practice: '0' }, 'unknown'],
  ['growing', { practice: '0', practiceVersion: 1 }, 'earlier'],
  ['clock', { practice: 'I think so' }, 'current'],
])('in %s, the version of %j is %s until it is answered again', (name, stored, version) => {
  stubStorage(JSON.stringify({ savedAt: 1, answers: [], ...stored }))
  const sheet = { ...SHEET, name }
  recordAnswer(
    sheet,
    { question: 0, phase: 'why', guesses: [[1]], outcomes: [] } as unknown as LessonState,
    true,
  )
  expect([workIn(name).practice, workIn(name).practiceVersion]).toEqual([stored.practice, version])
  recordPractice(sheet, 'None')
  expect(workIn(name).practiceVersion).toBe('current')
})

test('an answer to an earlier version of a question is kept apart, whatever is answered later', () => {
  const old = { guess: [2], figures }
  const lesson = { questions: [{ form: CHOICE }, { form: { kind: 'choice', choices: 2 }, version: 2 }] }
  const sheet = { ...SHEET, lesson }
  const answer = (question, guess) =>
    recordAnswer(sheet, { question, phase: 'run', guesses: [guess, guess], outcomes: [] }, true)
  stubStorage(holding(old, old))
  expect(storedAnswers('clock', lesson)).toEqual([old, null])
  answer(0, [1])
  recordPractice(sheet, 'yes')
  expect(workIn('clock', lesson).earlier).toEqual([null, old])
  answer(1, null)
  expect(storedAnswers('clock', lesson)[1]).toMatchObject({ guess: null, figures: null })
  answer(1, [0])
  expect(storedAnswers('clock', lesson)[1]).toMatchObject({ guess: [0], version: 2 })
  expect(workIn('clock', lesson).earlier).toEqual([null, old])
  expect(answeredIn('clock')).toMatchObject({ count: 2 })
})

test.each([
  ['pause', { practice: 'Yes, n11' }, /only 3 seconds.*\nYour answer: Yes, n11$/],
  ['pause', { practice: 'no' }, /only 2 seconds.*\nYour answer: No$/],
  ['pause', { practice: 'Hardly', practiceVersion: 2 }, /only 2 seconds.*\nYour answer: Hardly$/],
  ['learning', { practice: 'yes' }, /but at 2 seconds.*\nYour answer: Yes$/],
  ['replicas', { practice: true }, /kept for 30 seconds.*\nYou did that task\.$/],
])(
  'in %s, %j stays with the task that it answered, whatever becomes of the new one',
  async (name, stored, quoted) => {
    stubStorage(JSON.stringify({ savedAt: 1, answers: [], ...stored }))
    const [lesson, { en }] = await LESSONS.find((one) => one.name === name).load()
    const [sheet, state] = [
      { ...SHEET, name, lesson },
      { question: 0, phase: 'why', guesses: [[1]], outcomes: [] },
    ]
    for (const result of ['', false, true]) {
      if (result !== '') recordPractice(sheet, result)
      recordAnswer(sheet, state, true)
      expect(workIn(name).practice).toBe(result)
      expect(formatAnswers({ title: '', lesson, texts: en }, storedWork(sheet), false, t)).toMatch(quoted)
    }
  },
)

test.each(['pause', 'learning', 'replicas'])(
  'in %s, a task that was skipped before it was replaced stays skipped',
  (name) => {
    stubStorage(JSON.stringify({ savedAt: 1, answers: [], practice: false }))
    expect(describePractice(workIn(name).practice, false, t)).toBe(t.lessons.practice.skipped)
    expect(workIn(name).earlierPractice).toBeNull()
  },
)
