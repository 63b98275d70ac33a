/**
 * A protocol whose behaviour is a text: the fleet, the trace, checkpoints, faults and laws take it like any other. Its
 * declaration is that of the protocol that the text tells, or changes.
 */
import type { Members } from '../core/belief.ts'
import { NEVER } from '../core/clock.ts'
import type { Declaration, Env, NodeState, Outgoing, Protocol } from '../core/protocol.ts'
import { createKept } from './kept.ts'
import type { Program } from './program.ts'
import type { Value } from './value.ts'
import { type Hook, SHOWN } from './vocabulary.ts'

/** Plain data: what the text keeps, and what has to be known to call it in time. */
export interface CodeState extends NodeState {
  /** When the node begins its next round; NEVER while it begins none. */
  roundTick: number
  /** What the text keeps, in the order in which it names it. */
  readonly globals: Value[]
}

/** What a text tells, or changes: the rest is as it has it. */
export type BaseProtocol = Declaration & Pick<Protocol<never>, 'garble'>

/** What a text says is done in the place of what a protocol does; the rest is as the protocol has it. */
export function codeProtocol(program: Program, base: BaseProtocol): Protocol<CodeState> {
  const { has } = program
  const kept = createKept(program, base)
  /** What was last shown of a node; only a call can change it. */
  const shown = new WeakMap<CodeState, Members>()
  const show = (state: CodeState, env: Env): Members => {
    const members = kept.members(state.globals, env)
    shown.set(state, members)
    return members
  }

  const call = (hook: Hook, values: readonly unknown[], state: CodeState, env: Env): readonly Outgoing[] => {
    if (!has(hook)) return []
    const { outgoing, isRoundDue } = program.call(hook, values, state.globals, env)
    if (isRoundDue) state.roundTick = env.tick
    return outgoing
  }
  /** The node wakes for its round, and when one of its times has passed. */
  const plan = (state: CodeState, env: Env): void => {
    if (!kept.isAwake(state.globals)) state.roundTick = NEVER
    else if (state.roundTick === NEVER) state.roundTick = env.nextRoundTick
    const alarmTick = env.tickAfterClock(kept.time(state.globals, SHOWN.alarm))
    const timerTick = env.tickAfterMonotonic(kept.time(state.globals, SHOWN.timer))
    const wakeTick = Math.max(env.tick, Math.ceil(kept.time(state.globals, SHOWN.wake)))
    state.wakeTick = Math.min(state.roundTick, alarmTick, timerTick, wakeTick, NEVER)
    // Nobody can know what a text will do when it wakes.
    state.sendTick = state.wakeTick
    // What cannot be shown ends the program here and now, whether somebody looks or not.
    show(state, env)
  }
  /** Without times of its own a text plans nothing but its rounds, and no message changes these. */
  const isTimed = [SHOWN.alarm, SHOWN.timer, SHOWN.wake, SHOWN.awake].some((name) =>
    program.names.includes(name),
  )
  const begin = (env: Env): CodeState => {
    const times = { wakeTick: NEVER, sendTick: NEVER, roundTick: NEVER }
    return { ...times, globals: program.begin(env).globals }
  }
  const answer = (
    hook: Hook,
    values: readonly unknown[],
    state: CodeState,
    env: Env,
  ): readonly Outgoing[] => {
    const outgoing = call(hook, values, state, env)
    if (isTimed || hook !== 'onMessage' || state.roundTick <= env.tick) plan(state, env)
    else show(state, env)
    return outgoing
  }
  /** A process comes up; one that says when it wakes begins no round before. */
  const open = (hook: Hook, values: readonly unknown[], state: CodeState, env: Env): CodeState => {
    answer(hook, values, state, env)
    const wake = kept.time(state.globals, SHOWN.wake)
    if (wake < NEVER) state.wakeTick = Math.max(state.wakeTick, Math.ceil(wake))
    state.sendTick = state.wakeTick
    return state
  }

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

    members: (state, env) => shown.get(state) ?? show(state, env),
  }
}

/** What is declared, without anything that the protocol does: of that the text would know nothing. */
function declarationOf(base: BaseProtocol & Partial<Protocol<never>>): BaseProtocol {
  const { resume: _resume, onLeave: _leave, onJoin: _join, onRemove: _remove, ...declaration } = base
  return declaration
}
