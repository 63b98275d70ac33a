/** Hears of each call of a node before it is carried out, so that it can be followed once more. */
import type { Env, Protocol } from '../core/protocol.ts'
import type { Invocation } from './follow.ts'
import type { CodeState } from './protocol.ts'

/** `state` and `env` hold until the listener returns; whoever wants to keep or change the state copies it. */
export type Listener = (call: Invocation, state: CodeState | null, env: Env) => void

/** The same protocol, with somebody who listens. */
export function overhear(protocol: Protocol<CodeState>, hear: Listener): Protocol<CodeState> {
  const { resume, onLeave, onJoin, onRemove } = protocol
  return {
    ...protocol,
    start(env) {
      hear({ does: 'start' }, null, env)
      return protocol.start(env)
    },
    onTick(state, env) {
      hear({ does: 'tick' }, state, env)
      return protocol.onTick(state, env)
    },
    onMessage(state, message, env) {
      hear({ does: 'message', message }, state, env)
      return protocol.onMessage(state, message, env)
    },
    ...(resume && {
      resume(memory: CodeState, env: Env) {
        hear({ does: 'resume' }, memory, env)
        return resume(memory, env)
      },
    }),
    ...(onLeave && {
      onLeave(state: CodeState, env: Env) {
        hear({ does: 'leave' }, state, env)
        return onLeave(state, env)
      },
    }),
    ...(onJoin && {
      onJoin(state: CodeState, member: number, env: Env) {
        hear({ does: 'join', member }, state, env)
        return onJoin(state, member, env)
      },
    }),
    ...(onRemove && {
      onRemove(state: CodeState, member: number, env: Env) {
        hear({ does: 'remove', member }, state, env)
        return onRemove(state, member, env)
      },
    }),
  }
}
