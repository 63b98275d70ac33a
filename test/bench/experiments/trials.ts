/** Measures trials per second against a special-purpose baseline loop. */

import { prepareTrial } from '../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../src/features/experiments/sweep/plan.ts'
import { spreading } from '../../../src/features/experiments/sweep/run-trial.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { median } from '../statistics.ts'
import { formatTable, verdict } from '../table.ts'
import { spreadBarely } from './baseline.ts'

const TRIALS = 100
/** The maximum ratio of a trial's time to the baseline loop's. */
const BAR = 3

const PLAN = {
  measure: 'spreading',
  trials: TRIALS,
  scenario: { nodes: 50, params: { tFailMs: 1_000_000_000 } },
  across: { name: 'nodes', values: [50] },
}

export interface LabFigures {
  /** Per second on one core. */
  readonly trials: number
  readonly bareTrials: number
  readonly ratio: number
  readonly passes: boolean
}

/** Measures both alternately, prints the ratio and returns it. @throws if their results differ. */
export function benchLab(repeats: number): LabFigures {
  const plan = readPlan(PLAN, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const trials = Array.from({ length: TRIALS }, (_, number) => prepareTrial(plan.value, 0, number))
  const ours: number[] = []
  const bare: number[] = []
  // The first two iterations only warm up the JIT.
  for (let repeat = -2; repeat < repeats; repeat++) {
    const [found, oursMs] = timed(() => trials.map((trial) => spreading(trial).allKnow))
    const [wanted, bareMs] = timed(() => trials.map(spreadBarely))
    if (String(found) !== String(wanted)) throw new Error('the baseline loop gives a different result')
    if (repeat < 0) continue
    ours.push(oursMs)
    bare.push(bareMs)
  }
  const perSecond = (times: readonly number[]): number => (1000 * TRIALS) / median(times)
  const ratio = median(ours) / median(bare)
  const figures = { trials: perSecond(ours), bareTrials: perSecond(bare), ratio, passes: ratio <= BAR }
  console.log(`\nTrials per second, spread of a timestamp among 50 nodes, medians of ${repeats}\n`)
  console.log(
    formatTable([
      ['the engine', 'baseline loop', 'ratio', `bar ${BAR}`],
      [figures.trials.toFixed(0), figures.bareTrials.toFixed(0), ratio.toFixed(2), verdict(figures.passes)],
    ]),
  )
  return figures
}

/** Returns a function's result and the CPU time that it took. */
function timed<Answer>(work: () => Answer): readonly [Answer, number] {
  const before = process.cpuUsage()
  const answer = work()
  const { user, system } = process.cpuUsage(before)
  return [answer, (user + system) / 1000]
}
