/** With its own seed, a question's picture agrees with the text beside it. */
import { expect, test } from 'vitest'
import { lesson as suspicion } from '../../src/lessons/swim-suspicion/lesson.ts'
import { lesson as topology } from '../../src/lessons/topologies/lesson.ts'
import { countSuspecting, informedByRound } from '../../src/lessons/trace-queries.ts'
import { lesson as zombies } from '../../src/lessons/zombies/lesson.ts'
import { run } from './causes-support.ts'

function playFirst({ questions: [question] }) {
  const played = run(question, question.lastRound)
  return { question, played, tick: question.end(played) }
}

test('the headline counts as many zombies as the last frame', () => {
  const { question, played, tick } = playFirst(zombies)
  expect(question.figures(played, tick).believers.value).toBe(5 - countSuspecting(played, 5, tick))
})

test('most hops along the line take two rounds', () => {
  const { question, played, tick } = playFirst(topology)
  const counts = informedByRound(played, question.viewState.followed, tick)
  const hops = [...new Set(counts)].map((count) => counts.filter((one) => one === count).length)
  expect(hops.filter((rounds) => rounds === 2).length).toBeGreaterThan(15 / 2)
})

test('the first four events of a suspicion take up two fifths of its story', () => {
  const { question, played, tick } = playFirst(suspicion)
  const [first, , , fourth] = question.pauses(played)
  expect((fourth.tick - first.tick) / (tick - first.tick)).toBeGreaterThan(0.4)
})
