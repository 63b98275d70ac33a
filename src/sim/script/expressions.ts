/** Compiles expressions to closures, and rejects JavaScript syntax that the teaching language lacks. */
import type {
  ArrayExpression,
  BinaryExpression,
  Literal,
  LogicalExpression,
  ObjectExpression,
  TemplateLiteral,
  UnaryExpression,
} from 'acorn'
import { compileAssignment, compileUpdate } from './assignments.ts'
import { compileCall, compileChain, compileKey, compileMember, compileNew, compileValues } from './calls.ts'
import type { CompileContext, Evaluate, Locals } from './compile-context.ts'
import { compileFunction } from './functions.ts'
import { missingFeature } from './hints.ts'
import { allocate, checkStringLength } from './machine.ts'
import { assignFields, deleteEntry, fieldName } from './member-access.ts'
import { readName } from './names.ts'
import { BINARY_OPERATORS, UNARY_OPERATORS } from './operators.ts'
import type { AnyNode } from './parse.ts'
import { fail } from './script-error.ts'
import { toText } from './text.ts'
import type { Fields } from './value.ts'

export function compileExpression(node: AnyNode, context: CompileContext): Evaluate {
  switch (node.type) {
    case 'Literal':
      return literal(node)
    case 'TemplateLiteral':
      return template(node, context)
    case 'Identifier':
      return readName(node.name, node, context)
    case 'BinaryExpression':
      return binary(node, context)
    case 'LogicalExpression':
      return logical(node, context)
    case 'UnaryExpression':
      return unary(node, context)
    case 'ConditionalExpression': {
      const test = context.expression(node.test, context)
      const yes = context.expression(node.consequent, context)
      const no = context.expression(node.alternate, context)
      return (locals) => (test(locals) ? yes(locals) : no(locals))
    }
    case 'SequenceExpression': {
      const values = compileValues(node.expressions, context)
      return (locals) => values(locals).at(-1)
    }
    case 'ChainExpression':
      return compileChain(node, context)
    case 'MemberExpression':
      return compileMember(node, context)
    case 'CallExpression':
      return compileCall(node, context)
    case 'NewExpression':
      return compileNew(node, context)
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return compileFunction(node, context)
    case 'AssignmentExpression':
      return compileAssignment(node, context)
    case 'UpdateExpression':
      return compileUpdate(node, context)
    case 'ArrayExpression':
      return list(node, context)
    case 'ObjectExpression':
      return record(node, context)
    default:
      return fail(node, 'not-in-language', { feature: missingFeature(node.type) })
  }
}

function literal(node: Literal): Evaluate {
  const { value } = node
  if (node.regex || value instanceof RegExp || typeof value === 'bigint') return fail(node, 'not-in-language')
  if (typeof value === 'string') checkStringLength(value, node)
  return () => value
}

function template(node: TemplateLiteral, context: CompileContext): Evaluate {
  const [first = '', ...texts] = node.quasis.map(({ value }) => checkStringLength(value.cooked ?? '', node))
  const values = node.expressions.map((expression) => context.expression(expression, context))
  return (locals) => {
    let text = first
    for (const [i, value] of values.entries()) text += toText(value(locals), context.machine, node) + texts[i]
    return checkStringLength(text, node)
  }
}

function binary(node: BinaryExpression, context: CompileContext): Evaluate {
  const { machine } = context
  const compute = BINARY_OPERATORS[node.operator] ?? fail(node, 'unknown-operator', { name: node.operator })
  const left = context.expression(node.left, context)
  const right = context.expression(node.right, context)
  return (locals) => compute(left(locals), right(locals), node, machine)
}

function logical(node: LogicalExpression, context: CompileContext): Evaluate {
  const left = context.expression(node.left, context)
  const right = context.expression(node.right, context)
  if (node.operator === '&&') return (locals) => left(locals) && right(locals)
  if (node.operator === '||') return (locals) => left(locals) || right(locals)
  return (locals) => left(locals) ?? right(locals)
}

function unary(node: UnaryExpression, context: CompileContext): Evaluate {
  const { operator, argument } = node
  if (operator === 'delete' && argument.type === 'MemberExpression') {
    const owner = context.expression(argument.object, context)
    const key = compileKey(argument.property, argument.computed, context)
    return (locals) => deleteEntry(owner(locals), key(locals), node)
  }
  const compute = UNARY_OPERATORS[operator] ?? fail(node, 'not-in-language')
  const value = context.expression(argument, context)
  return (locals) => compute(value(locals), node)
}

function list(node: ArrayExpression, context: CompileContext): Evaluate {
  const elements = node.elements.map((element) => element ?? fail(node, 'not-in-language'))
  const values = compileValues(elements, context)
  return (locals) => {
    allocate(context.machine, elements.length, node)
    return values(locals)
  }
}

function record(node: ObjectExpression, context: CompileContext): Evaluate {
  const { machine } = context
  const parts = node.properties.map((property): ((fields: Fields, locals: Locals) => void) => {
    if (property.type === 'SpreadElement') {
      const source = context.expression(property.argument, context)
      return (fields, locals) => assignFields(fields, source(locals), machine, property)
    }
    if (property.kind !== 'init') return fail(property, 'not-in-language')
    const key = compileKey(property.key, property.computed, context)
    const value = context.expression(property.value, context)
    return (fields, locals) => {
      fields[fieldName(key(locals), property)] = value(locals)
    }
  })
  return (locals) => {
    allocate(machine, parts.length, node)
    const fields: Fields = {}
    for (const add of parts) add(fields, locals)
    return fields
  }
}
