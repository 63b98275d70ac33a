/** The interpreter's state during one call: the node's globals, its environment and the remaining fuel. */
import type { Dice } from '../core/dice.ts'
import type { Env, Outgoing } from '../core/protocol.ts'
import { fail, type Stretch } from './failure.ts'
import { fuelFor, LONGEST_LIST, LONGEST_STRING, MOST_LEVELS } from './limits.ts'
import type { Value } from './value.ts'

/** Shared by all nodes of a thread, since only one runs at a time. Mutated in place. */
export interface Machine {
  /** The global variables, by slot. */
  globals: Value[]
  env: Env
  /** The names of the message kinds. */
  readonly kinds: readonly string[]
  /** The messages sent in this call. */
  outgoing: Outgoing[]
  /** The RNG streams opened in this call, by purpose. */
  readonly streams: Map<string, Dice>
  /** Whether the script asked to start a round immediately. */
  isRoundDue: boolean
  fuel: number
  /** The current stack depth, in syntax levels. */
  levels: number
  /** The return value of the last function to finish. */
  returnValue: Value
}

/** Creates a machine. `resetMachine` prepares it for each call. */
export function createMachine(kinds: readonly string[]): Machine {
  return {
    kinds,
    globals: [],
    outgoing: [],
    streams: new Map(),
    isRoundDue: false,
    fuel: 0,
    levels: 0,
    returnValue: null,
    // Replaced before anything runs.
    env: {} as Env,
  }
}

/** Prepares the machine for a call. */
export function begin(machine: Machine, globals: Value[], env: Env): void {
  Object.assign(machine, {
    globals,
    env,
    isRoundDue: false,
    fuel: fuelFor(env.nodes),
    levels: 0,
    returnValue: null,
    outgoing: [],
  })
  machine.streams.clear()
}

/** Consumes fuel, and ends the program if it runs out. */
export function spend(machine: Machine, steps: number, at: Stretch): void {
  machine.fuel -= steps
  if (machine.fuel < 0) fail(at, 'too-many-steps', { maximum: fuelFor(machine.env.nodes) })
}

/** Checks the size of a list or record and consumes fuel for it, before it is allocated. */
export function make(machine: Machine, entries: number, at: Stretch): void {
  if (entries > LONGEST_LIST) fail(at, 'too-large', { what: 'list', maximum: LONGEST_LIST })
  spend(machine, entries + 1, at)
}

/** Returns the string, or ends the program if it is too long. */
export function short(text: string, at: Stretch): string {
  if (text.length > LONGEST_STRING) fail(at, 'too-large', { what: 'text', maximum: LONGEST_STRING })
  return text
}

/** Adds to the stack depth, and ends the program on overflow. */
export function descend(machine: Machine, levels: number, at: Stretch): void {
  machine.levels += levels
  if (machine.levels > MOST_LEVELS) fail(at, 'too-many-calls')
}

/** Returns the RNG for a purpose. The stream lasts for the whole call, so successive draws differ. */
export function diceFor(machine: Machine, purpose: string): Dice {
  let dice = machine.streams.get(purpose)
  if (dice === undefined) {
    dice = machine.env.dice(purpose)
    machine.streams.set(purpose, dice)
  }
  return dice
}
