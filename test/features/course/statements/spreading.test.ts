import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { informedByRound } from '../../../../src/features/course/trace-queries.ts'
import { infectionIntervalsOf } from '../../../../src/sim/trace/queries/infection.ts'
import { sum } from '../causes-support.ts'
import { lessons, playQuestion, statements } from './support.ts'

const curveOf = (run) => informedByRound(run, run.question.viewState.followed, run.end)
const allKnowAfter = (rounds, nodes) => (run) => expect(curveOf(run).indexOf(nodes)).toBe(rounds)
const halfToAll = (rounds) => (run) =>
  expect(curveOf(run).filter((known) => known >= 32)).toHaveLength(rounds + 1)

function justOverHalf(run) {
  const curve = curveOf(run)
  expect(curve.findIndex((known) => known >= 32)).toBe(run.asked / 10)
  expect(curve[run.asked / 10]).toBe(34)
}

/** The calls of the last round, and how many of them went to a node that knew. */
function lastRoundOf(run) {
  const [before, after] = curveOf(run).slice(-2)
  const calls = run.sent(run.end / 10 - 1).length
  return { calls, wasted: calls - (after - before) }
}

function mostlyWasted(run) {
  const { calls, wasted } = lastRoundOf(run)
  expect(wasted / calls).toBeGreaterThan(0.5)
}

/** Of the nodes that lack the rumour at the start of a round, the share that still do at its end, from a round on. */
function missedShare(run, fromRound) {
  const lacking = curveOf(run)
    .slice(fromRound)
    .map((known) => 64 - known)
  return sum(lacking.slice(1)) / sum(lacking)
}

statements('rumour', 1, {
  'n0 has new information': (run) => expect([curveOf(run)[0], run.stamp(0, 0, run.asked)]).toEqual([1, 1]),
  'All 8 nodes knew it after 5 rounds.': allKnowAfter(5, 8),
  'roughly doubles each round: 1, 2, 4.': (run) => expect(curveOf(run).slice(0, 3)).toEqual([1, 2, 4]),
  'most messages go to nodes that already know': mostlyWasted,
})

statements('rumour', 2, {
  'All 64 nodes knew it after 11 rounds.': allKnowAfter(11, 64),
  'only about twice as many rounds': (run) =>
    expect(run.end / playQuestion('rumour', 1).end).toBeCloseTo(2, 0),
  'The last few take longer': (run) => expect(curveOf(run).filter((known) => known >= 56)).toHaveLength(3),
})

statements('asking', 1, {
  'Just over half of the nodes, 34, already know': justOverHalf,
  'Push took 5 rounds to get from half of the nodes to all of them.': halfToAll(5),
  'On average, a round of push misses about half of them': (run) =>
    expect(missedShare(run, 6)).toBeCloseTo(0.5, 1),
  'Even near the end, a round misses over a third': (run) =>
    expect(missedShare(run, 8)).toBeGreaterThan(1 / 3),
  '60 of 62 messages': (run) => expect(lastRoundOf(run)).toEqual({ calls: 62, wasted: 60 }),
})

statements('asking', 2, {
  'Again, 34 nodes already know': justOverHalf,
  'Both brackets begin at 34 nodes': (run) => {
    expect(run.evidence.comparedWith.scenario).toEqual(lessons.asking[0].questions[0].scenario)
    for (const one of [run, playQuestion('asking', 1)]) justOverHalf(one)
  },
  'their share is squared each round: 1/2, 1/4, 1/16': (run) => {
    const lacking = curveOf(run).map((known) => 64 - known)
    expect(lacking.slice(6, 9).map((nodes) => Math.round(64 / nodes))).toEqual([2, 4, 16])
  },
  'Pull took 3 rounds to get from half of the nodes to all of them.': halfToAll(3),
  'At the start, pull is no faster than push': (run) => {
    expect(curveOf(run).slice(0, 5)).toEqual([1, 2, 4, 6, 14])
    expect(curveOf(playQuestion('asking', 1)).slice(0, 5)).toEqual([1, 2, 4, 7, 12])
  },
  'almost every request succeeds': (run) => {
    const [before, after] = curveOf(run).slice(-2)
    expect((after - before) / (64 - before)).toBeGreaterThan(0.85)
  },
})

statements('topology', 1, {
  'All 16 nodes knew it after 28 rounds.': allKnowAfter(28, 16),
  'each hop takes two rounds on average': (run) => {
    const curve = curveOf(run)
    const hops = [...new Set(curve)].map((known) => curve.filter((one) => one === known).length)
    expect(hops.filter((rounds) => rounds === 2).length).toBeGreaterThan(15 / 2)
  },
})

statements('topology', 2, {
  'All 64 nodes knew it after 28 rounds.': allKnowAfter(28, 64),
  'in about the same time': (run) => expect(run.end).toBe(playQuestion('topology', 1).end),
  'the path of 14 hops to n63': ({ trace, end }) => {
    const senders = new Map(
      infectionIntervalsOf(trace, 0, 1, end).map(({ infection }) => [infection.node, infection.from]),
    )
    const hopsTo = (node) => (node === 0 ? 0 : 1 + hopsTo(senders.get(node)))
    expect(hopsTo(63)).toBe(14)
  },
})

test('every question of the course has its statements in this folder', () => {
  const folder = new URL('.', import.meta.url)
  const source = readdirSync(folder)
    .map((file) => readFileSync(new URL(file, folder), 'utf8'))
    .join()
  for (const [name, [{ questions }]] of Object.entries(lessons))
    for (const at of questions.keys())
      expect(source.includes(`statements('${name}', ${at + 1}, {`), name).toBe(true)
})
