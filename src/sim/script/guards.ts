/**
 * Recognises tests for another host, such as `typeof module !== 'undefined'`. Their result is known before the script
 * runs. The code that they rule out is not compiled, so it may use whatever that host has.
 */
import type { BinaryExpression } from 'acorn'
import type { CompileContext } from './compile-context.ts'
import { missingFeature, similarName } from './hints.ts'
import { FUNCTIONS, freeName, isDeclaredAtTopLevel, memberMeantBy, NAMESPACES } from './names.ts'
import type { AnyNode } from './parse.ts'
import { CONSTANTS } from './standard-library.ts'

/** Returns the result of `typeof name` for a name that is no value here. Of a likely mistake, it stays an error. */
export function knownType(node: AnyNode, context: CompileContext): string | undefined {
  if (node.type !== 'UnaryExpression' || node.operator !== 'typeof') return undefined
  const name = node.argument.type === 'Identifier' ? freeName(node.argument, context) : undefined
  if (name === undefined || FUNCTIONS.has(name) || CONSTANTS.has(name)) return undefined
  if (name === 'NaN' || name === 'arguments' || isDeclaredAtTopLevel(name, context)) return undefined
  if (name === 'Object' || name === 'Date' || FUNCTIONS.has(`new ${name}`)) return 'function'
  if (NAMESPACES.has(name)) return 'object'
  if (missingFeature(name)) return 'undefined'
  const meant =
    memberMeantBy(name, context) ?? similarName(name, [...context.scope.names(), ...context.routines.keys()])
  return meant ? undefined : 'undefined'
}

/** Returns whether a condition holds, if a guard settles it. */
export function guardResult(node: AnyNode, context: CompileContext): boolean | undefined {
  if (node.type === 'BinaryExpression') return comparisonResult(node, context)
  if (node.type === 'Identifier') {
    const binding = context.scope.find(node.name)
    return binding && context.guards.get(binding.at)
  }
  if (node.type === 'UnaryExpression' && node.operator === '!') {
    const result = guardResult(node.argument, context)
    return result === undefined ? undefined : !result
  }
  if (node.type !== 'LogicalExpression' || node.operator === '??') return undefined
  const settling = node.operator === '||'
  const left = guardResult(node.left, context)
  const right = guardResult(node.right, context)
  if (left === settling || right === settling) return settling
  return left === right ? left : undefined
}

function comparisonResult(
  { left, operator, right }: BinaryExpression,
  context: CompileContext,
): boolean | undefined {
  const [operand, literal] = left.type === 'Literal' ? [right, left] : [left, right]
  if (literal.type !== 'Literal' || !/^[=!]==?$/.test(operator)) return undefined
  const type = knownType(operand, context)
  if (type === undefined) return undefined
  return operator.startsWith('=') ? type === literal.value : type !== literal.value
}

/** Whether a guard always leaves the function at this statement. */
export function isGuardedReturn(node: AnyNode, context: CompileContext): boolean {
  if (node.type !== 'IfStatement' || !guardResult(node.test, context)) return false
  const last = node.consequent.type === 'BlockStatement' ? node.consequent.body.at(-1) : node.consequent
  return last?.type === 'ReturnStatement'
}
