/**
 * Selects the protocol that a node runs: the scenario's built-in protocol, or a script that the scenario
 * carries.
 */

import { findProtocol, type Protocol } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import {
  scenarioDeclaration,
  scriptDeclaration,
  scriptForNode,
} from '../../core/user-code/custom-protocol.ts'
import { packDiagnostic, unpackDiagnostic } from '../../core/user-code/diagnostic.ts'
import { type MemoryBudget, THREAD_BUDGET } from '../memory-budget.ts'
import type { EngineRegistry } from '../registry.ts'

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
  if (registry.compile === undefined) throw new Error('the script compiler has not been loaded')
  return registry.compile(text, scriptDeclaration(scenario, registry))
}

/** Whether handling a message can send one. Always true with a script, whose behaviour is unknown. */
export function canReplyIn(scenario: Scenario, registry: Pick<EngineRegistry, 'protocols'>): boolean {
  return scenario.code !== undefined || findProtocol(scenario, registry).canReply(scenario.params)
}

/** Returns how many message kinds are declared, or undefined if there is no script that could send others. */
export function declaredKindsIn(
  scenario: Scenario,
  registry: Pick<EngineRegistry, 'protocols'>,
): number | undefined {
  return scenario.code && scenarioDeclaration(scenario, registry).messageKinds.length
}

/** Only a script or a registered protocol has a budget. The messages of a built-in one cannot multiply without end. */
export function budgetFor(
  scenario: Scenario,
  registry: Pick<EngineRegistry, 'protocols' | 'budget'>,
): MemoryBudget | undefined {
  if (!scenario.code && !findProtocol(scenario, registry).isUserCode) return undefined
  return registry.budget ?? THREAD_BUDGET
}

/** The source location of an error that does not come from the node's own script. */
const NO_LOCATION = { line: 0, column: 0, length: 0, piece: '', values: {} }

// biome-ignore lint/suspicious/noExplicitAny: the state is opaque and only passed back to its protocol.
type AnyProtocol = Protocol<any>

/**
 * Wraps a built-in protocol for a cluster in which other nodes run a script and may send anything. A message
 * that makes it throw crashes the node as a script error would: with a diagnostic, at the same point on every
 * engine, while the other nodes continue.
 */
function guardMixedCluster(protocol: AnyProtocol): AnyProtocol {
  const guard = <Given extends readonly unknown[], Answer>(handler: (...args: Given) => Answer) => {
    return (...args: Given): Answer => {
      try {
        return handler(...args)
      } catch (error) {
        if (unpackDiagnostic(String(error)) !== null) throw error
        throw new Error(packDiagnostic({ code: 'no-sense', ...NO_LOCATION }))
      }
    }
  }
  return {
    ...protocol,
    onTick: guard(protocol.onTick),
    onMessage: guard(protocol.onMessage),
    members: guard(protocol.members),
  }
}
