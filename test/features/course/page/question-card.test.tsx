/** What a question's card says about a student's guess, once the run has given the answer. */
import { expect, test } from 'vitest'
import { startLesson } from '../../../../src/features/course/page/lesson-session.ts'
import { QuestionCard } from '../../../../src/features/course/page/question-card.tsx'
import { LESSONS } from '../../../../src/features/course/registry.ts'
import { en as t } from '../../../../src/locales/en.ts'
import { markupOf, textsIn } from '../../../support/page-text/render.tsx'
import { openSmallRun } from '../../../support/small-run.ts'

/** Answers a lesson's first question, and skips to the end of its run. */
async function answer(name: string, guess: number[]) {
  const [lesson, { en }] = await LESSONS.find((one) => one.name === name).load()
  const { run } = openSmallRun()
  const session = startLesson(run, lesson, { branchName: String })
  const soon = { interval: 5, timeout: 20_000 }
  await expect.poll(() => session.get().isPreparing, soon).toBe(false)
  session.guess(guess)
  session.next()
  session.skip()
  await expect.poll(() => session.get().phase, soon).toBe('reveal')
  const props = { run, session, question: lesson.questions[0], texts: en.questions[0], earlier: null }
  return markupOf(<QuestionCard {...props} state={session.get()} />, t)
}

test.each([
  ['cost', 31, 'You said 31 messages. Correct.', []],
  ['cost', 32, 'You said 32 messages. It is too high.', [/no heartbeat to itself/]],
  ['cost', 30, 'You said 30 messages. It is too low.', [/one heartbeat to each of the others/]],
  ['rumour', 6, 'You said 6 rounds. Close enough.', []],
  ['patience', 8, 'You said 8%. Close enough.', []],
  ['patience', 5, 'You said 5%. It is too low.', [/Compare the timeout/]],
  ['growing', 2000, 'You said 2.0 s. Close enough.', []],
  ['watchman', 1300, 'You said 1.3 s. Correct.', []],
  ['rumour', 7, 'You said 7 rounds. It is too high.', [/only n0 sends/]],
])('in "%s", %i is marked as in the quiz', async (lesson, said, verdict, misconceptions) => {
  const card = await answer(lesson, [said])
  const outputs = textsIn(card, /class="guessed-number">(.*?)<\/span>/g)
  expect(outputs.map((text) => text.replaceAll('\u00a0', ' '))).toEqual([verdict])
  expect(textsIn(card, /<p class="lesson-reply">(.*?)<\/p>/g)).toEqual(
    misconceptions.map((one) => expect.stringMatching(one)),
  )
  const rule = lesson === 'cost' ? t.lessons.marking.exact : t.lessons.marking.estimate
  expect(card.includes(rule), 'it gives the rule').toBe(!verdict.endsWith('Correct.'))
})
