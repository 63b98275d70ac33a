/** Calls a text for a node, and after a call reads from what it keeps when the node wakes and what it shows. */
import type { Members } from '../core/belief.ts'
import { NEVER } from '../core/clock.ts'
import type { Env, NodeState, Outgoing } from '../core/protocol.ts'
import type { KeptNames } from './kept.ts'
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

type HookCall<Result> = (hook: Hook, values: readonly unknown[], state: CodeState, env: Env) => Result

interface Driver {
  /** Calls a hook if the text has it, and plans nothing: several may be due in one tick. */
  readonly call: HookCall<readonly Outgoing[]>
  /** Calls a hook, and plans what follows from it. */
  readonly answer: HookCall<readonly Outgoing[]>
  readonly open: HookCall<CodeState>
  plan(state: CodeState, env: Env): void
  /** The state of a node before any hook was called. */
  begin(env: Env): CodeState
  members(state: CodeState, env: Env): Members
}

/** One driver serves all nodes that run a program. */
export function createDriver(program: Program, kept: KeptNames): Driver {
  /** What was last shown of a node; only a call can change it. */
  const shown = new WeakMap<CodeState, Members>()
  const show = (state: CodeState, env: Env): Members => {
    const members = kept.members(state.globals, env)
    shown.set(state, members)
    return members
  }

  const call = (hook: Hook, values: readonly unknown[], state: CodeState, env: Env): readonly Outgoing[] => {
    if (!program.has(hook)) return []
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

  return { call, answer, open, plan, begin, members: (state, env) => shown.get(state) ?? show(state, env) }
}
