/**
 * A program: a text in a small language that looks like TypeScript, made into functions over its tree of syntax. It is
 * never handed to the engine, so it can reach nothing but what it is given here.
 */
import { type Complaint, type ComplaintCode, packComplaint } from '../core/complaint.ts'
import type { Declaration, Env, Outgoing } from '../core/protocol.ts'
import { build } from './build.ts'
import { enter } from './calls.ts'
import type { LineListener } from './compiler.ts'
import { complaintOf, Failure, WHOLE } from './failure.ts'
import { begin, make } from './machine.ts'
import { copyValue, measure, type Value } from './value.ts'
import type { Hook } from './vocabulary.ts'

export interface Program {
  readonly text: string
  /** The names of what it keeps between two calls, in the order of `globals`. */
  readonly names: readonly string[]
  has(hook: Hook): boolean
  /** How many values one of its functions takes; 0 when it does not have it. */
  takes(hook: Hook): number
  /** Ends the program because of what it keeps under a name. */
  refuse(name: string, code: ComplaintCode, values?: Complaint['values']): never
  /**
   * Gives what it keeps its first values.
   * @throws when the program fails; `unpackComplaint` reads of the message why.
   */
  begin(env: Env): CallOutcome
  /** Calls one of its functions, if it has it; what it keeps is changed in place. Throws as `begin` does. */
  call(hook: Hook, values: readonly unknown[], globals: Value[], env: Env): CallOutcome
}

/** What came of a call. */
export interface CallOutcome {
  readonly globals: Value[]
  readonly outgoing: readonly Outgoing[]
  /** Whether the node is to begin a round at once. */
  readonly isRoundDue: boolean
}

export type Compiled =
  | { readonly ok: true; readonly program: Program }
  | { readonly ok: false; readonly complaints: readonly Complaint[] }

/** Makes a program of a text, or says all that is wrong with it; a follower hears of each line that runs. */
export function compile(
  text: string,
  declaration: Declaration,
  follower: LineListener | null = null,
): Compiled {
  const { built, complaints } = build(text, declaration, follower)
  if (built === null || complaints.length > 0) return { ok: false, complaints }
  const { context, first } = built
  const { machine, routines } = context

  const end = (failure: Failure): never => {
    throw new Error(packComplaint(complaintOf(text, failure)))
  }
  const run = (globals: Value[], env: Env, act: () => void): CallOutcome => {
    begin(machine, globals, env)
    try {
      act()
      measure(globals, WHOLE)
    } catch (error) {
      if (error instanceof Failure) end(error)
      throw error
    }
    return { globals, outgoing: machine.outgoing, isRoundDue: machine.isRoundDue }
  }

  const program: Program = {
    text,
    names: built.globals.map(({ name }) => name),
    has: (hook) => routines.has(hook),
    takes: (hook) => routines.get(hook)?.takes ?? 0,
    refuse(name, code, values) {
      const at = built.globals.find((place) => place.name === name)?.at ?? WHOLE
      return end(new Failure(at, code, { name, ...values }))
    },
    begin(env) {
      const globals: Value[] = []
      return run(globals, env, () => {
        for (const act of first) act(globals)
      })
    },
    call: (hook, values, globals, env) =>
      run(globals, env, () => {
        const routine = routines.get(hook)
        // What comes from outside may be looked at by others, and may be anything.
        const given = values.map((value) =>
          copyValue(value, WHOLE, (entries) => make(machine, entries, WHOLE)),
        )
        if (routine) enter(routine, given.slice(0, routine.takes), context, WHOLE)
      }),
  }
  return { ok: true, program }
}
