/** Intercepts each call into a node before it runs, so that it can be replayed. */
import type { Env, Protocol } from '../core/protocol.ts'
import type { Invocation } from './follow.ts'
import type { ScriptState } from './protocol.ts'

/** `state` and `env` are only valid during the callback. Copy the state to keep or change it. */
export type CallListener = (call: Invocation, state: ScriptState | null, env: Env) => void

/** Wraps a protocol so that `listener` sees each call before it runs and can replay it. */
export function interceptCalls(
  protocol: Protocol<ScriptState>,
  listener: CallListener,
): Protocol<ScriptState> {
  const { resume, onLeave, onJoin, onRemove } = protocol
  return {
    ...protocol,
    start(env) {
      listener({ does: 'start' }, null, env)
      return protocol.start(env)
    },
    onTick(state, env) {
      listener({ does: 'tick' }, state, env)
      return protocol.onTick(state, env)
    },
    onMessage(state, message, env) {
      listener({ does: 'message', message }, state, env)
      return protocol.onMessage(state, message, env)
    },
    ...(resume && {
      resume(memory: ScriptState, env: Env) {
        listener({ does: 'resume' }, memory, env)
        return resume(memory, env)
      },
    }),
    ...(onLeave && {
      onLeave(state: ScriptState, env: Env) {
        listener({ does: 'leave' }, state, env)
        return onLeave(state, env)
      },
    }),
    ...(onJoin && {
      onJoin(state: ScriptState, member: number, env: Env) {
        listener({ does: 'join', member }, state, env)
        return onJoin(state, member, env)
      },
    }),
    ...(onRemove && {
      onRemove(state: ScriptState, member: number, env: Env) {
        listener({ does: 'remove', member }, state, env)
        return onRemove(state, member, env)
      },
    }),
  }
}
