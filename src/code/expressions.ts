/** Compiles expressions to closures, and rejects JavaScript syntax that the teaching language lacks. */
import type {
  ArrayExpression,
  BinaryExpression,
  Literal,
  LogicalExpression,
  ObjectExpression,
  UnaryExpression,
} from 'acorn'
import { compileAssignment, compileUpdate } from './assignments.ts'
import { compileCall } from './calls.ts'
import type { CompileContext, Evaluate } from './compiler.ts'
import { equivalentOf } from './elsewhere.ts'
import { expectNumber, failWrongType } from './expected.ts'
import { fail, type SourceRange } from './failure.ts'
import { allocate, checkStringLength } from './machine.ts'
import { fieldName, readMember } from './members.ts'
import { readName } from './names.ts'
import { OPERATORS } from './operators.ts'
import type { AnyNode } from './parse.ts'
import type { Locals } from './scope.ts'
import type { Value } from './value.ts'

export function compileExpression(node: AnyNode, context: CompileContext): Evaluate {
  switch (node.type) {
    case 'Literal':
      return literal(node)
    case 'Identifier':
      return readName(node, context)
    case 'BinaryExpression':
      return binary(node, context)
    case 'LogicalExpression':
      return logical(node, context)
    case 'UnaryExpression':
      return unary(node, context)
    case 'ConditionalExpression': {
      const test = compileTest(node.test, context)
      const yes = context.expression(node.consequent, context)
      const no = context.expression(node.alternate, context)
      return (locals) => (test(locals) ? yes(locals) : no(locals))
    }
    case 'MemberExpression':
      return readMember(node, context)
    case 'CallExpression':
      return compileCall(node, context)
    case 'AssignmentExpression':
      return compileAssignment(node, context)
    case 'UpdateExpression':
      return compileUpdate(node, context)
    case 'ArrayExpression':
      return list(node, context)
    case 'ObjectExpression':
      return record(node, context)
    default:
      return fail(node, 'not-in-language')
  }
}

/** Compiles a condition. It must be a boolean; there is no truthiness. */
export function compileTest(node: AnyNode, context: CompileContext): (locals: Locals) => boolean {
  const value = context.expression(node, context)
  return (locals) => truthIn(value(locals), node)
}

function truthIn(value: Value, at: SourceRange): boolean {
  return typeof value === 'boolean' ? value : failWrongType(value, 'truth', at)
}

function literal(node: Literal): Evaluate {
  const { value } = node
  if (typeof value === 'string') checkStringLength(value, node)
  else if (typeof value !== 'number' && typeof value !== 'boolean' && value !== null)
    return fail(node, 'not-in-language')
  return () => value
}

function binary(node: BinaryExpression, context: CompileContext): Evaluate {
  const compute = OPERATORS.get(node.operator)
  if (compute === undefined)
    return fail(node, 'unknown-operator', { name: node.operator, meant: equivalentOf(node.operator) ?? '' })
  const left = context.expression(node.left, context)
  const right = context.expression(node.right, context)
  return (locals) => compute(left(locals), right(locals), node)
}

function logical(node: LogicalExpression, context: CompileContext): Evaluate {
  const left = compileTest(node.left, context)
  const right = compileTest(node.right, context)
  if (node.operator === '&&') return (locals) => left(locals) && right(locals)
  if (node.operator === '||') return (locals) => left(locals) || right(locals)
  return fail(node, 'not-in-language')
}

function unary(node: UnaryExpression, context: CompileContext): Evaluate {
  if (node.operator === '!') {
    const test = compileTest(node.argument, context)
    return (locals) => !test(locals)
  }
  if (node.operator !== '-') return fail(node, 'not-in-language')
  const value = context.expression(node.argument, context)
  return (locals) => -expectNumber(value(locals), node)
}

function list(node: ArrayExpression, context: CompileContext): Evaluate {
  const { machine } = context
  const entries = node.elements.map((element) =>
    element === null ? fail(node, 'not-in-language') : context.expression(element, context),
  )
  return (locals) => {
    allocate(machine, entries.length, node)
    return entries.map((entry) => entry(locals))
  }
}

function record(node: ObjectExpression, context: CompileContext): Evaluate {
  const { machine } = context
  const fields = node.properties.map((property): readonly [string, Evaluate] => {
    if (property.type !== 'Property' || property.kind !== 'init' || property.method)
      return fail(property, 'not-in-language')
    return [
      fieldName({ property: property.key, computed: property.computed }),
      context.expression(property.value, context),
    ]
  })
  return (locals) => {
    allocate(machine, fields.length, node)
    return Object.fromEntries(fields.map(([name, value]) => [name, value(locals)]))
  }
}
