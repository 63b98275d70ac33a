/** Types shared by the parts of the compiler, which turns a syntax tree into closures. */

import type { Machine } from './machine.ts'
import type { AnyNode } from './parse.ts'
import type { Binding, Locals, Scope } from './scope.ts'
import type { SourceRange } from './script-error.ts'
import type { Value } from './value.ts'

/** A compiled expression. */
export type Evaluate = (locals: Locals) => Value

/** A compiled statement. Returns how control flow continues. */
export type Execute = (locals: Locals) => Completion

export type Completion = typeof NORMAL | typeof BREAK | typeof CONTINUE | typeof RETURN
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
