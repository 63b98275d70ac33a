/** Compiles expressions to closures, and rejects JavaScript syntax that the teaching language lacks. */
import type {
  ArrayExpression,
  AssignmentExpression,
  BinaryExpression,
  Identifier,
  Literal,
  LogicalExpression,
  ObjectExpression,
  UnaryExpression,
  UpdateExpression,
} from 'acorn'
import { compileCall } from './calls.ts'
import type { CompileContext, Evaluate, Locals } from './compile-context.ts'
import { equivalentOf, similarName } from './hints.ts'
import { allocate, checkStringLength } from './machine.ts'
import { type Assignable, fieldName, memberTarget, readMember } from './member-access.ts'
import type { AnyNode } from './parse.ts'
import { fail, type SourceRange } from './script-error.ts'
import { expectNumber, failWrongType, rejectNaN, type Value } from './value.ts'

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

// Compiles `x = 3`, `x += 3` and `x++` for variables, list entries and fields.

function compileAssignment(node: AssignmentExpression, context: CompileContext): Evaluate {
  const target = targetOf(node.left, context)
  const value = context.expression(node.right, context)
  if (node.operator === '=')
    return (locals) => {
      const { write } = target(locals)
      const assigned = value(locals)
      write(locals, assigned)
      return assigned
    }
  const compute = OPERATORS.get(node.operator.slice(0, -1))
  if (compute === undefined) return fail(node, 'not-in-language')
  return (locals) => {
    const { read, write } = target(locals)
    const assigned = compute(read(locals), value(locals), node)
    write(locals, assigned)
    return assigned
  }
}

function compileUpdate(node: UpdateExpression, context: CompileContext): Evaluate {
  const target = targetOf(node.argument, context)
  const compute = OPERATORS.get(node.operator.slice(1))
  if (compute === undefined) return fail(node, 'not-in-language')
  return (locals) => {
    const { read, write } = target(locals)
    const before = read(locals)
    const after = compute(before, 1, node)
    write(locals, after)
    return node.prefix ? after : before
  }
}

function targetOf(node: AnyNode, context: CompileContext): (locals: Locals) => Assignable {
  if (node.type === 'MemberExpression') return memberTarget(node, context)
  if (node.type !== 'Identifier') return fail(node, 'not-in-language')
  const { machine } = context
  const { name } = node
  const binding = context.scope.find(name)
  if (binding === undefined && !context.isTaken(name))
    return fail(node, 'new-name', { name, meant: similarName(name, context.scope.names()) ?? '' })
  const read = readName(node, context)
  if (binding === undefined || binding.isConstant) return fail(node, 'constant', { name })
  const { slot, isGlobal } = binding
  const target: Assignable = {
    read,
    write(locals, value) {
      if (isGlobal) machine.globals[slot] = value
      else locals[slot] = value
    },
  }
  return () => target
}

// Resolves an identifier to a variable or a predefined name.

function readName(node: Identifier, { scope, predefined, machine, routines }: CompileContext): Evaluate {
  const { name } = node
  const binding = scope.find(name)
  if (binding !== undefined) {
    const { slot, isGlobal } = binding
    // An initialiser may call a function that reads a global before it is set.
    if (isGlobal) return () => machine.globals[slot] ?? null
    return (locals) => locals[slot] as Value
  }
  const read = predefined.get(name)
  if (read !== undefined) return () => read(machine)
  if (routines.has(name)) return fail(node, 'not-in-language')
  return fail(node, 'unknown-name', {
    name,
    meant: equivalentOf(name) ?? similarName(name, [...scope.names(), ...predefined.keys()]) ?? '',
  })
}

// Binary operators. Numbers are JavaScript's, except that NaN is an error.

type Operator = (left: Value, right: Value, at: SourceRange) => Value

const OPERATORS: ReadonlyMap<string, Operator> = new Map<string, Operator>([
  ['+', add],
  ['-', arithmetic((left, right) => left - right)],
  ['*', arithmetic((left, right) => left * right)],
  ['/', arithmetic((left, right) => left / right)],
  ['%', arithmetic((left, right) => left % right)],
  ['<', (left, right, at) => expectNumber(left, at) < expectNumber(right, at)],
  ['<=', (left, right, at) => expectNumber(left, at) <= expectNumber(right, at)],
  ['>', (left, right, at) => expectNumber(left, at) > expectNumber(right, at)],
  ['>=', (left, right, at) => expectNumber(left, at) >= expectNumber(right, at)],
  ['===', (left, right) => left === right],
  ['!==', (left, right) => left !== right],
])

function arithmetic(compute: (left: number, right: number) => number): Operator {
  return (left, right, at) => {
    // Inline checks, because this is the hot path.
    if (typeof left !== 'number') return failWrongType(left, 'number', at)
    if (typeof right !== 'number') return failWrongType(right, 'number', at)
    return rejectNaN(compute(left, right), at)
  }
}

function add(left: Value, right: Value, at: SourceRange): Value {
  if (typeof left === 'number' && typeof right === 'number') return rejectNaN(left + right, at)
  if (typeof left === 'string') return checkStringLength(left + stringify(right, at), at)
  if (typeof right === 'string') return checkStringLength(stringify(left, at) + right, at)
  return failWrongType(typeof left === 'number' ? right : left, 'number', at)
}

function stringify(value: Value, at: SourceRange): string {
  return typeof value === 'object' && value !== null ? failWrongType(value, 'text', at) : String(value)
}
