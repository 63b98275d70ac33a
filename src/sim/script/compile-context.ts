/** The types and scopes shared by the parts of the compiler, which turns a syntax tree into closures. */

import type { Identifier } from 'acorn'
import type { Machine } from './machine.ts'
import type { AnyNode } from './parse.ts'
import { fail, type SourceRange } from './script-error.ts'
import type { Value } from './value.ts'

/** A compiled expression. */
export type Evaluate = (locals: Locals) => Value

/** A compiled statement. Returns how control flow continues. */
export type Execute = (locals: Locals) => Completion

type Completion = typeof NORMAL | typeof BREAK | typeof CONTINUE | typeof RETURN
export const NORMAL = 0
export const BREAK = 1
export const CONTINUE = 2
export const RETURN = 3

/** A function defined by the script. */
export interface ScriptFunction {
  readonly name: string
  /** The number of parameters. */
  readonly arity: number
  /** Its syntax depth, which estimates its use of the JavaScript stack. */
  readonly levels: number
  /** Set after all functions are declared, since any may call any other. */
  body: Execute
}

/** Observes a program line by line. A program compiled without one has no tracing overhead. */
export interface LineListener {
  /** Called before a line runs, and again when a function that it called has returned. */
  step(moment: LineMoment): void
}

export interface LineMoment {
  readonly at: SourceRange
  readonly machine: Machine
  /** The enclosing function; empty at the top level. */
  readonly routine: string
  /** The local variables in scope. */
  readonly names: readonly Binding[]
  readonly locals: Locals
  /** The return value of the call that just finished. */
  readonly answer?: Value
}

/** The compiler's context at one position in the script. */
export interface CompileContext {
  readonly text: string
  readonly machine: Machine
  readonly routines: ReadonlyMap<string, ScriptFunction>
  /** Predefined names: `self`, the parameters and the belief constants. */
  readonly predefined: ReadonlyMap<string, (machine: Machine) => Value>
  /** Whether a name is reserved by a function, builtin or predefined name. */
  isTaken(name: string): boolean
  readonly listener: LineListener | null
  readonly scope: Scope
  /** The enclosing function; empty at the top level. */
  readonly routine: string
  /** The recursive entry points, passed here to avoid import cycles. */
  expression(node: AnyNode, context: CompileContext): Evaluate
  statement(node: AnyNode, context: CompileContext): Execute
}

// Lexical scopes. Names are resolved to slots at compile time, so lookups at run time are by index.

/** A variable and its slot. */
export interface Binding {
  readonly name: string
  readonly isGlobal: boolean
  readonly slot: number
  readonly isConstant: boolean
  /** Where it was declared. */
  readonly at: SourceRange
}

/** The variables visible at one position in a script. */
interface Scope {
  find(name: string): Binding | undefined
  /** Declares a variable until the end of the block. */
  declare(id: Identifier, isConstant: boolean): Binding
  /** Returns a nested block scope. */
  inner(): Scope
  /** The variables declared in this block itself. */
  own(): readonly Binding[]
  /** The visible local variables, outermost first. */
  visible(): readonly Binding[]
  /** All visible names. */
  names(): readonly string[]
}

/** The slots shared by a function's blocks, or by the top level. */
interface SlotSpace {
  readonly isGlobal: boolean
  /** Whether a name is reserved. */
  isTaken(name: string): boolean
  /** The number of slots allocated. */
  slots: number
}

/** Creates the global scope. */
export function outerScope(isTaken: (name: string) => boolean): Scope {
  return createScope(null, { isGlobal: true, isTaken, slots: 0 })
}

/** Creates a function's scope inside the global one. */
export function functionScope(outer: Scope, isTaken: (name: string) => boolean): Scope {
  return createScope(outer, { isGlobal: false, isTaken, slots: 0 })
}

function createScope(parent: Scope | null, space: SlotSpace): Scope {
  const own = new Map<string, Binding>()
  const { isGlobal } = space
  const scope: Scope = {
    find: (name) => own.get(name) ?? parent?.find(name),
    declare(id, isConstant) {
      const { name } = id
      if (own.has(name) || space.isTaken(name)) fail(id, 'taken-name', { name })
      const binding = { name, isGlobal, slot: space.slots++, isConstant, at: id }
      own.set(name, binding)
      return binding
    },
    inner: () => createScope(scope, space),
    own: () => [...own.values()],
    visible: () =>
      isGlobal ? [] : [...(parent?.visible() ?? []).filter(({ name }) => !own.has(name)), ...own.values()],
    names: () => [...own.keys(), ...(parent?.names() ?? [])],
  }
  return scope
}

/** A function's local variables, by slot. */
export type Locals = Value[]
