/** Default implementations of a protocol's optional methods. */
import {
  type Env,
  type MemberSummary,
  type NodeState,
  type Protocol,
  summarizeMember,
} from '../../core/protocol.ts'

// biome-ignore lint/suspicious/noExplicitAny: the state is opaque and only passed back to its protocol.
type Any = Protocol<any>

/** Resumes a process from its predecessor's state, of which it takes ownership. */
export function resumeFrom(protocol: Any, memory: NodeState, env: Env): NodeState {
  if (protocol.resume) return protocol.resume(memory, env)
  // The restored timers may be overdue.
  memory.wakeTick = env.tick
  return memory
}

/** Returns a node's entry for one member. */
export function summarizeState(protocol: Any, state: NodeState, member: number, env: Env): MemberSummary {
  return protocol.summarize?.(state, member, env) ?? summarizeMember(protocol.members(state, env), member)
}
