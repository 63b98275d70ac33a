/** What the peer sampling lesson says beyond the claims of its questions. */
import { expect, test } from 'vitest'
import { lesson } from '../../../src/features/course/lessons/peer-sampling/lesson.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { measureOverlay } from '../../../src/sim/trace/queries/overlay.ts'
import { share, TIMEOUT_MS } from '../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

function run({ scenario: raw }, rounds: number) {
  const scenario = scenarioOf(raw)
  const trace = traceOf(scenario, play(scenario, rounds))
  const overlayIn = (round: number) => measureOverlay(frameAt(trace, round * scenario.params.ticksPerRound))
  return { played: { scenario, trace }, overlayIn }
}

test('the swapper’s share of dead links in the first run is about the 40% that the second question quotes', () => {
  const [question] = lesson.questions
  const { played } = run(question, question.lastRound)
  expect(Math.abs(question.figures(played, question.end(played)).dead.value - 40)).toBeLessThanOrEqual(3)
})

test(
  'in the third question’s run, the swapper’s in-degrees have the standard deviation of about 2 that it quotes',
  () => {
    const question = lesson.questions[2]
    const params = { ...question.scenario.params, policy: 'swapper' }
    for (let seed = 1; seed <= share(20); seed++) {
      const { played } = run({ scenario: { ...question.scenario, params, seed } }, question.lastRound)
      const { deviation } = question.figures(played, question.end(played))
      expect(deviation.value).toBeGreaterThanOrEqual(1.6)
      expect(deviation.value).toBeLessThanOrEqual(2.4)
    }
  },
  TIMEOUT_MS,
)

test('the healer’s halves have forgotten each other ten rounds before the partition ends', () =>
  expect(run(lesson.questions[3], 22).overlayIn(22).parts).toEqual([16, 16]))

test(
  'the swapper’s halves merge again in the closing exercise',
  () => {
    for (let seed = 1; seed <= share(20); seed++) {
      const scenario = { ...lesson.practice.scenario, seed }
      expect(run({ scenario }, 42).overlayIn(42).parts).toEqual([32])
    }
  },
  TIMEOUT_MS,
)
