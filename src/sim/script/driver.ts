/** Calls a script's hooks for a node, then reads its wake-up times and member list from its globals. */
import {
  ABSENT,
  beliefName,
  DEAD,
  LIVE,
  type Members,
  REMOVED,
  STALE,
  UNKNOWN,
} from '../core/members/belief.ts'
import { withCells } from '../core/members/node-table.ts'
import type { Declaration, Env, NodeState, Outgoing } from '../core/protocol.ts'
import { NEVER } from '../core/time/clock.ts'
import { memberOf } from './machine.ts'
import type { Program } from './program.ts'
import { type Hook, SPECIAL_GLOBALS } from './script-api.ts'
import { formatLogLine } from './text.ts'
import {
  CLASS,
  type Fields,
  isList,
  isNullish,
  isRecordValue,
  isTable,
  type Table,
  type Value,
  valueKind,
} from './value.ts'

/** The state of a scripted node, as plain data. */
export interface ScriptState extends NodeState {
  /** The tick of the node's next round; NEVER while it is idle. */
  roundTick: number
  /** The script's global variables, in declaration order. */
  readonly globals: Value[]
  /** 1 for each member that has ever been listed. Not kept if `beliefs` is a per-member table. */
  wasListed?: Uint8Array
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
    const members = special.members(state, env)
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

// Reads the globals that the simulator interprets: the member list and the timers.

interface SpecialGlobals {
  isAwake(globals: readonly Value[]): boolean
  /** Returns a timer's value, or Infinity if it is not set. */
  time(globals: readonly Value[], name: string): number
  /** Whether a timer has expired. It fires once and must then be set again. */
  fires(globals: Value[], name: string, hasExpired: (time: number) => boolean): boolean
  /** @throws if the member list is invalid. */
  members(state: ScriptState, env: Env): Members
}

/** Resolves these globals for a program. */
export function createSpecialGlobals(
  program: Program,
  { beliefs, notes = [], holds }: Declaration,
): SpecialGlobals {
  const slotOf = (name: string): number => program.names.indexOf(name)
  const validBeliefs = [UNKNOWN, ...beliefs]
  /** The belief about a deleted member: the nearest to "removed" that the protocol has. */
  const removed = [REMOVED, DEAD, STALE].find((belief) => validBeliefs.includes(belief)) ?? UNKNOWN
  const isBelief = (belief: number): boolean => validBeliefs.includes(belief)

  /** Reads a list, object or Map of valid numbers by member. A member without an entry is ABSENT. */
  const tableOf = (
    globals: readonly Value[],
    name: string,
    nodes: number,
    isValid: (entry: number) => boolean,
  ): Table => {
    const variable = globals[slotOf(name)]
    if (isTable(variable) && variable.length === nodes && variable.every(isValid)) return variable
    const table = new Float64Array(nodes).fill(ABSENT)
    if (isRecordValue(variable) && fillFromObject(table, variable, isValid)) return table
    for (const [key, entry] of entriesOf(variable) ?? program.failAtGlobal(name, 'not-per-member')) {
      if (isNullish(entry)) continue
      const member = memberOf(key, nodes)
      if (member < 0)
        program.failAtGlobal(name, 'not-a-key', { key: describe(key), maximum: nodes - 1 }, member)
      if (typeof entry !== 'number' || !isValid(entry)) {
        const allowed = isValid === isBelief ? validBeliefs.map(beliefName).join(', ').toUpperCase() : ''
        program.failAtGlobal(name, 'not-to-be-shown', { value: describe(entry), allowed }, member)
      }
      table[member] = entry
    }
    return table
  }
  /** Where the script states no belief, a listed member is alive and a deleted one removed. */
  const beliefsOf = (state: ScriptState, stamps: Table): Uint8Array => {
    const { beliefs: name } = SPECIAL_GLOBALS
    const nodes = stamps.length
    const stated = slotOf(name) < 0 ? null : tableOf(state.globals, name, nodes, isBelief)
    // A per-member table has no gaps.
    if (stated && stated === state.globals[slotOf(name)]) return new Uint8Array(stated)
    state.wasListed ??= new Uint8Array(nodes)
    const result = new Uint8Array(nodes)
    for (let member = 0; member < nodes; member++) {
      const belief = stated?.[member] ?? ABSENT
      const isListed = stamps[member] !== ABSENT
      if (isListed) state.wasListed[member] = 1
      if (belief !== ABSENT) result[member] = belief
      else if (state.wasListed[member]) result[member] = isListed ? LIVE : removed
    }
    return result
  }
  /** A note is either one number about the node itself or one per member. */
  const noteOf = (globals: readonly Value[], name: string, { self, nodes }: Env): Int32Array => {
    const note = globals[slotOf(name)] ?? null
    if (typeof note !== 'number')
      return note === null ? new Int32Array(nodes) : Int32Array.from(tableOf(globals, name, nodes, isInt32))
    if (!isInt32(note)) program.failAtGlobal(name, 'not-to-be-shown', { value: note })
    const values = new Int32Array(nodes)
    values[self] = note
    return values
  }
  /** A variable of a node table is a list with a number for each row, or one number if there is one row. */
  const cellsOf = (globals: readonly Value[], name: string, rows: number): number[] => {
    const variable = globals[slotOf(name)] ?? null
    const cells = rows > 1 ? variable : [variable]
    if (!Array.isArray(cells))
      return program.failAtGlobal(name, 'wrong-kind', { found: valueKind(variable), wanted: 'list' })
    return Array.from({ length: rows }, (_, row) => {
      const cell = cells[row]
      if (cell === undefined)
        return program.failAtGlobal(name, 'no-entry', { index: row, length: cells.length })
      if (typeof cell === 'number') return cell
      return program.failAtGlobal(name, 'wrong-kind', { found: valueKind(cell), wanted: 'number' })
    })
  }

  return {
    isAwake: (globals) => globals[slotOf(SPECIAL_GLOBALS.awake)] !== false,
    time(globals, name) {
      const time = globals[slotOf(name)] ?? Number.POSITIVE_INFINITY
      return typeof time === 'number'
        ? time
        : program.failAtGlobal(name, 'wrong-kind', { found: valueKind(time), wanted: 'number' })
    },
    fires(globals, name, hasExpired) {
      const slot = slotOf(name)
      if (slot < 0 || !hasExpired(this.time(globals, name))) return false
      globals[slot] = Number.POSITIVE_INFINITY
      return true
    },
    members(state, env) {
      const { globals } = state
      if (holds.kind === 'table')
        return withCells(
          holds.variables.flatMap((name) => cellsOf(globals, name, holds.rows)),
          env,
        )
      const stamps = tableOf(globals, SPECIAL_GLOBALS.stamps, env.nodes, isStamp)
      return {
        stamps,
        beliefs: beliefsOf(state, stamps),
        ...(notes.length > 0 && { notes: notes.map((name) => noteOf(globals, name, env)) }),
      }
    },
  }
}

/** The usual case, without turning the keys into strings. Returns false if the object has any other entry. */
function fillFromObject(table: Table, fields: Fields, isValid: (entry: number) => boolean): boolean {
  let count = 0
  for (let member = 0; member < table.length; member++) {
    const entry = fields[member]
    if (typeof entry !== 'number' || !isValid(entry)) continue
    table[member] = entry
    count++
  }
  return count === Object.values(fields).length
}

function entriesOf(value: Value): Iterable<[Value, Value]> | null {
  if (isList(value) || value instanceof Map) return value.entries()
  return isRecordValue(value) && !(CLASS in value) ? Object.entries(value) : null
}

function describe(value: Value): string | number {
  if (typeof value === 'number' && Number.isFinite(value)) return value
  return typeof value === 'string' ? `'${value}'` : formatLogLine([value])
}

function isStamp(stamp: number): boolean {
  return Number.isSafeInteger(stamp) || stamp === ABSENT
}

function isInt32(value: number): boolean {
  return (value | 0) === value
}
