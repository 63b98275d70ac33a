/** Turns a comparison of two runs into an experiment: the same two clusters, with many seeds each. */
import type { ParameterValue } from '../../core/parameter.ts'
import { detectsFailures } from '../../core/protocol.ts'
import { type Scenario, withoutDefaults } from '../../core/scenario.ts'
import { LOSS, steadyLoss, withLoss } from '../../core/steady-loss.ts'
import { readPlan } from '../../lab/sweep/plan.ts'
import { withoutActions } from '../../run/edit.ts'
import type { Run } from '../../run/run.ts'
import type { ExperimentRequest } from '../../views/measure-wish.ts'
import { measurement } from './measurement.ts'

const TRIALS = 100

/** Starts the experiment. If the comparison cannot be expressed as a plan, the user fills in the form. */
export function startComparisonExperiment(run: Run, { change }: ExperimentRequest): void {
  const { registry, protocol } = run
  const { scenario } = run.store.get()
  const { seed, nodes, ...rest } = withoutDefaults(withoutActions(scenario, registry), registry) as Scenario
  const now = change && valueNow(change.name, scenario)
  const isSize = change?.name === 'nodes'
  const lines =
    change && now !== null && !isSize ? { lines: { name: change.name, values: [now, change.value] } } : {}
  const raw = {
    version: 1,
    measure: detectsFailures(protocol) ? 'noticing' : 'calm',
    scenario: { ...rest, actions: withLoss([], steadyLoss(scenario)) },
    across: { name: 'nodes', values: isSize ? [nodes, change.value] : [nodes] },
    ...lines,
    trials: TRIALS,
    seed,
  }
  const plan = readPlan(raw, registry)
  if (plan.ok) measurement.start(JSON.stringify(raw), plan.value)
}

/** Returns the scenario's value of a compared setting; null if it is not a single value. */
function valueNow(name: string, scenario: Scenario): ParameterValue | null {
  if (name === LOSS.name) return steadyLoss(scenario)
  if (name === 'protocol') return scenario.protocol
  return scenario.params[name] ?? null
}
