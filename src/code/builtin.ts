import type { SourceRange } from './failure.ts'
import type { Machine } from './machine.ts'
import type { Value } from './value.ts'

/** A built-in function of the teaching language. */
export interface Builtin {
  /** The minimum and maximum number of arguments. */
  readonly arity: readonly [number, number]
  run(given: readonly Value[], machine: Machine, at: SourceRange): Value
}
