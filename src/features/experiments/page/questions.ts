/** The ready-made questions of the Experiments page. Each is a plan that is small enough to run in seconds. */

import type { Messages } from '../../../locales/index.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { type ExperimentTexts, experimentsIn } from '../messages/experiments.ts'
import { planText } from '../sweep/plan.ts'
import type { Row } from '../sweep/table.ts'

export interface Question {
  readonly name: keyof ExperimentTexts['questions']
  /** The plan's JSON. */
  readonly text: string
  /** The outcome that answers the question. */
  readonly outcome: string
}

function question(name: Question['name'], outcome: string, plan: object): Question {
  return { name, outcome, text: planText({ version: 1, trials: 20, seed: 1, ...plan }) }
}

// The settings of the playground's menu. They are spelled out because links and results are recognised by a plan's text.
const LATENCY = { latencyMinTicks: 4, latencyMaxTicks: 4 }
const SWIM = { protocol: 'swim', params: { roundMs: 250 } }

/** A plan has one timeout for all its sizes, which is the menu's for the largest. */
function timestamps(tFailMs: number): object {
  return { params: { exchange: 'push-pull', tFailMs, ...LATENCY } }
}

export const QUESTIONS: readonly Question[] = [
  question('spread', 'allKnow', {
    measure: 'spreading',
    scenario: timestamps(3500),
    across: { name: 'nodes', values: [8, 16, 32, 64, 128] },
    // Twice the nodes take less than a round more, which fewer trials would blur.
    trials: 60,
  }),
  question('fanout', 'allKnow', {
    measure: 'spreading',
    scenario: { nodes: 32, ...timestamps(2500) },
    across: { name: 'fanout', values: [1, 2, 3, 4, 6] },
  }),
  question('topology', 'allKnow', {
    measure: 'spreading',
    // The timeout for a line of 64, which an update crosses slowly.
    scenario: timestamps(51_000),
    across: { name: 'nodes', values: [9, 16, 36, 64] },
    lines: { name: 'topology', values: ['line', 'ring', 'subnets', 'grid', 'full', 'grid-random'] },
  }),
  question('detection', 'allDetected', {
    measure: 'noticing',
    scenario: SWIM,
    across: { name: 'nodes', values: [4, 8, 16, 32] },
  }),
  question('loss', 'falsePositives', {
    measure: 'calm',
    scenario: { nodes: 16, ...timestamps(2000) },
    across: { name: 'loss', values: [0, 10, 20, 30, 40] },
  }),
  question('cost', 'bytes', {
    measure: 'calm',
    clusters: { timestamps: timestamps(2500), swim: SWIM },
    across: { name: 'nodes', values: [4, 8, 16, 32] },
    lines: { name: 'cluster', values: ['timestamps', 'swim'] },
    trials: 5,
  }),
  question('rumour', 'residue', {
    measure: 'telling',
    // As in Demers's model, feedback arrives within the round. A sender that still waits for it tells one more peer.
    scenario: { protocol: 'rumour', nodes: 128, params: LATENCY },
    across: { name: 'k', values: [1, 2, 3, 4] },
    trials: 40,
  }),
  question('sampling', 'deadLinks', {
    measure: 'overlay',
    scenario: { protocol: 'peer-sampling', params: { ticksPerRound: 10, ...LATENCY } },
    across: { name: 'nodes', values: [24, 32, 48] },
    lines: { name: 'policy', values: ['blind', 'healer', 'swapper'] },
    trials: 6,
  }),
]

const LONG_TIMEOUTS = { tFailMs: 20_000, tCleanupMs: 40_000 }

/** The plans up to 1.10.0, which links and stored results hold. The same words describe and answer them. */
export const EARLIER_QUESTIONS: readonly Question[] = [
  question('spread', 'allKnow', {
    measure: 'spreading',
    scenario: { params: LONG_TIMEOUTS },
    across: { name: 'nodes', values: [8, 16, 32, 64, 128] },
  }),
  question('fanout', 'allKnow', {
    measure: 'spreading',
    scenario: { nodes: 32, params: LONG_TIMEOUTS },
    across: { name: 'fanout', values: [1, 2, 3, 4, 6] },
  }),
  question('topology', 'allKnow', {
    measure: 'spreading',
    scenario: { params: { tFailMs: 200_000 } },
    across: { name: 'nodes', values: [9, 16, 36, 64] },
    lines: { name: 'topology', values: ['line', 'ring', 'subnets', 'grid', 'full', 'grid-random'] },
  }),
  question('detection', 'allDetected', {
    measure: 'noticing',
    scenario: { protocol: 'swim' },
    across: { name: 'nodes', values: [4, 8, 16, 32] },
  }),
  question('loss', 'falsePositives', {
    measure: 'calm',
    scenario: { nodes: 16, params: { tFailMs: 4000 } },
    across: { name: 'loss', values: [0, 10, 20, 30, 40] },
  }),
  question('cost', 'bytes', {
    measure: 'calm',
    scenario: { params: { roundMs: 250 } },
    across: { name: 'nodes', values: [4, 8, 16, 32] },
    lines: { name: 'protocol', values: ['timestamps', 'swim'] },
    trials: 5,
  }),
  question('rumour', 'residue', {
    measure: 'telling',
    scenario: { protocol: 'rumour', nodes: 128, params: { latencyMinTicks: 1, latencyMaxTicks: 2 } },
    across: { name: 'k', values: [1, 2, 3, 4] },
    trials: 40,
  }),
  question('sampling', 'deadLinks', {
    measure: 'overlay',
    scenario: { protocol: 'peer-sampling' },
    across: { name: 'nodes', values: [24, 32, 48] },
    lines: { name: 'policy', values: ['blind', 'healer', 'swapper'] },
    trials: 6,
  }),
]

/** Plans that links from 1.2.0 hold. Today's answers do not describe them, so they open as custom experiments. */
export const FORMER_QUESTIONS: readonly Question[] = [
  question('cost', 'bytes', {
    measure: 'calm',
    across: { name: 'nodes', values: [4, 8, 16, 32] },
    lines: { name: 'protocol', values: ['timestamps', 'swim'] },
    trials: 5,
  }),
  question('rumour', 'residue', {
    measure: 'telling',
    scenario: { protocol: 'rumour', nodes: 128 },
    across: { name: 'k', values: [1, 2, 3, 4] },
    trials: 40,
  }),
]

/** Returns the ready-made question that has this plan, whichever edition the plan names. */
export function findReadyMadeQuestion(
  text: string,
  questions: readonly Question[] = [...QUESTIONS, ...EARLIER_QUESTIONS],
): Question | undefined {
  const current = planText({ ...JSON.parse(text), rules: RULES_EDITION })
  return questions.find((one) => one.text === current)
}

/** States a question's answer, from the rows of its outcome. */
export function readyMadeAnswer({ name }: Question, rows: readonly Row[], t: Messages): string {
  const lines = [...new Set(rows.map(({ line }) => line))].map((line) => {
    // The same values as the chart: the median of a time and the mean of anything else.
    const points = rows
      .filter((row) => row.line === line)
      .map(({ across, unit, mean, p50 }) => ({ x: Number(across), y: (unit === 'ms' ? p50 : mean) ?? 0 }))
    const [first = { x: 0, y: 0 }] = points
    return { first, last: points.at(-1) ?? first }
  })
  const [line] = lines
  return line ? experimentsIn(t).questions[name].answer(line, (index) => lines[index] ?? line) : ''
}
