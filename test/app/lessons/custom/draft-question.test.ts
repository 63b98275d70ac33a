import { expect, test } from 'vitest'
import { readCustomLesson } from '../../../../src/app/lessons/custom/custom-lesson.ts'
import {
  type DraftQuestion,
  draftToLesson,
  NEW_QUESTION,
} from '../../../../src/app/lessons/custom/draft-question.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'

const run = openLocalRun(scenarioOf({ nodes: 4 }))
const draft = { ...NEW_QUESTION, question: ' Who is next? ', why: 'It is so.' }

test.each<Partial<DraftQuestion>>([
  { kind: 'choice', answers: ['', 'one', 'another', ''], right: 2 },
  { kind: 'number', right: 7 },
  { kind: 'nodes', right: 3 },
])('a draft of kind $kind becomes a valid lesson', (part) => {
  const lesson = draftToLesson({ ...draft, ...part }, run, 250)
  expect(readCustomLesson(lesson, run.registry)).toMatchObject({ ok: true })
  expect(lesson.questions[0]).toMatchObject({ question: 'Who is next?', asked: 150, answered: 250 })
})

test('empty choices are dropped, and the correct index is adjusted', () => {
  const { questions } = draftToLesson({ ...draft, answers: ['', 'one', ' another ', ''], right: 2 }, run, 250)
  expect(questions[0]?.form).toEqual({ kind: 'choice', answers: ['one', 'another'], right: 1 })
})

test('a draft without a question or a correct answer is invalid', () => {
  const answers = ['one', 'another', '', '']
  expect(
    readCustomLesson(draftToLesson({ ...draft, answers, question: ' ' }, run, 250), run.registry).ok,
  ).toBe(false)
  expect(readCustomLesson(draftToLesson({ ...draft, answers, right: 3 }, run, 250), run.registry).ok).toBe(
    false,
  )
})
