import { expect, test } from 'vitest'
import type { Question } from '../../../src/features/course/lesson.ts'
import { lesson } from '../../../src/features/course/lessons/completeness/lesson.ts'
import { countSuspecting } from '../../../src/features/course/trace-queries.ts'
import { detectorPropertiesAt } from '../../../src/sim/trace/queries/detector-properties.ts'
import { hear, play, scenarioOf, traceOf } from '../../support/play.ts'

test.each(lesson.questions)('question %$ is asked with the ring in sight and its answer open', (question) => {
  const { askedTick, lastRound } = question
  const scenario = scenarioOf(question.scenario)
  const rounds = play(scenario, lastRound)
  let inFlight = 0
  const count = (by: number) => (tick: number) => {
    if (tick < askedTick) inFlight += by
  }
  hear(rounds, { send: count(1), deliver: count(-1), drop: count(-1) })
  expect(inFlight).toBe(0)
  const trace = traceOf(scenario, rounds)
  const { hasCrashes, undetected, firstMistake } = detectorPropertiesAt(trace, askedTick)
  expect([undetected.length > 0, firstMistake]).toEqual([hasCrashes, null])
})

test('the question about accuracy ends with the false positive in the picture', () => {
  const question = lesson.questions[2] as Question
  const scenario = scenarioOf(question.scenario)
  const played = { scenario, trace: traceOf(scenario, play(scenario, question.lastRound)) }
  expect(countSuspecting(played, 2, question.end(played) ?? 0)).toBe(1)
})
