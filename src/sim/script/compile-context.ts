/** The types and scopes shared by the parts of the compiler, which turns a syntax tree into closures. */

import type { Identifier } from 'acorn'
import type { Machine } from './machine.ts'
import type { AnyNode, ClassNode } from './parse.ts'
import type { SourceRange } from './script-error.ts'
import type { Closure, Fields, Locals, Value } from './value.ts'

/** A compiled expression. */
export type Evaluate = (locals: Locals) => Value

/** A compiled statement. Returns how control flow continues. */
export type Execute = (locals: Locals) => Completion

/** One of the constants below, or `FIRST_LABEL` plus the index of the label that is being left. */
type Completion = number
export const NORMAL = 0
export const BREAK = 1
export const CONTINUE = 2
export const RETURN = 3
export const FIRST_LABEL = 4

/** A top-level function. It belongs to the program, and is no part of a node's state. */
export interface Routine {
  readonly closure: Closure
  /** The number of parameters; Infinity with a rest parameter. */
  readonly arity: number
}

/** Observes a program. One that is compiled without `step` has no tracing overhead. */
export interface LineListener {
  /** Called before a line runs, and again when a function that it called has returned. */
  readonly step?: (moment: LineMoment) => void
  readonly log?: Machine['log']
  /** Called once for each expression as it is compiled. The result is evaluated in its place. */
  readonly wrapExpression?: (node: AnyNode, evaluate: Evaluate, context: CompileContext) => Evaluate
}

export interface LineMoment {
  readonly at: SourceRange
  readonly machine: Machine
  /** The enclosing function; empty at the top level. */
  readonly routine: string
  /** The local variables in scope. */
  readonly names: readonly Binding[]
  readonly locals: Locals
  /** The number of frames around `locals`. */
  readonly depth: number
  /** The number of frames around that of the enclosing function. */
  readonly routineDepth: number
  /** Whether the line is the condition of an `if`. */
  readonly isCondition?: boolean
  /** The return value of the call that just finished. */
  readonly answer?: Value
}

/** The compiler's context at one position in the script. */
export interface CompileContext {
  readonly tree: AnyNode
  /** Whether the script keeps the legacy rules; see `legacy.ts`. */
  readonly isLegacy: boolean
  readonly machine: Machine
  readonly routines: ReadonlyMap<string, Routine>
  /** Predefined names: `self`, the parameters and the belief constants. */
  readonly predefined: ReadonlyMap<string, (machine: Machine) => Value>
  /** The constants that hold the result of a guard, by their declaration; see `guards.ts`. */
  readonly guards: Map<SourceRange, boolean | undefined>
  readonly onStep: LineListener['step']
  readonly scope: Scope
  /** The enclosing function; empty at the top level. */
  readonly routine: string
  /** The number of frames around that function's own. */
  readonly routineDepth: number
  /** The enclosing classes, innermost first. */
  readonly classes: readonly ClassNode[]
  /** Set in the members of a class with `extends`, and in their arrow functions. */
  readonly subclass: SubclassContext | undefined
  /** The enclosing labels, outermost first. */
  readonly labels: readonly string[]
  /** Function bodies are compiled last, because they may use variables that are declared below them. */
  readonly deferred: (() => void)[]
  /** The recursive entry points, passed here to avoid import cycles. */
  expression(node: AnyNode, context: CompileContext): Evaluate
  statement(node: AnyNode, context: CompileContext): Execute
}

export interface SubclassContext {
  readonly isStatic: boolean
  /** Only a constructor has this. It runs once `super(…)` has returned. */
  readonly initialiseFields?: (type: Closure, instance: Fields, at: SourceRange) => void
}

// Lexical scopes. Names are resolved to slots at compile time, so lookups at run time are by index.

export type { Locals }

/** Returns the frame that lies a number of levels further out. */
export function outerFrame(locals: Locals, levels: number): Locals {
  let frame = locals
  for (let i = 0; i < levels; i++) frame = frame[0] as Locals
  return frame
}

/** A variable and its slot. */
export interface Binding {
  readonly name: string
  readonly isGlobal: boolean
  /** The number of frames around its own. */
  readonly depth: number
  readonly slot: number
  readonly isConstant: boolean
  /** Where it was declared. */
  readonly at: SourceRange
}

/** The variables visible at one position in a script. */
interface Scope {
  /** The number of frames around this scope's own. */
  readonly depth: number
  find(name: string): Binding | undefined
  /** Declares a variable until the end of the block. A repeated `var` is the same variable. */
  declare(id: Identifier, isConstant: boolean): Binding
  /**
   * Returns a nested scope, whose variables are in this scope's frame or in a new one. `captures` collects the local
   * variables that it finds outside itself.
   */
  inner(hasFrame: boolean, captures?: Set<Binding>): Scope
  /** The variables declared in this block itself. */
  own(): readonly Binding[]
  /** The visible local variables, outermost first. */
  visible(): readonly Binding[]
  /** All visible names. */
  names(): readonly string[]
}

/** Creates a scope; without arguments, the global one. */
export function createScope(
  parent: Scope | null = null,
  frame = { depth: 0, slots: 1 },
  captures?: Set<Binding>,
): Scope {
  const own = new Map<string, Binding>()
  const isGlobal = parent === null
  const { depth } = frame
  const scope: Scope = {
    depth,
    find(name) {
      if (own.has(name)) return own.get(name)
      const binding = parent?.find(name)
      if (binding && !binding.isGlobal) captures?.add(binding)
      return binding
    },
    declare(id, isConstant) {
      const { name } = id
      const slot = isGlobal ? own.size : frame.slots++
      const binding = own.get(name) ?? { name, isGlobal, depth, slot, isConstant, at: id }
      own.set(name, binding)
      return binding
    },
    inner: (hasFrame, found) => createScope(scope, hasFrame ? { depth: depth + 1, slots: 1 } : frame, found),
    own: () => [...own.values()],
    visible: () =>
      isGlobal ? [] : [...parent.visible().filter(({ name }) => !own.has(name)), ...own.values()],
    names: () => [...own.keys(), ...(parent?.names() ?? [])],
  }
  return scope
}
