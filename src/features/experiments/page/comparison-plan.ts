/** Turns a comparison of two runs into an experiment that asks the same question of many. */

import { PROTOCOL, settingsOf } from '../../../model/race/describe-change.ts'
import type { Pairing } from '../../../model/race/pairing.ts'
import type { Subject } from '../../../model/race/progress.ts'
import { withoutActions } from '../../../session/commands/edit-actions.ts'
import { spreadsRumour } from '../../../session/topic/followed.ts'
import { LOSS, steadyLoss, withLoss } from '../../../sim/core/actions/steady-loss.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { recordKey } from '../../../sim/core/same-scenario.ts'
import { type Action, type Registry, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { readPlan, unsuitedWarnings } from '../sweep/plan.ts'

const TRIALS = 100

export interface ComparisonExperiment {
  /** Valid, and in the form in which it is written. */
  readonly plan: object
  /** The outcome that is the comparison's first figure. */
  readonly outcome: string
}

/**
 * Returns the experiment with both runs' settings, and without their faults. Null if the runs differ in a fault, or
 * no measure has the comparison's figure. `loss` is that of the main run's slider, in percent.
 */
export function comparisonPlan(
  { question, scenarios }: Pick<Pairing, 'question' | 'scenarios'>,
  goal: Subject['goal'] | null,
  loss: number,
  registry: Registry,
): ComparisonExperiment | null {
  const figure = figureFor(goal, scenarios, registry)
  if (figure === null || question.hasOwnFaults) return null
  // A loss that the slider began later lasts for the whole of a trial, unless the loss is what is compared.
  const comparesLoss = steadyLoss(scenarios[0]) !== steadyLoss(scenarios[1])
  if (comparesLoss && loss !== steadyLoss(scenarios[0])) return null
  const [here, there] = scenarios.map((one) => ({
    ...withoutActions(one, registry),
    seed: scenarios[0].seed,
    actions: withLoss([], comparesLoss ? steadyLoss(one) : loss) as readonly Action[],
  })) as [Scenario, Scenario]

  const clusterOf = (scenario: Scenario): object => {
    const { seed, nodes, ...rest } = withoutDefaults(scenario, registry) as Scenario
    return here.nodes === there.nodes ? rest : { ...rest, nodes }
  }
  const common = { version: 1, measure: figure.measure, trials: TRIALS, seed: here.seed }
  const sizes = { name: 'nodes', values: [...new Set([here.nodes, there.nodes])] }
  const single = { ...common, scenario: clusterOf({ ...here, nodes: there.nodes }), across: sizes }
  const setting = comparesLoss ? LOSS.name : question.change?.name
  const [first, second] = here.protocol === there.protocol ? ['A', 'B'] : [here.protocol, there.protocol]
  const clusters = { [first]: clusterOf(here), [second]: clusterOf(there) }
  const clusterAxis = { name: 'cluster', values: [first, second] }
  // The simplest plan comes first. A protocol axis would not keep what the user has set for the other protocol.
  const candidates = [
    // An axis with a single seed says that the question is about chance.
    setting === 'seed' && {
      ...single,
      scenario: { ...single.scenario, nodes: here.nodes },
      across: { name: 'seed', values: [here.seed] },
    },
    single,
    setting &&
      setting !== PROTOCOL && {
        ...single,
        lines: { name: setting, values: [here, there].map((one) => settingsOf(one)[setting]) },
      },
    { ...common, clusters, across: sizes, lines: clusterAxis },
    { ...common, clusters, across: clusterAxis },
  ]
  const wanted = [...new Set([here, there].map(settingsKey))].join()
  const plan = candidates.find((candidate) => {
    const read = readPlan(candidate, registry)
    if (!read.ok || unsuitedWarnings(read.value, registry).length > 0) return false
    return read.value.cells.map(({ scenario }) => settingsKey(scenario)).join() === wanted
  })
  return plan ? { plan, outcome: figure.outcome } : null
}

/** The measure and the outcome that count what the runs race for. */
function figureFor(
  goal: Subject['goal'] | null,
  scenarios: readonly Scenario[],
  registry: Registry,
): { readonly measure: string; readonly outcome: string } | null {
  const protocols = scenarios.map((one) => scenarioDeclaration(one, registry))
  if (goal === 'detect') return { measure: 'weighing', outcome: 'allDetected' }
  if (goal === 'spread')
    return protocols.some(spreadsRumour)
      ? { measure: 'telling', outcome: 'lastHeard' }
      : { measure: 'spreading', outcome: 'allKnow' }
  return goal === null && protocols.every(detectsFailures)
    ? { measure: 'calm', outcome: 'falsePositives' }
    : null
}

/** Each trial has a seed of its own. */
function settingsKey(scenario: Scenario): string {
  return recordKey({ ...settingsOf(scenario), seed: 0, code: JSON.stringify(scenario.code) })
}
