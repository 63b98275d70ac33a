/**
 * Compiles a script in the teaching language, a subset of JavaScript, into closures over its syntax
 * tree. The source is never evaluated, so it can reach only what it is given here.
 */

import type { Identifier, Program as Tree } from 'acorn'
import { tableOf } from '../core/members/holding.ts'
import type { Declaration, Env, Outgoing } from '../core/protocol.ts'
import { type Diagnostic, type DiagnosticCode, packDiagnostic } from '../core/user-code/diagnostic.ts'
import {
  type Binding,
  type CompileContext,
  createScope,
  type Execute,
  type LineListener,
  type Routine,
} from './compile-context.ts'
import { compileExpression } from './expressions.ts'
import { compileCode, declaredNames, findThis, hoistVariables } from './functions.ts'
import { isLegacyScript } from './legacy.ts'
import { atEndlessLoop } from './loops.ts'
import { allocate, createMachine, type Machine, resetMachine } from './machine.ts'
import { atMisspelling } from './misspelling.ts'
import { reviveFunctions, settleState } from './node-state.ts'
import { descendantsOf, type FunctionNode, isFunction, keyNameOf, parseScript } from './parse.ts'
import { HOOKS, type Hook, isHook, predefinedNames, SPECIAL_GLOBALS } from './script-api.ts'
import { fail, NO_RANGE, refuse, ScriptError, toDiagnostic } from './script-error.ts'
import { compileStatement } from './statements.ts'
import { Closure, copyValue, holdsClosure, MEMBERS, type Value } from './value.ts'

export interface Program {
  readonly text: string
  /** The names of the global variables, in the order of `globals`. */
  readonly names: readonly string[]
  has(hook: Hook): boolean
  /** Returns a hook's number of parameters, or 0 if it is not defined. */
  arity(hook: Hook): number
  /** Ends the program with an error at the line that last wrote a global, or its entry for a member. */
  failAtGlobal(name: string, code: DiagnosticCode, values?: Diagnostic['values'], member?: number): never
  /** Restores the functions and classes in a clone of the globals, in place. A call does this itself. */
  revive(globals: Value[]): void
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
    const mistake = atEndlessLoop(failure, machine) ?? atMisspelling(failure, context.tree, text, machine)
    throw new Error(packDiagnostic(toDiagnostic(text, mistake ?? failure)))
  }
  /** The states whose functions belong to this program. Any other has been cloned. */
  const revived = new WeakSet<Value[]>()
  const revive = (globals: Value[]): void => {
    if (revived.has(globals)) return
    reviveFunctions(globals, machine.codes)
    revived.add(globals)
  }
  const run = (globals: Value[], env: Env, act: () => void): CallOutcome => {
    revive(globals)
    resetMachine(machine, globals, env)
    try {
      act()
      settleState(globals, machine.longStringAt)
    } catch (error) {
      if (error instanceof ScriptError) end(withMissedRead(error, text, machine))
      throw error
    }
    return { globals, outgoing: machine.outgoing, isRoundDue: machine.isRoundDue }
  }

  const argumentsFor = (hook: Hook, values: Value[], globals: readonly Value[]): Value[] => {
    if (hook === 'resume') {
      // The variables from before a restart belong to the classes that have just been declared again.
      reviveFunctions(values, machine.codes, globals.filter(isClassValue))
      // A copy would part them from the instances that share them. Plain data is copied, as existing runs depend on.
      if (holdsClosure(values)) return values
    }
    // Arguments may be shared with other nodes, and may not be values of the language.
    const spend = (entries: number): void => allocate(machine, entries, NO_RANGE)
    return values.map((value) =>
      copyValue(value, NO_RANGE, spend, { noValue: machine.noValue, keepsErrors: true }),
    )
  }

  const program: Program = {
    text,
    names: built.globals.map(({ name }) => name),
    has: (hook) => routines.has(hook) && isHook(hook, declaration),
    arity: (hook) => routines.get(hook)?.arity ?? 0,
    failAtGlobal(name, code, values, member) {
      const slot = program.names.indexOf(name)
      const writes = machine.entryWrites.find((one) => one.slot === slot)
      const written = member === undefined ? undefined : writes?.ranges.get(member)
      const at = written ?? machine.assignedAt[slot] ?? built.globals[slot]?.at ?? NO_RANGE
      return end(new ScriptError(at, code, { name, ...values }))
    },
    revive,
    begin(env) {
      const globals: Value[] = []
      return run(globals, env, () => {
        for (const act of first) act([])
      })
    },
    call: (hook, values, globals, env) =>
      run(globals, env, () => {
        const given = argumentsFor(hook, values as Value[], globals)
        routines.get(hook)?.closure.call(given, NO_RANGE)
      }),
  }
  return { ok: true, program }
}

function isClassValue(value: Value): value is Closure {
  return value instanceof Closure && value[MEMBERS] !== undefined
}

/** If `undefined` was misused after a read outside a list, names that read as its likely source. */
function withMissedRead(error: ScriptError, text: string, { missedRead }: Machine): ScriptError {
  if (missedRead === null || error.values.found !== 'undefined') return error
  const { at, index, length } = missedRead
  const { line, piece } = toDiagnostic(text, new ScriptError(at, 'no-entry'))
  const source = { readLine: line, read: piece, length, ...(Number.isFinite(index) && { index }) }
  return new ScriptError(error.at, error.code, { ...error.values, ...source })
}

