/**
 * A protocol whose behaviour is a text: the fleet, the trace, checkpoints, faults and laws take it like any other. Its
 * declaration is that of the protocol that the text tells, or changes.
 */
import { NEVER } from '../core/clock.ts'
import type { Declaration, Env, Protocol } from '../core/protocol.ts'
import { type CodeState, createDriver } from './driver.ts'
import { createKept } from './kept.ts'
import type { Program } from './program.ts'
import { SHOWN } from './vocabulary.ts'

export type { CodeState }

/** What a text tells, or changes: the rest is as it has it. */
export type BaseProtocol = Declaration & Pick<Protocol<never>, 'garble'>

/** What a text says is done in the place of what a protocol does; the rest is as the protocol has it. */
export function codeProtocol(program: Program, base: BaseProtocol): Protocol<CodeState> {
  const { has } = program
  const kept = createKept(program, base)
  const { call, plan, begin, answer, open, members } = createDriver(program, kept)

  return {
    ...declarationOf(base),
    answers: () => true,

    start(env) {
      return open('start', [], begin(env), env)
    },

    onTick(state, env) {
      const begins = env.tick >= state.roundTick
      if (begins) state.roundTick = NEVER
      const alarmed = kept.rings(state.globals, SHOWN.alarm, (ms) => env.clockMs > ms)
      const timed = kept.rings(state.globals, SHOWN.timer, (ms) => env.monotonicMs > ms)
      const outgoing = [
        // Who is woken for nothing that it asked for had its clock set, and looks at its times anew.
        ...(alarmed || !(timed || begins) ? call('onAlarm', [], state, env) : []),
        ...(timed ? call('onTimer', [], state, env) : []),
        ...(begins ? call('onRound', [], state, env) : []),
      ]
      // A round may have done what was due, and have set another time for the rest.
      const isDue = kept.rings(state.globals, SHOWN.wake, (tick) => env.tick >= tick)
      if (isDue || !(alarmed || timed || begins)) outgoing.push(...call('onWake', [], state, env))
      // A node wakes once a tick.
      state.roundTick = state.roundTick <= env.tick ? env.tick + 1 : state.roundTick
      plan(state, env)
      state.wakeTick = Math.max(state.wakeTick, env.tick + 1)
      state.sendTick = state.wakeTick
      return outgoing
    },

    onMessage: (state, { from, kind, body }, env) =>
      answer('onMessage', [from, base.messageKinds[kind]?.name, body], state, env),

    ...(has('resume') && {
      resume(memory: CodeState, env: Env) {
        if (program.takes('resume') > 0) {
          const last = program.names.map((name, slot) => [name, memory.globals[slot]])
          return open('resume', [Object.fromEntries(last)], begin(env), env)
        }
        memory.roundTick = NEVER
        return open('resume', [], memory, env)
      },
    }),
    ...(has('onLeave') && { onLeave: (state: CodeState, env: Env) => answer('onLeave', [], state, env) }),
    ...(has('onJoin') && {
      onJoin: (state: CodeState, through: number, env: Env) => answer('onJoin', [through], state, env),
    }),
    ...(has('onRemove') && {
      onRemove: (state: CodeState, member: number, env: Env) => answer('onRemove', [member], state, env),
    }),

    members,
  }
}

/** What is declared, without anything that the protocol does: of that the text would know nothing. */
function declarationOf(base: BaseProtocol & Partial<Protocol<never>>): BaseProtocol {
  const { resume: _resume, onLeave: _leave, onJoin: _join, onRemove: _remove, ...declaration } = base
  return declaration
}
