/** The library's protocol registry: the built-in protocols and those that the user registers. */
import { CUSTOM_PROTOCOL } from '../sim/core/user-code/custom-protocol.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { type AnyDefinition, adaptProtocol } from './adapt-protocol.ts'
import type { ProtocolDefinition } from './protocol-definition.ts'

const registered = new Map<string, EngineRegistry['protocols'][number]>()

/**
 * Lets scenarios name a protocol of your own. Registering a name again replaces it for later simulations.
 * @throws if the definition is incomplete or has the name of a built-in protocol.
 */
export function registerProtocol<State, Body, Param extends string = never>(
  definition: ProtocolDefinition<State, Body, Param>,
): void {
  const name: unknown = definition?.name
  if (typeof name !== 'string' || name === '') throw new Error('A protocol needs a name.')
  if (name === CUSTOM_PROTOCOL || LOCAL_REGISTRY.protocols.some((builtIn) => builtIn.name === name))
    throw new Error(`"${name}" is the name of a built-in protocol. Choose another.`)
  for (const method of ['start', 'onRound', 'onMessage', 'members'] as const)
    if (typeof definition[method] !== 'function')
      throw new Error(`The protocol "${name}" needs a function ${method}.`)
  registered.set(name, adaptProtocol(definition as AnyDefinition))
}

/** The built-in protocols and those registered so far. */
export function currentRegistry(): EngineRegistry {
  return { ...LOCAL_REGISTRY, protocols: [...LOCAL_REGISTRY.protocols, ...registered.values()] }
}
