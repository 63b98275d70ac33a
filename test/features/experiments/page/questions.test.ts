import { expect, test } from 'vitest'
import { initialScenarioOf } from '../../../../src/app/playground/controls/changes.ts'
import {
  planDraftOf,
  planOfDraft,
  withProtocol,
} from '../../../../src/features/experiments/page/plan-draft.ts'
import {
  EARLIER_QUESTIONS,
  findReadyMadeQuestion,
  QUESTIONS,
  type Question,
  readyMadeAnswer,
} from '../../../../src/features/experiments/page/questions.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { withSettings } from '../../../../src/session/commands/new-cluster.ts'
import { WORKER_REGISTRY as registry } from '../../../../src/sim/engine/browser-registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { planOf, sweep } from '../../../support/sweep.ts'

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
  detection: (means) => steps(means).every((step) => step > 0),
  loss: (means) => steps(means).every((step) => step > 0) && Math.max(...means) > 10 * Math.min(...means),
  cost: (means) =>
    steps(means.slice(0, 4)).every((step) => step > 0) &&
    steps(means.slice(4)).every((step) => Math.abs(step) < 4) &&
    Math.abs(means[4] - 120) < 4,
  // Table 1 of Demers et al. has a residue of 18 % for k = 1.
  rumour: (means) => steps(means).every((step) => step < 0) && Math.abs(means[0] - 18) < 3,
  // Three sizes each for blind, healer and swapper.
  sampling: (means) => means.every((mean, cell) => (Math.floor(cell / 3) === 1 ? mean < 10 : mean > 30)),
}

function steps(values: number[]): number[] {
  return values.slice(1).map((value, at) => value - (values[at] ?? 0))
}

slowTest.each([...QUESTIONS, ...EARLIER_QUESTIONS])(
  'the runs support the answer to the question about $name',
  (question) => {
    const edition = EARLIER_QUESTIONS.includes(question) && { rules: 7 }
    const { plan, found } = sweep({ ...JSON.parse(question.text), ...edition })
    const rows = sweepRows(plan, found, [question.outcome])
    expect(rows.filter(({ happened, trials }) => happened < trials)).toEqual([])
    const means = rows.map(({ mean }) => mean ?? Number.NaN)
    expect(CLAIMS[question.name](means), means.join(' ')).toBe(true)
    for (const t of [en, zh]) {
      const answer = readyMadeAnswer(question, rows, t)
      expect(answer).toContain(String(plan.across.values.at(-1)))
      expect(answer).not.toMatch(/NaN|undefined/)
    }
  },
  60_000,
)

/** Returns a question's means at some values, with some of its parameters changed. */
function meansWith(name: Question['name'], values: number[], params: object = {}): number[] {
  const { text, outcome } = QUESTIONS.find((one) => one.name === name)
  const raw = JSON.parse(text)
  const scenario = { ...raw.scenario, params: { ...raw.scenario.params, ...params } }
  const { plan, found } = sweep({ ...raw, scenario, across: { ...raw.across, values } })
  return sweepRows(plan, found, [outcome]).map(({ mean }) => mean)
}

slowTest('without suspicion, most of the growth in detection time goes', () => {
  const [growth] = steps(meansWith('detection', [4, 32]))
  expect(steps(meansWith('detection', [4, 32], { suspicion: false }))[0]).toBeLessThan(growth / 2)
})

slowTest('a rumour misses fewer nodes than in the paper only if feedback arrives after the round', () => {
  const residueAt = (ticks: number) =>
    meansWith('rumour', [1], { latencyMinTicks: ticks, latencyMaxTicks: ticks })[0]
  expect(residueAt(4)).toBeGreaterThan(15)
  expect(residueAt(6)).toBeLessThan(8)
})

test.each(QUESTIONS)('all cells of the question about $name have rounds of one length', ({ text }) => {
  expect(new Set(planOf(JSON.parse(text)).cells.map(({ scenario }) => scenario.params.roundMs)).size).toBe(1)
})

function paramsInMenu(protocol: string, nodes: number) {
  const initial = initialScenarioOf(protocol, registry)
  return withSettings({ ...initial, nodes }, initial, registry).params
}

/** What a question must set, besides its axes. */
const NEEDED = { topology: ['tFailMs', 'tCleanupMs'] }

test.each(QUESTIONS)(
  'the question about $name has the menu’s settings for its largest cluster',
  ({ name, text }) => {
    const { cells, across, lines } = planOf(JSON.parse(text))
    const nodes = Math.max(...cells.map(({ scenario }) => scenario.nodes))
    for (const { protocol, params } of cells.map(({ scenario }) => scenario)) {
      const menu = paramsInMenu(protocol, nodes)
      const own = Object.keys(params).filter((one) => params[one] !== menu[one])
      expect(own.filter((one) => one !== across.name && one !== lines?.name)).toEqual(NEEDED[name] ?? [])
    }
  },
)

test.each(EARLIER_QUESTIONS)('a link from 1.10.0 still opens the question about $name', ({ name, text }) => {
  expect(findReadyMadeQuestion(JSON.stringify({ ...JSON.parse(text), rules: 7 }))?.name).toBe(name)
})

const cellsWith = ({ text }: Question, protocol: string) =>
  planOf(planOfDraft(withProtocol(planDraftOf(text), null, protocol, registry))).cells

test.each([...QUESTIONS, ...EARLIER_QUESTIONS].filter(({ name }) => name === 'detection'))(
  'with another protocol, the experiment on detection has the playground’s round and timeout',
  (question) => {
    for (const protocol of ['timestamps', 'heartbeats', 'phi', 'redis', 'all-to-all', 'ring', 'central'])
      for (const { scenario } of cellsWith(question, protocol))
        expect(scenario.params).toEqual(paramsInMenu(protocol, 32))
  },
)

test('another protocol gets a timeout for the slowest topology', () => {
  const topology = QUESTIONS.find(({ name }) => name === 'topology')
  expect(cellsWith(topology, 'heartbeats')[0].scenario.params.tFailMs).toBe(86_000)
})
