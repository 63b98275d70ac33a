/** Finds the expressions of a script that choose between two courses, and writes them with their values. */
import { ABSENT } from '../../core/members/belief.ts'
import type { CompileContext } from '../compile-context.ts'
import { freeName } from '../names.ts'
import { type AnyNode, childrenOf, descendantsOf } from '../parse.ts'
import { isNullish, isPrimitive, toIndex, type Value } from '../value.ts'

/** The latest value of each expression. */
export type Values = ReadonlyMap<AnyNode, Value>

/**
 * How an expression's value is used: as the test of a branch or a loop, as a value with a fallback after `||` or `??`,
 * as the choice of `max` or `min`, or in some other way.
 */
export type Role = 'branch' | 'loop' | 'or' | 'nullish' | 'extreme' | 'value'

const EXTREMES: ReadonlySet<string | undefined> = new Set(['max', 'min', 'Math.max', 'Math.min'])
const LOGICAL_ROLES = { '&&': 'branch', '||': 'or', '??': 'nullish' } as const
const MAY_BE_BOOLEAN = new Set(['BinaryExpression', 'LogicalExpression', 'CallExpression'])

/** Returns the roles that expressions have because of their place in a script. */
export function findTests(tree: AnyNode): ReadonlyMap<AnyNode, Role> {
  const roles = new Map<AnyNode, Role>()
  for (const node of descendantsOf(tree)) {
    if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') roles.set(node.test, 'branch')
    else if (node.type === 'LogicalExpression') roles.set(node.left, LOGICAL_ROLES[node.operator])
    else if (node.type !== 'SwitchCase' && 'test' in node && node.test) roles.set(node.test, 'loop')
  }
  return roles
}

/** Returns the role of an expression that is no test, or null if it cannot be a condition. */
export function roleOfValue(node: AnyNode, context: CompileContext): Role | null {
  if (node.type === 'CallExpression' && EXTREMES.has(freeName(node.callee, context))) return 'extreme'
  return MAY_BE_BOOLEAN.has(node.type) || isNegation(node) ? 'value' : null
}

/** Returns a value that takes the other course, or the same value if there is none. */
export function opposite(node: AnyNode, role: Role, value: Value, values: Values): Value {
  if (role === 'extreme' && node.type === 'CallExpression') {
    const others = node.arguments.map((one) => values.get(one))
    return others.find((other) => typeof other === 'number' && other !== value) ?? value
  }
  if (role === 'nullish') return isNullish(value) ? value : undefined
  if (role === 'or' && value) return false
  return role === 'branch' || role === 'loop' || typeof value === 'boolean' ? !value : value
}

/** Returns the part of a condition that settled it, such as the operand of `||` that was true. */
export function decidingPart(node: AnyNode, values: Values): AnyNode {
  if (isNegation(node)) return decidingPart(node.argument, values)
  if (node.type !== 'LogicalExpression' || node.operator === '??') return node
  const settles = (operand: AnyNode): boolean => Boolean(values.get(operand)) === (node.operator === '||')
  const operand = [node.left, node.right].find(settles)
  return operand ? decidingPart(operand, values) : node
}

function isNegation(node: AnyNode): node is Extract<AnyNode, { type: 'UnaryExpression' }> {
  return node.type === 'UnaryExpression' && node.operator === '!'
}

/** Whether a condition only asks which member or which kind of message this is, as `id === self` does. */
export function comparesIdentity(node: AnyNode, values: Values, nodes: number): boolean {
  if (node.type === 'LogicalExpression')
    return [node.left, node.right].every((operand) => comparesIdentity(operand, values, nodes))
  if (node.type !== 'BinaryExpression' || !/^[=!]==?$/.test(node.operator)) return false
  return [node.left, node.right].every((operand) => {
    const value = toIndex(values.get(operand))
    if (operand.type === 'MemberExpression') return false
    return typeof value === 'string' || (typeof value === 'number' && value >= 0 && value < nodes)
  })
}

