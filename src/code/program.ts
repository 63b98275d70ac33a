/**
 * Compiles a script in the teaching language, which looks like TypeScript, into closures over its syntax
 * tree. The source is never evaluated, so it can reach only what it is given here.
 */
import { type Diagnostic, type DiagnosticCode, packDiagnostic } from '../core/complaint.ts'
import type { Declaration, Env, Outgoing } from '../core/protocol.ts'
import { compileParts } from './build.ts'
import { callFunction } from './calls.ts'
import type { LineListener } from './compiler.ts'
import { NO_RANGE, ScriptError, toDiagnostic } from './failure.ts'
import { allocate, resetMachine } from './machine.ts'
import { checkStateSize, copyValue, type Value } from './value.ts'
import type { Hook } from './vocabulary.ts'

export interface Program {
  readonly text: string
  /** The names of the global variables, in the order of `globals`. */
  readonly names: readonly string[]
  has(hook: Hook): boolean
  /** Returns a hook's number of parameters, or 0 if it is not defined. */
  arity(hook: Hook): number
  /** Ends the program with an error at the declaration of a global. */
  failAtGlobal(name: string, code: DiagnosticCode, values?: Diagnostic['values']): never
  /** Initialises the globals. If the program fails, throws an error that `unpackDiagnostic` can decode. */
  begin(env: Env): CallOutcome
  /** Calls a hook if it is defined, mutating `globals`. Throws like `begin`. */
  call(hook: Hook, values: readonly unknown[], globals: Value[], env: Env): CallOutcome
}

/** The result of a call. */
export interface CallOutcome {
  readonly globals: Value[]
  readonly outgoing: readonly Outgoing[]
  /** Whether the script asked to start a round immediately. */
  readonly isRoundDue: boolean
}

export type Compiled =
  | { readonly ok: true; readonly program: Program }
  | { readonly ok: false; readonly complaints: readonly Diagnostic[] }

/** Compiles a script, or returns its diagnostics. The optional listener sees each line as it runs. */
export function compile(
  text: string,
  declaration: Declaration,
  follower: LineListener | null = null,
): Compiled {
  const { built, complaints } = compileParts(text, declaration, follower)
  if (built === null || complaints.length > 0) return { ok: false, complaints }
  const { context, first } = built
  const { machine, routines } = context

  const end = (failure: ScriptError): never => {
    throw new Error(packDiagnostic(toDiagnostic(text, failure)))
  }
  const run = (globals: Value[], env: Env, act: () => void): CallOutcome => {
    resetMachine(machine, globals, env)
    try {
      act()
      checkStateSize(globals, NO_RANGE)
    } catch (error) {
      if (error instanceof ScriptError) end(error)
      throw error
    }
    return { globals, outgoing: machine.outgoing, isRoundDue: machine.isRoundDue }
  }

  const program: Program = {
    text,
    names: built.globals.map(({ name }) => name),
    has: (hook) => routines.has(hook),
    arity: (hook) => routines.get(hook)?.arity ?? 0,
    failAtGlobal(name, code, values) {
      const at = built.globals.find((binding) => binding.name === name)?.at ?? NO_RANGE
      return end(new ScriptError(at, code, { name, ...values }))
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
        // Copy the arguments: they may be shared with other nodes, and may not be values of the language.
        const given = values.map((value) =>
          copyValue(value, NO_RANGE, (entries) => allocate(machine, entries, NO_RANGE)),
        )
        if (routine) callFunction(routine, given.slice(0, routine.arity), context, NO_RANGE)
      }),
  }
  return { ok: true, program }
}
