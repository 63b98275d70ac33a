/**
 * Adapts a compiled script to the Protocol interface, so that the engine, trace, checkpoints, faults and
 * invariants treat it like any other. The declaration comes from the protocol that the script implements.
 */

import type { Declaration, Env, Protocol } from '../core/protocol.ts'
import { NEVER } from '../core/time/clock.ts'
import { createDriver, createSpecialGlobals, type ScriptState } from './driver.ts'
import type { Program } from './program.ts'
import { SPECIAL_GLOBALS } from './script-api.ts'

export type { ScriptState }

/** The protocol whose behaviour a script replaces. */
export type BaseProtocol = Declaration & Pick<Protocol<never>, 'garble'>

/** Returns `base` with its behaviour replaced by the program. */
export function scriptProtocol(program: Program, base: BaseProtocol): Protocol<ScriptState> {
  const { has } = program
  const special = createSpecialGlobals(program, base)
  const { call, plan, begin, answer, open, members } = createDriver(program, special)

  return {
    ...declarationOf(base),
    canReply: () => true,

    start(env) {
      return open('start', [], begin(env), env)
    },

    onTick(state, env) {
      const begins = env.tick >= state.roundTick
      if (begins) state.roundTick = NEVER
      const alarmed = special.fires(state.globals, SPECIAL_GLOBALS.alarm, (ms) => env.clockMs > ms)
      const timed = special.fires(state.globals, SPECIAL_GLOBALS.timer, (ms) => env.monotonicMs > ms)
      const outgoing = [
        // A wake-up that the node did not request means that its clock was set, so it rechecks its alarm.
        ...(alarmed || !(timed || begins) ? call('onAlarm', [], state, env) : []),
        ...(timed ? call('onTimer', [], state, env) : []),
        ...(begins ? call('onRound', [], state, env) : []),
      ]
      // Checked last, because the round may have handled the work and moved `wake`.
      const isDue = special.fires(state.globals, SPECIAL_GLOBALS.wake, (tick) => env.tick >= tick)
      if (isDue || !(alarmed || timed || begins)) outgoing.push(...call('onWake', [], state, env))
      // A node wakes at most once per tick.
      state.roundTick = state.roundTick <= env.tick ? env.tick + 1 : state.roundTick
      plan(state, env)
      state.wakeTick = Math.max(state.wakeTick, env.tick + 1)
      state.sendTick = state.wakeTick
      return outgoing
    },

    onMessage: (state, { from, kind, undeclaredKind, body }, env) =>
      answer('onMessage', [from, undeclaredKind ?? base.messageKinds[kind]?.name, body], state, env),

    ...(has('resume') && {
      resume(memory: ScriptState, env: Env) {
        if (program.arity('resume') > 0) {
          const last = program.names.map((name, slot) => [name, memory.globals[slot]])
          return open('resume', [Object.fromEntries(last)], begin(env), env)
        }
        memory.roundTick = NEVER
        return open('resume', [], memory, env)
      },
    }),
    ...(has('onLeave') && { onLeave: (state: ScriptState, env: Env) => answer('onLeave', [], state, env) }),
    ...(has('onJoin') && {
      onJoin: (state: ScriptState, through: number, env: Env) => answer('onJoin', [through], state, env),
    }),
    ...(has('onRemove') && {
      onRemove: (state: ScriptState, member: number, env: Env) => answer('onRemove', [member], state, env),
    }),
    ...(has('onWrite') && {
      onWrite: (state: ScriptState, key: number, value: number | null, env: Env) =>
        answer('onWrite', [key, value], state, env),
    }),

    members,
  }
}

/** Strips the base protocol's optional handlers, which would not understand the script's state. */
function declarationOf(base: BaseProtocol & Partial<Protocol<never>>): BaseProtocol {
  const {
    resume: _resume,
    onLeave: _leave,
    onJoin: _join,
    onRemove: _remove,
    onWrite: _write,
    ...declaration
  } = base
  return declaration
}
