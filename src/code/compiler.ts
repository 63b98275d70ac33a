/** What the parts of a program share while it is made of a tree of syntax. */
import type { Stretch } from './failure.ts'
import type { Machine } from './machine.ts'
import type { AnyNode } from './parse.ts'
import type { Binding, Locals, Scope } from './scope.ts'
import type { Value } from './value.ts'

/** Computes a value. */
export type Evaluate = (locals: Locals) => Value

/** Does something, and says how it goes on. */
export type Act = (locals: Locals) => Next

export type Next = typeof GO_ON | typeof BREAK | typeof CONTINUE | typeof RETURN
export const GO_ON = 0
export const BREAK = 1
export const CONTINUE = 2
export const RETURN = 3

/** A function of the text. */
export interface Routine {
  readonly name: string
  /** How many values it takes. */
  readonly takes: number
  /** The levels of syntax that it adds to the engine's stack. */
  readonly levels: number
  /** Set once all functions are known, for each may call any. */
  body: Act
}

/** Somebody who follows a program line by line. Without one a program is made that does not know of it. */
export interface LineListener {
  /** What stands there is about to run, or to go on because a function that it called has answered. */
  step(moment: LineMoment): void
}

export interface LineMoment {
  readonly at: Stretch
  readonly machine: Machine
  /** The function that it is in; empty outside of functions. */
  readonly routine: string
  /** The function's own names that are known there. */
  readonly names: readonly Binding[]
  readonly locals: Locals
  /** What the function answered that was called. */
  readonly answer?: Value
}

/** What is known where a piece of a text is compiled. */
export interface Context {
  readonly text: string
  readonly machine: Machine
  readonly routines: ReadonlyMap<string, Routine>
  /** Names that the node is told the values of: itself, the parameters, what can be believed. */
  readonly given: ReadonlyMap<string, (machine: Machine) => Value>
  /** Whether a name means something already, wherever it stands. */
  isTaken(name: string): boolean
  readonly follower: LineListener | null
  readonly scope: Scope
  /** The function around it; empty outside of functions. */
  readonly routine: string
  /** Compiles what computes a value, and what does something; here, so that no two files need each other. */
  expression(node: AnyNode, context: Context): Evaluate
  statement(node: AnyNode, context: Context): Act
}
