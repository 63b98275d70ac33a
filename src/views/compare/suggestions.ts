/** The one-click comparisons that apply to a scenario. */

import { presenterFor } from '../../model/presenters/registry.ts'
import { comparisonScenario, type Difference, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { TIMEOUTS } from '../../sim/core/parameters/main-parameter.ts'
import { type Parameter, type ParameterValue, valueIn } from '../../sim/core/parameters/parameter.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { changesFor } from './protocol-change.ts'

interface Suggestion {
  /** Selects the question that the comparison answers. */
  readonly kind:
    | 'fault'
    | 'faults'
    | 'exchange'
    | 'relay'
    | 'policy'
    | 'protocol'
    | 'timeout'
    | 'loss'
    | 'fanout'
    | 'seed'
  readonly difference: Difference
}

const LOSS_PERCENT = 20

/** Returns the protocol's parameters that have an effect in this scenario. */
export function activeParameters(scenario: Scenario, registry: Registry): readonly Parameter[] {
  return parametersOf(scenarioDeclaration(scenario, registry)).filter(
    ({ applies }) => applies?.(scenario.params) ?? true,
  )
}

/** Returns the suggestions that give a valid run, different from this one. */
export function suggestionsFor(scenario: Scenario, registry: Registry): readonly Suggestion[] {
  const { seed, params, actions } = scenario
  const parameters = activeParameters(scenario, registry)
  const find = (...names: string[]): Parameter | undefined =>
    parameters.find(({ name }) => names.includes(name))
  const [exchange, fanout, timeout] = [find('exchange'), find('fanout'), find(...TIMEOUTS)]
  const suggestions: Suggestion[] = []
  const change = (kind: Suggestion['kind'], name: string, value: ParameterValue | undefined): void => {
    if (value !== undefined)
      suggestions.push({
        kind,
        difference: { ...NO_DIFFERENCE, changes: changesFor({ name, value }, scenario, registry) },
      })
  }

  if (actions.length > 0)
    suggestions.push({ kind: 'fault', difference: { ...NO_DIFFERENCE, without: actions.slice(-1) } })
  if (actions.length > 1)
    suggestions.push({ kind: 'faults', difference: { ...NO_DIFFERENCE, without: actions } })
  if (find('policy')?.kind === 'choice')
    change('policy', 'policy', params.policy === 'healer' ? 'swapper' : 'healer')
  if (exchange?.kind === 'choice') {
    const other = params.exchange === 'push' ? exchange.choices.at(-1) : 'push'
    change('exchange', exchange.name, other)
  }
  if (find('spread')?.kind === 'choice')
    change('relay', 'spread', params.spread === 'relay' ? 'gossip' : 'relay')
  const declaration = scenarioDeclaration(scenario, registry)
  if (detectsFailures(declaration)) change('protocol', 'protocol', presenterFor(declaration).rival)
  if (timeout?.kind === 'number') change('timeout', timeout.name, Math.ceil(valueIn(params, timeout) / 2))
  change('loss', LOSS.name, LOSS_PERCENT)
  if (fanout?.kind === 'number') change('fanout', fanout.name, 2 * valueIn(params, fanout))
  change('seed', 'seed', seed + 1)
  return suggestions.filter(({ difference }) => {
    const other = comparisonScenario(scenario, difference, registry)
    return other.ok && !sameScenario(other.value, scenario)
  })
}
