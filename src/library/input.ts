/**
 * The types of the scenarios and actions that library users pass in, and the error thrown for invalid ones.
 * They are validated at run time, because they often come from JSON.
 */

import { describeError } from '../formats/describe-error.ts'
import type { Result } from '../sim/core/result.ts'

/** A scenario as it is written in a file. Every field has a default. */
export interface ScenarioInput {
  /** The address of the JSON Schema, for editors. */
  readonly $schema?: string
  /** The format version, 1. */
  readonly version?: number
  /** The rules edition whose defaults and presets apply. The default is the current one. */
  readonly rules?: number
  /** A built-in protocol or a registered one. The default is `timestamps`. */
  readonly protocol?: string
  readonly nodes?: number
  readonly seed?: number
  readonly params?: Readonly<Record<string, number | string | boolean>>
  readonly actions?: readonly (ActionInput & { readonly at: number | string })[]
  /** A script in the page's teaching language, as in a saved scenario. */
  readonly code?: { readonly text: string; readonly members?: string; readonly declares?: object }
}

/** A fault or an operator's command, such as `{ kind: 'kill', node: 3 }`. */
export interface ActionInput {
  readonly kind: string
  /** The tick at which it happens, or a time such as `'5s'`. */
  readonly at?: number | string
  readonly [field: string]: number | string | boolean | readonly (number | string)[] | undefined
}

/** Returns the value, or throws an error that says what is wrong. */
export function orThrow<T>(result: Result<T>): T {
  if (result.ok) return result.value
  throw new Error(describeError(result.error))
}
