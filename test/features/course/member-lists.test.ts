/** The lessons about member lists describe what their tables show in the run that the student sees. */
import { expect, test } from 'vitest'
import type { Question } from '../../../src/features/course/lesson.ts'
import { lesson as clock } from '../../../src/features/course/lessons/clock-skew/lesson.ts'
import { lesson as noticing } from '../../../src/features/course/lessons/failure-detection/lesson.ts'
import { lesson as suspicion } from '../../../src/features/course/lessons/swim-suspicion/lesson.ts'
import { lesson as zombies } from '../../../src/features/course/lessons/zombies/lesson.ts'
import { LESSONS } from '../../../src/features/course/registry.ts'
import { SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { clusterEventsOf, withTies } from '../../../src/sim/trace/queries/event-log.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

function traceFor(question: Question | undefined) {
  if (!question) throw new Error('no such question')
  const scenario = scenarioOf(question.scenario)
  return traceOf(scenario, play(scenario, question.lastRound))
}

/** How many observers share the first detection. */
function firstDetectors(question: Question | undefined): number {
  const trace = traceFor(question)
  const first = withTies(trace, clusterEventsOf(trace)).find((item) => item.kind === 'first-noticed')
  return first ? (first.tied?.length ?? 1) : 0
}

test.each(Object.entries({ noticing, clock, zombies, suspicion }))(
  '%s has few enough nodes for a full table each',
  (_, { questions, practice }) => {
    for (const { scenario } of [...questions, practice]) expect(scenarioOf(scenario).nodes).toBe(6)
  },
)

test('with timestamps, all five survivors time out at the same moment', () => {
  expect(firstDetectors(noticing.questions[0])).toBe(5)
})

test('a lesson that names the first detector has no tie', () => {
  expect(firstDetectors(noticing.questions[1])).toBe(1)
  expect(firstDetectors(suspicion.questions[0])).toBe(1)
})

test('every other table shows the paused node as suspect when it resumes', () => {
  const question = suspicion.questions[1]
  const { nodes, beliefs } = frameAt(traceFor(question), question?.askedTick ?? 0)
  expect([0, 1, 2, 3, 4].map((observer) => beliefs[observer * nodes + 5])).toEqual(Array(5).fill(SUSPECT))
})

test.each(LESSONS)('$name points at no row, since a phone shows cards instead', async ({ load }) => {
  const [, { en, zh }] = await load()
  for (const text of [en, zh].flatMap(({ questions, practice }) => [
    ...questions.map(({ scene }) => scene),
    practice,
  ]))
    expect(text).not.toMatch(/watch [^.]*\brow|留意[^。]*所在的行/i)
})
