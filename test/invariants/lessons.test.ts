/** A lesson's claims hold for any seed, and the run that it shows is typical. */
import { describe, expect, test } from 'vitest'
import type { Question } from '../../src/features/course/lesson.ts'
import { LESSONS } from '../../src/features/course/registry.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { nightly, share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { play, scenarioOf, traceOf } from '../support/play.ts'

const SEEDS = share(100)

/** Whether the claim of a question holds with the scenario's seed. */
function holds(question: Question, scenario: Scenario): boolean {
  const played = { scenario, trace: traceOf(scenario, play(scenario, question.lastRound)) }
  const tick = question.end(played)
  if (tick === null) return false
  return question.claim.holds(question.answer(played, tick), question.figures(played, tick))
}

for (const { name, load } of LESSONS) {
  const [{ questions }] = await load()
  describe(`the lesson "${name}"`, () => {
    for (const [at, question] of [...questions.entries()]) {
      const { minPercent } = question.claim
      const scenario = scenarioOf(question.scenario)

      // Any sample can refute a claim about every seed. A percentage needs the whole hundred.
      const when = minPercent === 100 ? slowTest : nightly
      when(
        `claims of question ${at + 1} what holds in ${minPercent} of 100 seeds`,
        {
          timeout: TIMEOUT_MS,
        },
        () => {
          const seeds = Array.from({ length: SEEDS }, (_, seed) => seed)
          const against = seeds.filter((seed) => !holds(question, { ...scenario, seed }))
          expect(against.length, `not with the seeds ${against}`).toBeLessThanOrEqual(
            Math.ceil((SEEDS * (100 - minPercent)) / 100),
          )
        },
      )

      test(`shows a run in which the claim of question ${at + 1} holds`, () => {
        expect(holds(question, scenario)).toBe(true)
      })

      const { form, claim } = question
      // That question says who sends first, which another seed changes.
      const isAboutThisRun = name === 'averaging' && at === 0
      if (form.kind === 'choice' && minPercent > 0 && !isAboutThisRun)
        slowTest(`has only one choice for question ${at + 1} that its claim allows`, () => {
          const played = { scenario, trace: traceOf(scenario, play(scenario, question.lastRound)) }
          const tick = question.end(played) ?? 0
          const figures = question.figures(played, tick)
          const choices = Array.from({ length: form.choices }, (_, choice) => choice)
          expect(choices.filter((choice) => claim.holds([choice], figures))).toEqual(
            question.answer(played, tick),
          )
        })
    }
  })
}
