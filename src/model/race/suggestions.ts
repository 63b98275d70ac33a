/** The one-click comparisons that apply to a scenario. */

import type { ProtocolSettings } from '../../session/commands/new-cluster.ts'
import { comparisonScenario, type Difference, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import type { Parameter } from '../../sim/core/parameters/parameter.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { settingsOf } from './describe-change.ts'
import { ACQUAINTED, changesFor, withLatencyIn } from './protocol-change.ts'
import { priceOf, questionOf } from './question.ts'
import { QUESTION_KINDS } from './question-kinds.ts'

/** A comparison that the user can choose. */
export interface Proposal {
  readonly difference: Difference
  /** The main run with the settings that a fair race needs; null if it stays as it is. */
  readonly rerun: Scenario | null
}

interface Suggestion extends Proposal {
  /** The `kind` of its question. It is `fault` if the other run omits the last action, and `faults` if it omits all. */
  readonly kind: string
}

/** Returns the protocol's parameters that have an effect in this scenario. */
export function activeParameters(scenario: Scenario, registry: Registry): readonly Parameter[] {
  return parametersOf(scenarioDeclaration(scenario, registry)).filter(
    ({ applies }) => applies?.(scenario.params) ?? true,
  )
}

/** Proposes a comparison in which the runs differ in one setting. Another protocol has its `remembered` settings. */
export function proposalFor(
  change: Variation,
  scenario: Scenario,
  registry: Registry,
  remembered?: ProtocolSettings,
): Proposal {
  const changes = changesFor(change, scenario, registry, remembered)
  const withOtherLatency = change.name === 'protocol' ? withLatencyIn(changes, scenario, registry) : null
  const main = withOtherLatency ?? scenario
  const difference = { ...NO_DIFFERENCE, changes }
  const other = comparisonScenario(main, difference, registry)
  if (!other.ok) return { difference, rerun: withOtherLatency }
  const question = questionOf(main, other.value, difference, registry)
  if (question.goal === null || priceOf(question, question.goal) === 'falsePositives')
    return { difference, rerun: withOtherLatency }
  // Traffic is the price, so start SWIM with all members known. Its joins would otherwise dominate the traffic.
  const acquainting = { ...NO_DIFFERENCE, changes: [ACQUAINTED] }
  const acquainted = hasToJoin(main) ? comparisonScenario(main, acquainting, registry) : null
  const isJoining = other.value.protocol !== main.protocol && hasToJoin(other.value)
  return {
    difference: isJoining ? { ...difference, changes: [...difference.changes, ACQUAINTED] } : difference,
    rerun: acquainted?.ok ? acquainted.value : withOtherLatency,
  }
}

/** Whether the nodes start without knowing each other. False for a script, which `acquainted` does not affect. */
function hasToJoin({ params, code }: Scenario): boolean {
  return params.acquainted === false && !code
}

/** Returns the suggestions that give a valid run, different from this one. */
export function suggestionsFor(
  scenario: Scenario,
  registry: Registry,
  remembered?: ProtocolSettings,
): readonly Suggestion[] {
  const { params, actions } = scenario
  const parameters = activeParameters(scenario, registry)
  const protocol = scenarioDeclaration(scenario, registry)
  const values = settingsOf(scenario)
  const suggestions = QUESTION_KINDS.flatMap(({ kind, settings, suggest }): Suggestion[] => {
    const parameter = parameters.find(({ name }) => settings.includes(name))
    // The protocol, the seed and the loss are not parameters, and always apply.
    const name = parameter?.name ?? settings.find((one) => one in values && !(one in params))
    const value = name && suggest?.({ value: values[name], parameter, protocol })
    return name && value !== undefined
      ? [{ kind, ...proposalFor({ name, value }, scenario, registry, remembered) }]
      : []
  })
  const omit = (kind: string, without: readonly Action[]): void => {
    suggestions.push({ kind, difference: { ...NO_DIFFERENCE, without }, rerun: null })
  }
  if (actions.length > 0) omit('fault', actions.slice(-1))
  if (actions.length > 1) omit('faults', actions)
  return suggestions.filter(({ difference, rerun }) => {
    const other = comparisonScenario(rerun ?? scenario, difference, registry)
    return other.ok && !sameScenario(other.value, scenario)
  })
}
