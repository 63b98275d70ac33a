/** What the checks for likely mistakes read and return. */
import type { Identifier } from 'acorn'
import type { Declaration } from '../core/protocol.ts'
import type { WarningCode } from '../core/user-code/warning.ts'
import type { AnyNode, FunctionNode } from './parse.ts'

export interface Finding {
  readonly code: WarningCode
  readonly at: AnyNode
  readonly hint?: string | undefined
}

export interface NamedFunction {
  readonly id: Identifier
  readonly definition: FunctionNode
}

export interface Script {
  readonly protocol: Declaration
  readonly tree: AnyNode
  /** Every node of the syntax tree. */
  readonly nodes: readonly AnyNode[]
  /** The names that are declared at the top level. */
  readonly globals: readonly Identifier[]
  readonly functions: readonly NamedFunction[]
}

export function isNamed(node: AnyNode, name: string): boolean {
  return node.type === 'Identifier' && node.name === name
}
