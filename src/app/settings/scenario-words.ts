import { parametersOf } from '../../core/cluster-parameters.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Messages } from '../../locales/index.ts'
import { choiceLabel, protocolName } from '../../locales/label.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'

/** Summarises a scenario in one line: node count, protocol, gossip mode and seed. */
export function describeScenario(scenario: Scenario, words: Messages): string {
  const protocol = DECLARATIONS.find(({ name }) => name === scenario.protocol)
  const choices = (protocol ? parametersOf(protocol) : []).filter(({ kind }) => kind === 'choice')
  // The last choice is the gossip mode. The others are shown only if they differ from the default.
  const shown = choices.filter(
    ({ name, default: defaultValue }, i) =>
      i === choices.length - 1 || scenario.params[name] !== defaultValue,
  )
  const modes = shown.map(({ name }) => choiceLabel(words.choices, name, String(scenario.params[name])))
  return words.header.summary(
    scenario.nodes,
    protocolName(words.protocolNames, scenario.protocol),
    modes,
    scenario.seed,
  )
}
