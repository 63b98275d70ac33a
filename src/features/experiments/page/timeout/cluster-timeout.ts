/** Finds the timeout for the playground's cluster, by measuring the playground's two figures along its slider. */
import { range } from 'd3'
import { withSetting } from '../../../../app/playground/controls/changes.ts'
import { withoutActions } from '../../../../session/commands/edit-actions.ts'
import { isOriginalSystem } from '../../../../session/original-system.ts'
import { writeFragment } from '../../../../session/share/link.ts'
import { steadyLoss, withLoss } from '../../../../sim/core/actions/steady-loss.ts'
import { TIMEOUTS } from '../../../../sim/core/parameters/main-parameter.ts'
import { detectsFailures } from '../../../../sim/core/protocol.ts'
import { type Registry, withAction } from '../../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../../sim/core/user-code/custom-protocol.ts'
import { type BlockResult, prepareTrial } from '../../sweep/block.ts'
import { SETTLED_ROUNDS } from '../../sweep/measure.ts'
import type { SweepPlan } from '../../sweep/plan.ts'
import { judgeCells } from '../../sweep/sign-test.ts'
import { type Row, sweepRows } from '../../sweep/table.ts'
import type { PageCluster } from '../plan-draft.ts'

const MAX_VALUES = 10
const TRIALS = 20

export function timeoutSliderOf({ scenario, registry }: PageCluster) {
  const protocol = scenarioDeclaration(scenario, registry)
  return detectsFailures(protocol) ? protocol.mainParameter?.(scenario.params, scenario.nodes) : undefined
}

/** Returns the plan, not validated; null if the protocol has no timeout. */
export function clusterTimeoutPlan({ scenario, registry }: PageCluster): object | null {
  const slider = timeoutSliderOf({ scenario, registry })
  if (!slider || !TIMEOUTS.includes(slider.name)) return null
  const { name, minimum, maximum, step } = slider
  const stride = step * Math.ceil((maximum - minimum) / step / MAX_VALUES)
  const values = range(maximum, minimum - 1, -stride).reverse()
  // The other settings must be valid with the longest timeout.
  const { seed, ...longest } = withSetting(withoutActions(scenario, registry), name, maximum, registry)
  const base = { ...longest, actions: withLoss([], steadyLoss(scenario)) }
  return { version: 1, measure: 'weighing', scenario: base, across: { name, values }, trials: TRIALS, seed }
}

/** Whether a plan varies one cluster's timeout, rather than the settings of a real system. */
export function isClusterTimeoutPlan({ measure, across, lines }: SweepPlan): boolean {
  return measure.name === 'weighing' && lines === null && TIMEOUTS.includes(across.name)
}

export interface TimeoutResult {
  readonly cell: number
  readonly value: number
  readonly detection: Row
  /** The mean per run. */
  readonly falsePositives: number
  /** The upper end of that mean's confidence interval. */
  readonly high: number
}

/**
 * Returns the results by rising timeout, and the best: the shortest timeout above all that had a false positive. A
 * shorter one that had none was only lucky. If even the longest had some, it is the shortest that does as well.
 */
export function weighTimeouts(plan: SweepPlan, found: readonly BlockResult[]) {
  const counts = sweepRows(plan, found, ['falsePositives'])
  const results = sweepRows(plan, found, ['allDetected'])
    .map(
      (detection, cell): TimeoutResult => ({
        cell,
        value: Number(detection.across),
        detection,
        falsePositives: counts[cell]?.mean ?? 0,
        high: counts[cell]?.high ?? 0,
      }),
    )
    .filter(({ detection }) => detection.trials > 0)
    .sort((a, b) => a.value - b.value)
  const lastUnsafe = results.findLastIndex(({ falsePositives }) => falsePositives > 0)
  return { results, best: results[lastUnsafe + 1] ?? startOfPlateau(plan, found, results) ?? results.at(-1) }
}

/** Timeouts that are closer than this factor may look alike even while false positives are still falling. */
const MIN_PLATEAU_RATIO = 1.5

/** Returns the timeout from which false positives no longer fall, if there is one. */
function startOfPlateau(
  plan: SweepPlan,
  found: readonly BlockResult[],
  results: readonly TimeoutResult[],
): TimeoutResult | undefined {
  const longest = results.at(-1)
  if (!longest) return undefined
  const lastWorse = results.findLastIndex(({ cell }) =>
    ['higher', 'too-few-runs'].includes(
      judgeCells({ plan, found }, 'falsePositives', longest.cell, cell).kind,
    ),
  )
  return results
    .slice(lastWorse + 1)
    .find(
      ({ value, falsePositives }) =>
        falsePositives <= longest.high && value * MIN_PLATEAU_RATIO <= longest.value,
    )
}

/** Returns the link to a run with a timeout, in which a node was killed long enough ago for both figures to show. */
export function tryFragment(plan: SweepPlan, { cell, detection }: TimeoutResult, registry: Registry): string {
  const trial = prepareTrial(plan, cell, 0).scenario
  const { roundMs, ticksPerRound } = trial.params
  const node = trial.nodes - 1
  // The plan holds T_cleanup at the longest timeout, where the original system has a single one.
  const isOriginal = plan.cells.some(({ scenario }) => isOriginalSystem(scenario))
  const params = isOriginal ? { ...trial.params, tCleanupMs: Number(trial.params.tFailMs) } : trial.params
  const healthy = { ...trial, params, actions: trial.actions.filter(({ kind }) => kind !== 'kill') }
  const scenario = withAction(healthy, { at: SETTLED_ROUNDS * ticksPerRound, kind: 'kill', node })
  const round = SETTLED_ROUNDS + Math.ceil((1.5 * (detection.p95 ?? 0)) / roundMs)
  return writeFragment(
    { scenario, tick: round * ticksPerRound, viewState: { focus: node }, digest: null },
    registry,
  )
}