/** Whether a condition such as `row.id === id` compares the member with another one, as a search for a record does. */
export function seeksOther(node: AnyNode, values: Values, member: number): boolean {
  if (node.type !== 'BinaryExpression' || !/^===?$/.test(node.operator) || values.get(node)) return false
  const operands = [node.left, node.right]
  const ids = operands.map((operand) => toIndex(values.get(operand)))
  const readsField = operands.some((operand) => operand.type === 'MemberExpression' && !operand.computed)
  return readsField && ids.includes(member) && ids.every(Number.isInteger)
}

/** Whether a condition compares one of a message's `kinds` with something, and if so, whether the two are the same. */
export function kindTestOf(node: AnyNode, values: Values, kinds: readonly string[]): KindTest {
  if (node.type === 'LogicalExpression') {
    const [left, right] = [node.left, node.right].map((operand) => kindTestOf(operand, values, kinds))
    return left && right ? right : null
  }
  if (node.type !== 'BinaryExpression' || !/^[=!]==?$/.test(node.operator)) return null
  const operands = [values.get(node.left), values.get(node.right)].filter(isPrimitive).map(String)
  if (!operands.some((operand) => kinds.includes(operand))) return null
  return operands[0] === operands[1] ? 'same' : 'other'
}

export type KindTest = 'same' | 'other' | null

export interface Comparison {
  /** NaN for a side that is no number. */
  readonly left: number
  readonly right: number
  /** Whether it uses `<`, `<=`, `>` or `>=`. */
  readonly isOrder: boolean
  /** Whether it asks for the order of two equal numbers. */
  readonly isTie: boolean
}

/** Returns null unless a condition compares a number. */
export function comparisonOf(node: AnyNode, values: Values): Comparison | null {
  if (node.type === 'LogicalExpression' && !skipsRight(node, values)) return comparisonOf(node.right, values)
  if (node.type !== 'BinaryExpression' || !/^([<>]=?|[=!]==?)$/.test(node.operator)) return null
  const [left, right] = [values.get(node.left), values.get(node.right)]
  if (typeof left !== 'number' && typeof right !== 'number') return null
  const isOrder = /^[<>]/.test(node.operator)
  return {
    left: typeof left === 'number' ? left : Number.NaN,
    right: typeof right === 'number' ? right : Number.NaN,
    isOrder,
    isTie: left === right && isOrder,
  }
}

/** Writes an expression with values for its operands: `20000 > undefined`, or `dead[3]` for a single one. */
export function withValues(expression: AnyNode, text: string, values: Values): string {
  const rewrite = (node: AnyNode, write: (child: AnyNode) => string): string => {
    let written = ''
    let position = node.start
    for (const child of childrenOf(node).sort((a, b) => a.start - b.start)) {
      written += text.slice(position, child.start) + write(child)
      position = child.end
    }
    return written + text.slice(position, node.end)
  }
  const operand = (node: AnyNode): string => {
    if (node.type === 'LogicalExpression' && skipsRight(node, values)) return operand(node.left)
    if (isOperation(node)) return rewrite(node, operand)
    const value = values.get(node)
    return values.has(node) && isPrimitive(value) ? writePrimitive(value) : reference(node)
  }
  /** Keeps the names, and fills in the keys and arguments. */
  const reference = (node: AnyNode): string => {
    if (node.type === 'CallExpression')
      return rewrite(node, (child) => (child === node.callee ? reference(child) : operand(child)))
    if (node.type === 'MemberExpression')
      return rewrite(node, (child) => (child === node.object ? reference(child) : operand(child)))
    return text.slice(node.start, node.end)
  }
  const written = isOperation(expression) ? operand(expression) : reference(expression)
  return written.replace(/\s*\n\s*/g, ' ')
}

function isOperation({ type }: AnyNode): boolean {
  return type === 'BinaryExpression' || type === 'LogicalExpression' || type === 'UnaryExpression'
}

function skipsRight(node: Extract<AnyNode, { type: 'LogicalExpression' }>, values: Values): boolean {
  const left = values.get(node.left)
  return node.operator === '??' ? !isNullish(left) : Boolean(left) === (node.operator === '||')
}

/** Quotes a string, because `'3' === 3` is a common mistake. */
export function writePrimitive(value: Value): string {
  if (value === ABSENT) return 'ABSENT'
  return typeof value === 'string' ? `'${value}'` : String(value)
}
