/** What a text keeps under the names that others look at: its member list, and when it wants to be woken. */
import { ABSENT, type Members, UNKNOWN } from '../core/belief.ts'
import type { Declaration, Env } from '../core/protocol.ts'
import type { Program } from './program.ts'
import { isTable, kindOf, type Table, type Value } from './value.ts'
import { SHOWN } from './vocabulary.ts'

export interface KeptNames {
  isAwake(globals: readonly Value[]): boolean
  /** A time that it keeps; without one, the end of all time. */
  time(globals: readonly Value[], name: string): number
  /** Whether such a time has come. It rings once, and then has to be set anew. */
  rings(globals: Value[], name: string, hasCome: (time: number) => boolean): boolean
  /** @throws when the member list is none. */
  members(globals: readonly Value[], env: Env): Members
}

/** Finds out where a program keeps what. */
export function createKept(program: Program, { beliefs, notes = [] }: Declaration): KeptNames {
  const slotOf = (name: string): number => program.names.indexOf(name)
  const believable = [UNKNOWN, ...beliefs]

  /** A list with a number for each member, each of which must be one that can be shown. */
  const tableOf = (
    globals: readonly Value[],
    name: string,
    nodes: number,
    isRight: (entry: number) => boolean,
  ): Table => {
    const table = globals[slotOf(name)] ?? null
    if (!isTable(table) || table.length !== nodes) return program.refuse(name, 'not-per-member')
    const wrong = table.find((entry) => !isRight(entry))
    if (wrong !== undefined) program.refuse(name, 'not-to-be-shown', { value: wrong })
    return table
  }
  /** A note of the node itself is one number; of the others, one for each. */
  const noteOf = (globals: readonly Value[], name: string, { self, nodes }: Env): Int32Array => {
    const note = globals[slotOf(name)] ?? null
    if (typeof note !== 'number')
      return note === null ? new Int32Array(nodes) : Int32Array.from(tableOf(globals, name, nodes, isInt32))
    if (!isInt32(note)) program.refuse(name, 'not-to-be-shown', { value: note })
    const values = new Int32Array(nodes)
    values[self] = note
    return values
  }

  return {
    isAwake: (globals) => globals[slotOf(SHOWN.awake)] !== false,
    time(globals, name) {
      const time = globals[slotOf(name)] ?? Number.POSITIVE_INFINITY
      return typeof time === 'number'
        ? time
        : program.refuse(name, 'wrong-kind', { found: kindOf(time), wanted: 'number' })
    },
    rings(globals, name, hasCome) {
      const slot = slotOf(name)
      if (slot < 0 || !hasCome(this.time(globals, name))) return false
      globals[slot] = Number.POSITIVE_INFINITY
      return true
    },
    members: (globals, env) => ({
      stamps: tableOf(globals, SHOWN.stamps, env.nodes, isStamp),
      beliefs: Uint8Array.from(
        tableOf(globals, SHOWN.beliefs, env.nodes, (belief) => believable.includes(belief)),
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
