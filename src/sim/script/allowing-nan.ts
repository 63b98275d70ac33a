/** Compiles arithmetic whose NaN is used up at once, as in `counts[id] + 1 || 1`. Anywhere else, NaN is an error. */
import type { CompileContext, Evaluate } from './compile-context.ts'
import { BINARY_OPERATORS, UNCHECKED_ARITHMETIC } from './operators.ts'
import type { AnyNode } from './parse.ts'
import { isPrimitive, type Value } from './value.ts'

export function compileAllowingNaN(node: AnyNode, context: CompileContext): Evaluate {
  if (node.type !== 'BinaryExpression') return context.expression(node, context)
  const unchecked = UNCHECKED_ARITHMETIC[node.operator]
  const checked = BINARY_OPERATORS[node.operator]
  if (!unchecked || !checked) return context.expression(node, context)
  const left = compileAllowingNaN(node.left, context)
  const right = compileAllowingNaN(node.right, context)
  return (locals) => {
    const a = left(locals)
    const b = right(locals)
    return isNumeric(a) && isNumeric(b)
      ? unchecked(Number(a), Number(b))
      : checked(a, b, node, context.machine)
  }
}

function isNumeric(value: Value): boolean {
  return isPrimitive(value) && typeof value !== 'string'
}
