import { expect } from 'vitest'
import { answerOf, QUESTIONS, type Question } from '../../../src/app/experiments/questions.ts'
import { blocksOf } from '../../../src/experiments/sweep/block.ts'
import { readPlan } from '../../../src/experiments/sweep/plan.ts'
import { sweepRows } from '../../../src/experiments/sweep/table.ts'
import { runSweepBlock } from '../../../src/experiments/sweep/task.ts'
import { enLazy } from '../../../src/locales/en-lazy.ts'
import { zhLazy } from '../../../src/locales/zh-lazy.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { measured } from '../../support/cases.ts'

/** What each answer says in words, as a condition on the means of its cells. */
const CLAIMS: Readonly<Record<Question['name'], (means: number[]) => boolean>> = {
  spread: (means) => steps(means).every((step) => step > 0.5 && step < 3),
  fanout: (means) => steps(means).every((step) => step < 0) && Math.min(...steps(means)) === steps(means)[0],
  // Six lines of four sizes. From 16 to 64 nodes, n grows by 4, √n by 2 and log n by 1.5.
  topology(means) {
    const growth = (line: number): number => (means[4 * line + 3] ?? 0) / (means[4 * line + 1] ?? 0)
    const largest = means.filter((_, cell) => cell % 4 === 3)
    return (
      [0, 1].every((line) => growth(line) > 3.5) &&
      // Two subnets take n/2 rounds for the link, plus a logarithm for each side.
      growth(2) > 2.2 &&
      Math.abs(growth(3) - 2) < 0.3 &&
      growth(4) < 1.7 &&
      steps([3, 5, 4].map((line) => largest[line] ?? 0)).every((step) => step < 0)
    )
  },
  detection: (means) => Math.max(...means) / Math.min(...means) < 1.4,
  loss: (means) => steps(means).every((step) => step > 0) && Math.max(...means) > 10 * Math.min(...means),
  cost: (means) =>
    steps(means.slice(0, 4)).every((step) => step > 0) &&
    steps(means.slice(4)).every((step) => Math.abs(step) < 1),
  rumour: (means) => steps(means).every((step) => step < 0),
  // Three sizes each for blind, healer and swapper.
  sampling: (means) => means.every((mean, cell) => (Math.floor(cell / 3) === 1 ? mean < 10 : mean > 30)),
}

function steps(values: number[]): number[] {
  return values.slice(1).map((value, at) => value - (values[at] ?? 0))
}

measured.each(QUESTIONS)(
  'the runs support the answer to the question about $name',
  (question) => {
    const plan = readPlan(JSON.parse(question.text), LOCAL_REGISTRY)
    if (!plan.ok) throw new Error(plan.error.code)
    const found = blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block))
    const rows = sweepRows(plan.value, found, [question.outcome])
    expect(rows.filter(({ happened, trials }) => happened < trials)).toEqual([])
    const means = rows.map(({ mean }) => mean ?? Number.NaN)
    expect(CLAIMS[question.name](means), means.join(' ')).toBe(true)
    for (const t of [enLazy, zhLazy]) {
      const answer = answerOf(question, rows, t)
      expect(answer).toContain(String(plan.value.across.values.at(-1)))
      expect(answer).not.toMatch(/NaN|undefined/)
    }
  },
  60_000,
)
