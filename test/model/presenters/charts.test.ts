import { range, sum } from 'd3'
import { expect, test } from 'vitest'
import { lesson as replicas } from '../../../src/features/course/lessons/anti-entropy/lesson.ts'
import { lesson as sampling } from '../../../src/features/course/lessons/peer-sampling/lesson.ts'
import { lesson as averaging } from '../../../src/features/course/lessons/push-sum/lesson.ts'
import { en } from '../../../src/locales/en.ts'
import { presenterFor } from '../../../src/model/presenters/registry.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

/** Returns the columns of the chart that a question ends on. */
async function columnsOf({ scenario, lastRound, evidence }) {
  const run = openLocalRun(scenarioOf(scenario))
  const { ticksPerRound } = run.trace
  await drawAt(run, lastRound * ticksPerRound)
  const sample = (read) =>
    range(1, lastRound + 1).map((round) => ({
      round,
      value: read(frameAt(run.trace, round * ticksPerRound)),
    }))
  const charts = presenterFor(run.protocol).charts({ run, frame: run.frame, t: en }, sample)
  return charts.find(({ name }) => name === evidence().chart).columns
}

test('a deleted key’s chart has the tombstone, the time without an entry, and the value’s return', async () => {
  const columns = await columnsOf(replicas.questions[2])
  const holders = (text) => {
    const { points } = columns.find(({ name }) => name.startsWith(text))
    return [18, 23, 31].map((round) => points.find(({ x }) => x === round)?.y ?? 0)
  }
  expect(['a: tombstone', 'a: no entry', 'a: 1'].map(holders)).toEqual([
    [5, 0, 0],
    [0, 5, 0],
    [1, 1, 6],
  ])
})

test('the weights add up to the number of nodes in every round', async () => {
  const [{ points }] = await columnsOf(averaging.questions[1])
  expect(points.map(({ y }) => y)).toEqual(Array(25).fill(6))
})

test('the age chart counts every survivor’s entries, and only the swapper keeps old ones', async () => {
  const question = sampling.questions[1]
  const healer = await columnsOf(question)
  const swapper = await columnsOf({ ...question, ...question.evidence().comparedWith })
  const countFrom = (age, columns) => columns.map(({ points }) => sum(points.slice(age), ({ y }) => y))
  expect([countFrom(0, healer), countFrom(0, swapper)]).toEqual([
    [120, 8],
    [77, 51],
  ])
  expect(countFrom(9, healer)).toEqual([0, 0])
  const [live, dead] = countFrom(9, swapper)
  expect(dead).toBeGreaterThan(live)
})
