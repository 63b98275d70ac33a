/** Calls a script's hooks for a node, then reads its wake-up times and member list from its globals. */
import type { Members } from '../core/belief.ts'
import { NEVER } from '../core/clock.ts'
import type { Env, NodeState, Outgoing } from '../core/protocol.ts'
import type { SpecialGlobals } from './kept.ts'
import type { Program } from './program.ts'
import type { Value } from './value.ts'
import { type Hook, SPECIAL_GLOBALS } from './vocabulary.ts'

/** The state of a scripted node, as plain data. */
export interface ScriptState extends NodeState {
  /** The tick of the node's next round; NEVER while it is idle. */
  roundTick: number
  /** The script's global variables, in declaration order. */
  readonly globals: Value[]
}

type HookCall<Result> = (hook: Hook, values: readonly unknown[], state: ScriptState, env: Env) => Result

interface Driver {
  /** Calls a hook if it is defined, without rescheduling: several may be due in one tick. */
  readonly call: HookCall<readonly Outgoing[]>
  /** Calls a hook and reschedules the node. */
  readonly answer: HookCall<readonly Outgoing[]>
  readonly open: HookCall<ScriptState>
  plan(state: ScriptState, env: Env): void
  /** Returns a node's state before any hook has run. */
  begin(env: Env): ScriptState
  members(state: ScriptState, env: Env): Members
}

/** Creates the driver, which all nodes that run the program share. */
export function createDriver(program: Program, special: SpecialGlobals): Driver {
  /** Each node's last member list; only a hook call can change it. */
  const memberCache = new WeakMap<ScriptState, Members>()
  const readMembers = (state: ScriptState, env: Env): Members => {
    const members = special.members(state.globals, env)
    memberCache.set(state, members)
    return members
  }

  const call = (
    hook: Hook,
    values: readonly unknown[],
    state: ScriptState,
    env: Env,
  ): readonly Outgoing[] => {
    if (!program.has(hook)) return []
    const { outgoing, isRoundDue } = program.call(hook, values, state.globals, env)
    if (isRoundDue) state.roundTick = env.tick
    return outgoing
  }
  /** Schedules the next wake-up: the next round or the script's earliest timer. */
  const plan = (state: ScriptState, env: Env): void => {
    if (!special.isAwake(state.globals)) state.roundTick = NEVER
    else if (state.roundTick === NEVER) state.roundTick = env.nextRoundTick
    const alarmTick = env.tickAfterClock(special.time(state.globals, SPECIAL_GLOBALS.alarm))
    const timerTick = env.tickAfterMonotonic(special.time(state.globals, SPECIAL_GLOBALS.timer))
    const wakeTick = Math.max(env.tick, Math.ceil(special.time(state.globals, SPECIAL_GLOBALS.wake)))
    state.wakeTick = Math.min(state.roundTick, alarmTick, timerTick, wakeTick, NEVER)
    // A script may send whenever it wakes.
    state.sendTick = state.wakeTick
    // Validate the member list now, so that an error does not depend on whether a view reads it.
    readMembers(state, env)
  }
  /** A script without timers only wakes for rounds, which messages do not reschedule. */
  const isTimed = [
    SPECIAL_GLOBALS.alarm,
    SPECIAL_GLOBALS.timer,
    SPECIAL_GLOBALS.wake,
    SPECIAL_GLOBALS.awake,
  ].some((name) => program.names.includes(name))
  const begin = (env: Env): ScriptState => {
    const times = { wakeTick: NEVER, sendTick: NEVER, roundTick: NEVER }
    return { ...times, globals: program.begin(env).globals }
  }
  const answer = (
    hook: Hook,
    values: readonly unknown[],
    state: ScriptState,
    env: Env,
  ): readonly Outgoing[] => {
    const outgoing = call(hook, values, state, env)
    if (isTimed || hook !== 'onMessage' || state.roundTick <= env.tick) plan(state, env)
    else readMembers(state, env)
    return outgoing
  }
  /** Runs a start hook. A script that sets `wake` starts no round before that tick. */
  const open = (hook: Hook, values: readonly unknown[], state: ScriptState, env: Env): ScriptState => {
    answer(hook, values, state, env)
    const wake = special.time(state.globals, SPECIAL_GLOBALS.wake)
    if (wake < NEVER) state.wakeTick = Math.max(state.wakeTick, Math.ceil(wake))
    state.sendTick = state.wakeTick
    return state
  }

  return {
    call,
    answer,
    open,
    plan,
    begin,
    members: (state, env) => memberCache.get(state) ?? readMembers(state, env),
  }
}
