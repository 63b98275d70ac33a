/** The interpreter's state during one call: the node's globals, its environment and the remaining fuel. */

import type { Rng } from '../core/math/rng.ts'
import { isMember } from '../core/members/member-set.ts'
import type { Declaration, Env, Outgoing } from '../core/protocol.ts'
import {
  fuelFor,
  MAX_LEVELS,
  MAX_LIST_LENGTH,
  MAX_STRING_LENGTH,
  MAX_TEMPORARY_STRING_LENGTH,
} from './limits.ts'
import { fail, type SourceRange } from './script-error.ts'
import { Closure, type Code, FRAME, toIndex, type Value } from './value.ts'

/** A loop that has started and not ended. Its finished passes took `fuelAtStart - fuelAtPass` steps. */
export interface RunningLoop {
  readonly at: SourceRange
  readonly fuelAtStart: number
  fuelAtPass: number
  /** The most steps that one finished pass took. */
  longestPass: number
}

/** Shared by all nodes of a thread, since only one runs at a time. Mutated in place. */
export interface Machine {
  /** The global variables, by slot. */
  globals: Value[]
  env: Env
  /** The names of the message kinds. */
  readonly kinds: readonly string[]
  readonly entryFields: Declaration['entryFields']
  readonly partnerPool: Declaration['partnerPool']
  /** The messages sent in this call. */
  outgoing: Outgoing[]
  /** The RNG streams opened in this call, by purpose. */
  readonly streams: Map<string, Rng>
  /** Whether the script asked to start a round immediately. */
  isRoundDue: boolean
  fuel: number
  /** The current stack depth, in syntax levels. */
  levels: number
  /** The return value of the last function to finish. */
  returnValue: Value
  /** The call in which that function ran. */
  returnedTo: SourceRange | null
  /** What a variable without a value holds, and a call without a result returns. Null in a legacy script. */
  readonly noValue: null | undefined
  /** Receives the output of `console.log`. */
  readonly log: ((text: string, at: SourceRange, env: Env) => void) | undefined
  /** The stream of `Math.random` in this call. */
  random: Rng | null
  /** The slot after the script's own globals. It counts the streams that `Math.random` has opened in a tick. */
  randomSlot: number
  /** Where each global was last assigned, by slot. */
  readonly assignedAt: SourceRange[]
  /** Where each entry of the member list and of the beliefs has been written since then. */
  readonly entryWrites: { readonly slot: number; readonly ranges: Map<number, SourceRange> }[]
  /** The program's functions and classes, by id. */
  readonly codes: Code[]
  /** The code of the functions that `bind` returns. */
  readonly boundCode: Code
  /** Where this call last made a string that is too long to keep or send. */
  longStringAt: SourceRange | null
  /** This call's latest read outside a list, unless an object's missing field has been read since. */
  missedRead: { readonly at: SourceRange; readonly index: number; readonly length: number } | null
  /** This call's latest read of each named field that an object lacked. */
  readonly missedFields: Map<string, { readonly at: SourceRange; readonly owner: Value }>
  /** The running loops, outermost first. */
  readonly loops: RunningLoop[]
}

/** Creates a machine. `resetMachine` prepares it for each call. */
export function createMachine(
  { messageKinds, entryFields, partnerPool }: Declaration,
  { noValue, log }: Pick<Machine, 'noValue' | 'log'>,
): Machine {
  const boundCode: Code = {
    id: 0,
    name: '',
    depth: 0,
    captures: [1, 2, 3].map((slot) => ({ depth: 0, slot })),
    call({ [FRAME]: [, target, receiver, first] }, args, at) {
      const all = [...(first as Value[]), ...args]
      allocate(machine, all.length, at)
      return callDeeper(machine, 1, at, () => (target as Closure).call(all, at, receiver))
    },
  }
  const machine: Machine = {
    kinds: messageKinds.map(({ name }) => name),
    entryFields,
    partnerPool,
    globals: [],
    outgoing: [],
    streams: new Map(),
    isRoundDue: false,
    fuel: 0,
    levels: 0,
    returnValue: null,
    returnedTo: null,
    noValue,
    log,
    random: null,
    randomSlot: 0,
    assignedAt: [],
    entryWrites: [],
    codes: [boundCode],
    boundCode,
    longStringAt: null,
    missedRead: null,
    missedFields: new Map(),
    loops: [],
    // Replaced before anything runs.
    env: {} as Env,
  }
  return machine
}

/** Gives compiled code its id, which is the same whenever this script is compiled. */
export function registerCode({ codes }: Machine, parts: Omit<Code, 'id'>): Code {
  const code = { id: codes.length, ...parts }
  codes.push(code)
  return code
}

/** Like `target.bind(receiver, ...args)`. */
export function bindFunction(machine: Machine, target: Closure, receiver: Value, args: Value[]): Closure {
  return new Closure(machine.boundCode, [undefined, target, receiver, args])
}

