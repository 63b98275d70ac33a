/**
 * Selects the protocol that a node runs: the scenario's built-in protocol, or a script that the scenario
 * carries.
 */
import { scriptForNode } from '../core/code.ts'
import { scenarioDeclaration } from '../core/own-protocol.ts'
import { findProtocol, type Protocol } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import { guardMixedCluster } from './among-texts.ts'
import type { EngineRegistry } from './registry.ts'

/**
 * Returns the protocol that a node runs.
 * @throws if the node's script does not compile; the message is a packed diagnostic.
 */
export function protocolForNode(
  scenario: Scenario,
  node: number,
  registry: Pick<EngineRegistry, 'protocols' | 'compile'>,
  // biome-ignore lint/suspicious/noExplicitAny: each protocol has its own opaque state.
): Protocol<any> {
  const text = scriptForNode(scenario, node)
  if (text === undefined) {
    const protocol = findProtocol(scenario, registry)
    return scenario.code ? guardMixedCluster(protocol) : protocol
  }
  if (registry.compile === undefined) throw new Error('nobody here knows the language of the text')
  return registry.compile(text, scenarioDeclaration(scenario, registry))
}

/** Whether handling a message can send one. Always true with a script, whose behaviour is unknown. */
export function canReplyIn(scenario: Scenario, registry: Pick<EngineRegistry, 'protocols'>): boolean {
  return scenario.code !== undefined || findProtocol(scenario, registry).answers(scenario.params)
}
