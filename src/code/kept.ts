/** Reads the globals that the simulator interprets: the member list and the timers. */
import { ABSENT, type Members, UNKNOWN } from '../core/belief.ts'
import type { Declaration, Env } from '../core/protocol.ts'
import type { Program } from './program.ts'
import { isTable, type Table, type Value, valueKind } from './value.ts'
import { SPECIAL_GLOBALS } from './vocabulary.ts'

export interface SpecialGlobals {
  isAwake(globals: readonly Value[]): boolean
  /** Returns a timer's value, or Infinity if it is not set. */
  time(globals: readonly Value[], name: string): number
  /** Whether a timer has expired. It fires once and must then be set again. */
  fires(globals: Value[], name: string, hasExpired: (time: number) => boolean): boolean
  /** @throws if the member list is invalid. */
  members(globals: readonly Value[], env: Env): Members
}

/** Resolves these globals for a program. */
export function createSpecialGlobals(program: Program, { beliefs, notes = [] }: Declaration): SpecialGlobals {
  const slotOf = (name: string): number => program.names.indexOf(name)
  const validBeliefs = [UNKNOWN, ...beliefs]

  /** Reads a global that must hold one valid number per member. */
  const tableOf = (
    globals: readonly Value[],
    name: string,
    nodes: number,
    isValid: (entry: number) => boolean,
  ): Table => {
    const table = globals[slotOf(name)] ?? null
    if (!isTable(table) || table.length !== nodes) return program.failAtGlobal(name, 'not-per-member')
    const wrong = table.find((entry) => !isValid(entry))
    if (wrong !== undefined) program.failAtGlobal(name, 'not-to-be-shown', { value: wrong })
    return table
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
    members: (globals, env) => ({
      stamps: tableOf(globals, SPECIAL_GLOBALS.stamps, env.nodes, isStamp),
      beliefs: Uint8Array.from(
        tableOf(globals, SPECIAL_GLOBALS.beliefs, env.nodes, (belief) => validBeliefs.includes(belief)),
      ),
      ...(notes.length > 0 && { notes: notes.map((name) => noteOf(globals, name, env)) }),
    }),
  }
}

function isStamp(stamp: number): boolean {
  return Number.isSafeInteger(stamp) || stamp === ABSENT
}

function isInt32(value: number): boolean {
  return (value | 0) === value
}
