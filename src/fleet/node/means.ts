/** What a protocol may leave to whoever hosts it. */
import { type Env, type Glance, glanceIn, type NodeState, type Protocol } from '../../core/protocol.ts'

// biome-ignore lint/suspicious/noExplicitAny: a host hands a protocol back the state that the protocol made.
type Any = Protocol<any>

/** A process that goes on from what the last one left behind, which it takes for its own. */
export function resumeFrom(protocol: Any, memory: NodeState, env: Env): NodeState {
  if (protocol.resume) return protocol.resume(memory, env)
  // The timers of one that goes on from all that it remembers may be overdue.
  memory.wakeTick = env.tick
  return memory
}

/** What one member is to a node. */
export function glanceAt(protocol: Any, state: NodeState, member: number, env: Env): Glance {
  return protocol.glance?.(state, member, env) ?? glanceIn(protocol.members(state, env), member)
}
