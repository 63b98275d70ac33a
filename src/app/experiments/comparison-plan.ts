/** Turns a comparison of two runs into an experiment over many seeds. */
import { planText, readPlan } from '../../experiments/sweep/plan.ts'
import { withoutActions } from '../../session/commands/edit-actions.ts'
import { paramsForProtocol } from '../../session/rerun/other-protocol.ts'
import { peek } from '../../session/session.ts'
import { LOSS, steadyLoss, withLoss } from '../../sim/core/actions/steady-loss.ts'
import type { ParameterValue } from '../../sim/core/parameters/parameter.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import type { Page } from '../page.ts'
import { lossAtCursor, withSteadyLoss } from '../playground/controls/loss.ts'
import { formRoute, planRoute } from './links.ts'
import { applicableMeasures } from './plan-draft.ts'

const TRIALS = 100

/** Opens the experiment. If the comparison cannot be expressed as a plan, the user fills in the form. */
export function openComparisonExperiment({ run, route, forms }: Page, change: Variation | null): void {
  if (!run.simulation) return
  const { registry } = run
  const scenario = withSteadyLoss(run.store.get().scenario, lossAtCursor(peek(run)))
  const raw = comparisonPlan(scenario, change, registry)
  if (readPlan(raw, registry).ok) {
    // The form is filled in from the new plan.
    forms.set({ draft: null })
    route.navigate(planRoute(planText(raw)))
  } else route.navigate(formRoute('custom'))
}

/** Returns the plan, not validated, that measures a scenario with and without a change. */
export function comparisonPlan(scenario: Scenario, change: Variation | null, registry: Registry): object {
  const { seed, nodes, ...rest } = withoutDefaults(withoutActions(scenario, registry), registry) as Scenario
  const first = { ...rest, actions: withLoss([], steadyLoss(scenario)) }
  const plan = {
    version: 1,
    measure: applicableMeasures({ scenario, registry })[0]?.name,
    across: { name: 'nodes', values: change?.name === 'nodes' ? [nodes, change.value] : [nodes] },
    trials: TRIALS,
    seed,
  }
  if (change?.name === 'protocol') {
    // A protocol axis would give the other protocol its default timeouts, and not those of the comparison.
    const protocol = String(change.value)
    const second = { ...first, protocol, params: paramsForProtocol(scenario, protocol, registry) }
    const clusters = { [scenario.protocol]: first, [protocol]: second }
    return { ...plan, clusters, lines: { name: 'cluster', values: [scenario.protocol, protocol] } }
  }
  const now = change && valueNow(change.name, scenario)
  const lines = change && now !== null && { name: change.name, values: [now, change.value] }
  return { ...plan, scenario: first, ...(lines && { lines }) }
}

/** Returns the scenario's value of a compared setting; null if it is not a single value. */
function valueNow(name: string, scenario: Scenario): ParameterValue | null {
  if (name === LOSS.name) return steadyLoss(scenario)
  return scenario.params[name] ?? null
}
