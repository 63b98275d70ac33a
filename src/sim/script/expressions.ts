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
import { compileAllowingNaN } from './allowing-nan.ts'
import { compileAssignment, compileUpdate } from './assignments.ts'
import { NOW } from './builtins.ts'
import {
  compileCall,
  compileChain,
  compileKey,
  compileKeyName,
  compileMember,
  compileNew,
  compileOwner,
  compileValues,
  isNewDate,
} from './calls.ts'
import { hasPrivate } from './class-members.ts'
import { compileClass } from './classes.ts'
import type { CompileContext, Evaluate, Locals } from './compile-context.ts'
import { compileFunction } from './functions.ts'
import { guardResult, knownType } from './guards.ts'
import { missingFeature } from './hints.ts'
import { compileThis } from './inheritance.ts'
import { MAX_STRING_LENGTH } from './limits.ts'
import { allocate, allocateString, checkStringLength } from './machine.ts'
import { assignFields, deleteEntry, fieldName } from './member-access.ts'
import { freeName, readName } from './names.ts'
import { BINARY_OPERATORS, BUILT_IN_CLASSES, isStrictlyEqual, UNARY_OPERATORS } from './operators.ts'
import { type AnyNode, isFunction, keyNameOf } from './parse.ts'
import { refuse } from './script-error.ts'
import { toText } from './text.ts'
import type { Fields } from './value.ts'

/** Stands for an expression that a guard keeps from running. */
const RULED_OUT: Evaluate = () => undefined

export function compileExpression(node: AnyNode, context: CompileContext): Evaluate {
  switch (node.type) {
    case 'Literal':
      return literal(node, context)
    case 'TemplateLiteral':
      return template(node, context)
    case 'Identifier':
      return readName(node.name, node, context)
    case 'ThisExpression':
      return compileThis(node, context)
    case 'BinaryExpression':
      return binary(node, context)
    case 'LogicalExpression':
      return logical(node, context)
    case 'UnaryExpression':
      return unary(node, context)
    case 'ConditionalExpression': {
      const test = context.expression(node.test, context)
      const result = guardResult(node.test, context)
      const yes = result === false ? RULED_OUT : context.expression(node.consequent, context)
      const no = result === true ? RULED_OUT : context.expression(node.alternate, context)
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
    case 'ClassExpression':
      return compileClass(node, context)
    case 'AssignmentExpression':
      return compileAssignment(node, context)
    case 'UpdateExpression':
      return compileUpdate(node, context)
    case 'ArrayExpression':
      return list(node, context)
    case 'ObjectExpression':
      return record(node, context)
    default:
      return refuse(node, missingFeature(node.type) ?? 'other')
  }
}

function literal(node: Literal, { machine }: CompileContext): Evaluate {
  const { value } = node
  if (node.regex || value instanceof RegExp) return refuse(node, 'regex')
  if (typeof value === 'bigint') return refuse(node, 'bigint')
  if (typeof value === 'string' && value.length > MAX_STRING_LENGTH)
    return () => allocateString(machine, value, node)
  return () => value
}

function template(node: TemplateLiteral, context: CompileContext): Evaluate {
  const { machine } = context
  const [first = '', ...texts] = node.quasis.map(({ value }) => value.cooked ?? '')
  const values = node.expressions.map((expression) => context.expression(expression, context))
  return (locals) => {
    let text = first
    for (const [i, value] of values.entries()) {
      text += toText(value(locals), machine, node) + texts[i]
      checkStringLength(text.length, node)
    }
    return allocateString(machine, text, node)
  }
}

function binary(node: BinaryExpression, context: CompileContext): Evaluate {
  const { machine } = context
  if (node.left.type === 'PrivateIdentifier') {
    const key = compileKeyName(node.left, context)
    const owner = context.expression(node.right, context)
    return (locals) => hasPrivate(owner(locals), key)
  }
  const isOfClass =
    node.operator === 'instanceof' && BUILT_IN_CLASSES.get(freeName(node.right, context) ?? '')
  const compute = BINARY_OPERATORS[node.operator] ?? refuse(node, 'other')
  const left = context.expression(node.left, context)
  if (isOfClass) return (locals) => isOfClass(left(locals))
  const right = context.expression(node.right, context)
  // A shortcut for the hot path.
  if (node.operator === '===') return (locals) => isStrictlyEqual(left(locals), right(locals), node, machine)
  if (node.operator === '!==') return (locals) => !isStrictlyEqual(left(locals), right(locals), node, machine)
  return (locals) => compute(left(locals), right(locals), node, machine)
}

function logical(node: LogicalExpression, context: CompileContext): Evaluate {
  const left =
    node.operator === '||' ? compileAllowingNaN(node.left, context) : context.expression(node.left, context)
  const isSettled = guardResult(node.left, context) === (node.operator === '||') && node.operator !== '??'
  const right = isSettled ? RULED_OUT : context.expression(node.right, context)
  if (node.operator === '&&') return (locals) => left(locals) && right(locals)
  if (node.operator === '||') return (locals) => left(locals) || right(locals)
  return (locals) => left(locals) ?? right(locals)
}

function unary(node: UnaryExpression, context: CompileContext): Evaluate {
  const { operator, argument } = node
  if (operator === 'delete' && argument.type === 'MemberExpression') {
    const owner = compileOwner(argument, context)
    const key = compileKey(argument.property, argument.computed, context)
    return (locals) => deleteEntry(owner(locals), key(locals), node)
  }
  if (operator === '+' && isNewDate(argument, context)) return () => NOW.run([], context.machine, node)
  const type = knownType(node, context)
  if (type) return () => type
  const compute = UNARY_OPERATORS[operator] ?? refuse(node, 'delete')
  const value = context.expression(argument, context)
  return (locals) => compute(value(locals), node)
}

function list(node: ArrayExpression, context: CompileContext): Evaluate {
  const elements = node.elements.map((element) => element ?? refuse(node, 'hole'))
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
    if (property.kind !== 'init') return refuse(property, 'object-accessor')
    const key = compileKey(property.key, property.computed, context)
    const name = (!property.computed && keyNameOf(property.key)) || context.routine
    const value =
      property.method && isFunction(property.value)
        ? compileFunction(property.value, context, { name, isMethod: true })
        : context.expression(property.value, context)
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