// Compiles a whole script into its functions and globals.

/** The compiled parts of a program. */
interface CompiledParts {
  readonly context: CompileContext
  /** The global variables, by slot. */
  readonly globals: readonly Binding[]
  /** The top-level statements. */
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
  const { context, routines } = createContext(tree, declaration, follower)
  const { scope, machine } = context
  const { functions, statements } = splitTopLevel(tree)
  const bodies: CompileContext['deferred'][] = []
  const compilePart = (act: (context: CompileContext) => void): void => {
    attempt(() => {
      const deferred: CompileContext['deferred'] = []
      act({ ...context, deferred })
      bodies.push(deferred)
    })
  }

  for (const [id, node] of functions)
    compilePart((part) => routines.set(id.name, compileRoutine(id, node, part, declaration)))
  for (const node of statements) hoistVariables(node, context)
  const first: Execute[] = []
  for (const node of statements) {
    compilePart((part) => first.push(compileStatement(node, part)))
    // Even a faulty declaration declares its names, or each use of them would be another error.
    if (node.type === 'VariableDeclaration') for (const id of declaredNames(node)) scope.declare(id, false)
    if (node.type === 'ClassDeclaration') scope.declare(node.id, false)
  }
  for (const deferred of bodies)
    attempt(() => {
      for (const compileBody of deferred) compileBody()
    })
  const table = tableOf(declaration)
  const initial = table ? emptyColumn(table.rows) : '{}'
  for (const name of table?.variables ?? [SPECIAL_GLOBALS.stamps])
    attempt(
      () =>
        scope.find(name) ??
        fail(NO_RANGE, 'missing-name', { name, initial, isField: Number(isField(name, tree)) }),
    )

  const globals = scope.own()
  machine.randomSlot = globals.length
  for (const { name, slot } of globals)
    if (name === SPECIAL_GLOBALS.stamps || name === SPECIAL_GLOBALS.beliefs)
      machine.entryWrites.push({ slot, ranges: new Map() })
  return { built: { context, globals, first }, diagnostics }
}

/** Whether a script has a field of that name, as a class that stands for the node would. */
function isField(name: string, tree: Tree): boolean {
  return descendantsOf(tree).some(
    (node) =>
      node.type === 'MemberExpression' &&
      node.object.type === 'ThisExpression' &&
      keyNameOf(node.property) === name,
  )
}

/** The source of a valid first value for a variable of a node table. */
function emptyColumn(rows: number): string {
  return rows > 1 ? `Array(${rows}).fill(0)` : '0'
}

function createContext(
  tree: Tree,
  declaration: Declaration,
  listener: LineListener | null,
): { readonly context: CompileContext; readonly routines: Map<string, Routine> } {
  const routines = new Map<string, Routine>()
  const isLegacy = isLegacyScript(tree, declaration)
  const wrap = listener?.wrapExpression
  const context: CompileContext = {
    tree,
    isLegacy,
    routines,
    predefined: predefinedNames(declaration),
    onStep: listener?.step,
    routine: '',
    routineDepth: 0,
    classes: [],
    subclass: undefined,
    guards: new Map(),
    labels: [],
    deferred: [],
    machine: createMachine(declaration, { noValue: isLegacy ? null : undefined, log: listener?.log }),
    scope: createScope(),
    expression: wrap ? (node, inner) => wrap(node, compileExpression(node, inner), inner) : compileExpression,
    statement: compileStatement,
  }
  return { context, routines }
}

/** Separates the top-level functions, including those written as `const f = () => …`, from the statements. */
function splitTopLevel({ body }: Tree): {
  functions: Map<Identifier, FunctionNode>
  statements: Tree['body']
} {
  const functions = new Map<Identifier, FunctionNode>()
  const statements: Tree['body'] = []
  for (const node of body) {
    if (node.type === 'FunctionDeclaration') functions.set(node.id, node)
    else if (node.type === 'VariableDeclaration') {
      const declarations: typeof node.declarations = []
      for (const one of node.declarations) {
        if (one.id.type === 'Identifier' && one.init && isFunction(one.init)) functions.set(one.id, one.init)
        else declarations.push(one)
      }
      if (declarations.length > 0) statements.push({ ...node, declarations })
    } else statements.push(node)
  }
  return { functions, statements }
}

function compileRoutine(
  id: Identifier,
  node: FunctionNode,
  context: CompileContext,
  declaration: Declaration,
): Routine {
  const { name } = id
  const count = node.params.length
  if (isHook(name, declaration) && count > HOOKS[name])
    fail(id, 'arguments', { name, count, least: 0, most: HOOKS[name] })
  const use = isHook(name, declaration) && findThis(node)
  if (use) refuse(use, 'global-this')
  const hasRest = node.params.at(-1)?.type === 'RestElement'
  const code = compileCode(node, context, { name })
  code.shared = new Closure(code, [])
  return { closure: code.shared, arity: hasRest ? Number.POSITIVE_INFINITY : count }
}
