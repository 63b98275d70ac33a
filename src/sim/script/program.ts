/**
 * Compiles a script in the teaching language, which looks like TypeScript, into closures over its syntax
 * tree. The source is never evaluated, so it can reach only what it is given here.
 */

import type { FunctionDeclaration, Program as Tree } from 'acorn'
import { type Diagnostic, type DiagnosticCode, packDiagnostic } from '../core/diagnostic.ts'
import type { Declaration, Env, Outgoing } from '../core/protocol.ts'
import { BUILTINS } from './builtins.ts'
import { callFunction } from './calls.ts'
import {
  type Binding,
  type CompileContext,
  type Execute,
  functionScope,
  type LineListener,
  outerScope,
  type ScriptFunction,
} from './compile-context.ts'
import { compileExpression } from './expressions.ts'
import { allocate, createMachine, resetMachine } from './machine.ts'
import { type AnyNode, depthOf, parseScript } from './parse.ts'
import {
  HOOKS,
  type Hook,
  isHook,
  predefinedNames,
  REDEFINABLE_NAMES,
  SPECIAL_GLOBALS,
} from './script-api.ts'
import { fail, NO_RANGE, ScriptError, toDiagnostic } from './script-error.ts'
import { compileStatement } from './statements.ts'
import { checkStateSize, copyValue, type Value } from './value.ts'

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
interface CallOutcome {
  readonly globals: Value[]
  readonly outgoing: readonly Outgoing[]
  /** Whether the script asked to start a round immediately. */
  readonly isRoundDue: boolean
}

export type Compiled =
  | { readonly ok: true; readonly program: Program }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] }

/** Compiles a script, or returns its diagnostics. The optional listener sees each line as it runs. */
export function compile(
  text: string,
  declaration: Declaration,
  follower: LineListener | null = null,
): Compiled {
  const { built, diagnostics } = compileParts(text, declaration, follower)
  if (built === null || diagnostics.length > 0) return { ok: false, diagnostics }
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
    has: (hook) => routines.has(hook) && isHook(hook, declaration),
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

// Compiles a whole script into its functions and globals.

/** The compiled parts of a program. */
interface CompiledParts {
  readonly context: CompileContext
  /** The global variables, by slot. */
  readonly globals: readonly Binding[]
  /** The globals' initialisers. */
  readonly first: readonly Execute[]
}

/**
 * Compiles as much of a script as possible and collects the errors: at most one per function, since a second
 * often follows from the first.
 */
function compileParts(
  text: string,
  declaration: Declaration,
  follower: LineListener | null,
): { readonly built: CompiledParts | null; readonly diagnostics: readonly Diagnostic[] } {
  const diagnostics: Diagnostic[] = []
  const attempt = <T>(act: () => T): T | null => {
    try {
      return act()
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error
      diagnostics.push(toDiagnostic(text, error))
      return null
    }
  }
  const tree = attempt(() => parseScript(text))
  if (tree === null) return { built: null, diagnostics }
  const { context, routines } = createContext(text, declaration, follower)
  const functions = functionsOf(tree)
  for (const node of functions) attempt(() => declareFunction(node, context, routines, declaration))
  const first = tree.body
    .filter((node) => node.type !== 'FunctionDeclaration')
    .flatMap((node) => attempt(() => compileTopLevel(node, context)) ?? [])
  for (const node of functions) attempt(() => compileBody(node, context))
  for (const name of declaration.table?.variables ?? [SPECIAL_GLOBALS.stamps, SPECIAL_GLOBALS.beliefs])
    attempt(() => context.scope.find(name) ?? fail(NO_RANGE, 'missing-name', { name }))
  return { built: { context, globals: context.scope.own(), first }, diagnostics }
}

function createContext(
  text: string,
  declaration: Declaration,
  listener: LineListener | null,
): { readonly context: CompileContext; readonly routines: Map<string, ScriptFunction> } {
  const routines = new Map<string, ScriptFunction>()
  const predefined = predefinedNames(declaration)
  const isTaken = (name: string): boolean =>
    routines.has(name) ||
    ((predefined.has(name) || Object.hasOwn(BUILTINS, name)) && !REDEFINABLE_NAMES.includes(name))
  const context: CompileContext = {
    text,
    routines,
    predefined,
    isTaken,
    listener,
    routine: '',
    machine: createMachine(declaration),
    scope: outerScope(isTaken),
    expression: compileExpression,
    statement: compileStatement,
  }
  return { context, routines }
}

function functionsOf({ body }: Tree): readonly FunctionDeclaration[] {
  return body.filter((node): node is FunctionDeclaration => node.type === 'FunctionDeclaration')
}

/** Declares a function before any body is compiled, so that it can be called from above. */
function declareFunction(
  node: FunctionDeclaration,
  context: CompileContext,
  routines: Map<string, ScriptFunction>,
  declaration: Declaration,
): void {
  const { id, params, async, generator } = node
  const { name } = id
  if (async || generator) fail(node, 'not-in-language')
  if (context.isTaken(name)) fail(id, 'taken-name', { name })
  const max = isHook(name, declaration) ? HOOKS[name] : params.length
  if (params.length > max) fail(id, 'arguments', { name, count: params.length, least: 0, most: max })
  const levels = depthOf(node)
  routines.set(name, { name, arity: params.length, levels, body: () => 0 })
}

/** Compiles a top-level statement. Only variable declarations are allowed. */
function compileTopLevel(node: AnyNode, context: CompileContext): Execute {
  return node.type === 'VariableDeclaration' ? context.statement(node, context) : fail(node, 'only-functions')
}

function compileBody({ id, params, body }: FunctionDeclaration, outer: CompileContext): void {
  const routine = outer.routines.get(id.name)
  if (routine === undefined) return
  const scope = functionScope(outer.scope, outer.isTaken)
  for (const param of params) {
    if (param.type === 'Identifier') scope.declare(param, false)
    else fail(param, 'not-in-language')
  }
  routine.body = outer.statement(body, { ...outer, scope, routine: id.name })
}
