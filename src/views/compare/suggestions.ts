/** The one-click comparisons that apply to a scenario. */

import { presenterFor } from '../../model/presenters/registry.ts'
import { comparisonScenario, type Difference, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { TIMEOUTS } from '../../sim/core/parameters/main-parameter.ts'
import { type Parameter, type ParameterValue, valueIn } from '../../sim/core/parameters/parameter.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { ACQUAINTED, changesFor, withNetworkFor } from './protocol-change.ts'
import { priceOf, questionOf } from './question.ts'

/** A comparison that the user can choose. */
export interface Proposal {
  readonly difference: Difference
  /** The main run with the settings that a fair race needs; null if it stays as it is. */
  readonly rerun: Scenario | null
}

interface Suggestion extends Proposal {
  readonly kind:
    | 'timeout'
    | 'protocol'
    | 'exchange'
    | 'fanout'
    | 'relay'
    | 'policy'
    | 'loss'
    | 'seed'
    | 'fault'
    | 'faults'
}

const LOSS_PERCENT = 20

/** Returns the protocol's parameters that have an effect in this scenario. */
export function activeParameters(scenario: Scenario, registry: Registry): readonly Parameter[] {
  return parametersOf(scenarioDeclaration(scenario, registry)).filter(
    ({ applies }) => applies?.(scenario.params) ?? true,
  )
}

/** Proposes a comparison in which the runs differ in one setting, and in nothing else. */
export function proposalFor(change: Variation, scenario: Scenario, registry: Registry): Proposal {
  const networked =
    change.name === 'protocol' ? withNetworkFor(String(change.value), scenario, registry) : null
  const main = networked ?? scenario
  const difference = { ...NO_DIFFERENCE, changes: changesFor(change, main, registry) }
  const other = comparisonScenario(main, difference, registry)
  if (!other.ok) return { difference, rerun: networked }
  const question = questionOf(main, other.value, difference, registry)
  if (question.goal === null || priceOf(question, question.goal) === 'falsePositives')
    return { difference, rerun: networked }
  // SWIM's joins would be most of its traffic for a long time.
  const acquainting = { ...NO_DIFFERENCE, changes: [ACQUAINTED] }
  const acquainted = hasToJoin(main) ? comparisonScenario(main, acquainting, registry) : null
  const isJoining = other.value.protocol !== main.protocol && hasToJoin(other.value)
  return {
    difference: isJoining ? { ...difference, changes: [...difference.changes, ACQUAINTED] } : difference,
    rerun: acquainted?.ok ? acquainted.value : networked,
  }
}

/** A script has its own start, which the setting does not change. */
function hasToJoin({ params, code }: Scenario): boolean {
  return params.acquainted === false && !code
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
    if (value !== undefined) suggestions.push({ kind, ...proposalFor({ name, value }, scenario, registry) })
  }
  const omit = (kind: Suggestion['kind'], without: readonly Action[]): void => {
    suggestions.push({ kind, difference: { ...NO_DIFFERENCE, without }, rerun: null })
  }

  if (timeout?.kind === 'number') change('timeout', timeout.name, Math.ceil(valueIn(params, timeout) / 2))
  const declaration = scenarioDeclaration(scenario, registry)
  if (detectsFailures(declaration)) change('protocol', 'protocol', presenterFor(declaration).rival)
  if (find('policy')?.kind === 'choice')
    change('policy', 'policy', params.policy === 'healer' ? 'swapper' : 'healer')
  if (exchange?.kind === 'choice') {
    const other = params.exchange === 'push' ? exchange.choices.at(-1) : 'push'
    change('exchange', exchange.name, other)
  }
  if (fanout?.kind === 'number') change('fanout', fanout.name, 2 * valueIn(params, fanout))
  if (find('spread')?.kind === 'choice')
    change('relay', 'spread', params.spread === 'relay' ? 'gossip' : 'relay')
  change('loss', LOSS.name, LOSS_PERCENT)
  change('seed', 'seed', seed + 1)
  if (actions.length > 0) omit('fault', actions.slice(-1))
  if (actions.length > 1) omit('faults', actions)
  return suggestions.filter(({ difference, rerun }) => {
    const other = comparisonScenario(rerun ?? scenario, difference, registry)
    return other.ok && !sameScenario(other.value, scenario)
  })
}