/** Prepares the machine for a call. */
export function resetMachine(machine: Machine, globals: Value[], env: Env): void {
  machine.globals = globals
  machine.env = env
  machine.isRoundDue = false
  machine.fuel = fuelFor(env.nodes)
  machine.levels = 0
  machine.random = null
  machine.longStringAt = null
  machine.missedRead = null
  machine.outgoing = []
  if (machine.streams.size > 0) machine.streams.clear()
  if (machine.missedFields.size > 0) machine.missedFields.clear()
  if (machine.loops.length > 0) machine.loops.length = 0
}

/** Consumes fuel, and ends the program if it runs out. */
export function spend(machine: Machine, steps: number, at: SourceRange): void {
  machine.fuel -= steps
  if (machine.fuel < 0) fail(at, 'too-many-steps', { maximum: fuelFor(machine.env.nodes) })
}

/** Checks the size of a list or record and consumes fuel for it, before it is allocated. */
export function allocate(machine: Machine, entries: number, at: SourceRange): void {
  checkListLength(entries, at)
  spend(machine, entries + 1, at)
}

export function checkListLength(entries: number, at: SourceRange): void {
  if (entries > MAX_LIST_LENGTH) fail(at, 'too-large', { what: 'list', maximum: MAX_LIST_LENGTH })
}

export function checkStringLength(length: number, at: SourceRange): void {
  if (length > MAX_TEMPORARY_STRING_LENGTH)
    fail(at, 'too-large', { what: 'line', maximum: MAX_TEMPORARY_STRING_LENGTH })
}

const CHARACTERS_PER_STEP = 250

/** Returns a new string. One that is too long to keep consumes fuel, and is looked for when the call ends. */
export function allocateString(machine: Machine, text: string, at: SourceRange): string {
  if (text.length <= MAX_STRING_LENGTH) return text
  checkStringLength(text.length, at)
  spend(machine, Math.floor(text.length / CHARACTERS_PER_STEP), at)
  machine.longStringAt = at
  return text
}

/** Consumes fuel for comparing a value some number of times, if it is a long string. */
export function spendOnComparing(machine: Machine, value: Value, at: SourceRange, times = 1): void {
  if (typeof value === 'string' && value.length > MAX_STRING_LENGTH)
    spend(machine, times * Math.floor(value.length / CHARACTERS_PER_STEP), at)
}

/** Adds to the stack depth, and ends the program on overflow. */
export function descend(machine: Machine, levels: number, at: SourceRange): void {
  machine.levels += levels
  if (machine.levels > MAX_LEVELS) fail(at, 'too-many-calls')
}

/** Makes a call from within the interpreter's own recursion, whose depth then counts towards the limit. */
export function callDeeper(machine: Machine, levels: number, at: SourceRange, call: () => Value): Value {
  descend(machine, levels, at)
  const result = call()
  machine.levels -= levels
  return result
}

/** Returns the RNG for a purpose. The stream lasts for the whole call, so successive draws differ. */
export function rngFor(machine: Machine, purpose: string): Rng {
  let rng = machine.streams.get(purpose)
  if (rng === undefined) {
    rng = machine.env.rng(purpose)
    machine.streams.set(purpose, rng)
  }
  return rng
}

const TWO_32 = 4294967296

/** `Math.random()`. Streams are keyed by tick, so each call within a tick needs a purpose of its own. */
export function randomFraction(machine: Machine): number {
  if (machine.random === null) {
    const { globals, randomSlot, env } = machine
    const last = globals[randomSlot] as { tick: number; count: number } | undefined
    const count = last?.tick === env.tick ? last.count + 1 : 0
    globals[randomSlot] = { tick: env.tick, count }
    machine.random = env.rng(`Math.random ${count}`)
  }
  return machine.random.next() / TWO_32
}

// Globals are only validated after a call, since they may hold anything in between. These notes trace an invalid
// value back to the line that stored it.

export function noteAssignment(machine: Machine, slot: number, at: SourceRange): void {
  machine.assignedAt[slot] = at
  for (const writes of machine.entryWrites) if (writes.slot === slot) writes.ranges.clear()
}

/** Notes a write to an entry of `owner`. Without a key, any entry may have changed. */
export function noteWrite(machine: Machine, owner: Value, key: Value, at: SourceRange): void {
  for (const { slot, ranges } of machine.entryWrites) {
    if (machine.globals[slot] !== owner) continue
    if (key === undefined) noteAssignment(machine, slot, at)
    else ranges.set(memberOf(key, machine.env.nodes), at)
  }
}

/** Returns the member that a key stands for, or −1. */
export function memberOf(key: Value, nodes: number): number {
  const member = toIndex(key)
  return typeof member === 'number' && isMember(member, nodes) ? member : -1
}
