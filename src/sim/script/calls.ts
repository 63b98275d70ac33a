/** Compiles member access and calls, which together make chains such as `table.get(id)?.time`. */
import type { CallExpression, ChainExpression, MemberExpression, NewExpression } from 'acorn'
import type { Builtin } from './builtins.ts'
import type { CompileContext, Evaluate, Locals } from './compile-context.ts'
import { equivalentOf, similarName } from './hints.ts'
import { checkListLength } from './machine.ts'
import { fieldName, readEntry, toList } from './member-access.ts'
import { failNoMethod, METHOD_NAMES, methodOf } from './methods.ts'
import { FUNCTIONS, failUnknown, freeName, readName } from './names.ts'
import { type AnyNode, descendantsOf } from './parse.ts'
import { fail, type SourceRange } from './script-error.ts'
import { expectFunction, type Fields, isNullish, isPrimitive, isRecordValue, type Value } from './value.ts'

/** Passed along a chain once a `?.` has found nothing. A script never sees it. */
const SKIPPED: Value = {}

function skips(value: Value, isOptional: boolean): boolean {
  return value === SKIPPED || (isOptional && isNullish(value))
}

export function compileChain(node: ChainExpression, context: CompileContext): Evaluate {
  const chain = context.expression(node.expression, context)
  return (locals) => {
    const value = chain(locals)
    return value === SKIPPED ? undefined : value
  }
}

export function compileMember(node: MemberExpression, context: CompileContext): Evaluate {
  const name = freeName(node, context)
  if (name !== undefined) return readName(name, node, context)
  const object = context.expression(node.object, context)
  const key = compileKey(node.property, node.computed, context)
  const { optional, computed, property } = node
  const field = !computed && property.type === 'Identifier' ? property.name : null
  return (locals) => {
    const owner = object(locals)
    // A shortcut for the hot path: a field that exists.
    if (field !== null && !isPrimitive(owner) && Object.hasOwn(owner, field)) return (owner as Fields)[field]
    return skips(owner, optional) ? SKIPPED : readEntry(owner, key(locals), node)
  }
}

/** Compiles the name after a dot or before a colon, or the expression in square brackets. */
export function compileKey(node: AnyNode, isComputed: boolean, context: CompileContext): Evaluate {
  if (isComputed || node.type !== 'Identifier') return context.expression(node, context)
  const name = fieldName(node.name, node)
  return () => name
}

/** Compiles the arguments of a call or the entries of a list, any of which may be spread. */
export function compileValues(
  nodes: readonly AnyNode[],
  context: CompileContext,
): (locals: Locals) => Value[] {
  const parts = nodes.map((node) => {
    const isSpread = node.type === 'SpreadElement'
    return { node, isSpread, value: context.expression(isSpread ? node.argument : node, context) }
  })
  if (!parts.some(({ isSpread }) => isSpread)) return (locals) => parts.map(({ value }) => value(locals))
  return (locals) => {
    const values: Value[] = []
    for (const { node, isSpread, value } of parts) {
      const entries = isSpread ? toList(value(locals), context.machine, node) : [value(locals)]
      for (const entry of entries) values.push(entry)
      checkListLength(values.length, node)
    }
    return values
  }
}

export function compileNew(node: NewExpression, context: CompileContext): Evaluate {
  const name = `new ${freeName(node.callee, context)}`
  const builtin = FUNCTIONS.get(name)
  if (builtin) return callBuiltin(node, name, builtin, context)
  const write = equivalentOf(name)
  if (write) return fail(node, 'otherwise', { wrote: name, write })
  return fail(node, 'not-in-language', { feature: name === 'new Promise' ? 'async' : 'class' })
}

export function compileCall(node: CallExpression, context: CompileContext): Evaluate {
  const call = compileUntracedCall(node, context)
  const { onStep, scope, machine, routine } = context
  if (!onStep) return call
  const names = scope.visible()
  return (locals) => {
    const answer = call(locals)
    // The stepper returns to this line only if it has left it.
    if (machine.returnedTo === node)
      onStep({ at: node, machine, routine, names, locals, depth: scope.depth, answer })
    machine.returnedTo = null
    return answer
  }
}

function compileUntracedCall(node: CallExpression, context: CompileContext): Evaluate {
  const { callee } = node
  const { scope, routines, isLegacy } = context
  const name = callee.type === 'Identifier' ? callee.name : freeName(callee, context)
  if (name === undefined)
    return callee.type === 'MemberExpression' ? callMethod(node, callee, context) : callValue(node, context)
  // Release 1.3 allowed a variable of this name beside the built-in.
  if (scope.find(name) && !(isLegacy && name === 'neighbours')) return callValue(node, context)
  const routine = routines.get(name)
  if (routine) {
    const { closure, arity } = routine
    if (node.arguments.length > arity) checkCount(node, name, arity, arity)
    const args = compileValues(node.arguments, context)
    return (locals) => closure.call(args(locals), node)
  }
  const builtin = FUNCTIONS.get(name)
  if (builtin) return callBuiltin(node, name, builtin, context)
  return failUnknown('unknown-function', name, callee, [...routines.keys(), ...FUNCTIONS.keys()])
}

function callBuiltin(
  node: CallExpression | NewExpression,
  name: string,
  builtin: Builtin,
  context: CompileContext,
): Evaluate {
  checkCount(node, name, ...builtin.arity)
  const args = compileValues(node.arguments, context)
  const { machine } = context
  return (locals) => builtin.run(args(locals), machine, node)
}

function callValue(node: CallExpression, context: CompileContext): Evaluate {
  const callee = context.expression(node.callee, context)
  const args = compileValues(node.arguments, context)
  return (locals) => {
    const value = callee(locals)
    return skips(value, node.optional) ? SKIPPED : expectFunction(value, node).call(args(locals), node)
  }
}

function callMethod(node: CallExpression, callee: MemberExpression, context: CompileContext): Evaluate {
  const { property, computed, optional } = callee
  const object = context.expression(callee.object, context)
  if (!computed && !node.optional && property.type === 'Identifier')
    checkMethodName(property.name, property, context)
  const key = compileKey(property, computed, context)
  const args = compileValues(node.arguments, context)
  const { machine } = context
  return (locals) => {
    const owner = object(locals)
    if (skips(owner, optional)) return SKIPPED
    const name = fieldName(key(locals), node)
    if (typeof name === 'number' || (isRecordValue(owner) && Object.hasOwn(owner, name))) {
      const entry = readEntry(owner, name, node)
      return skips(entry, node.optional) ? SKIPPED : expectFunction(entry, node).call(args(locals), node)
    }
    const method = methodOf(owner, name)
    if (method) return method(owner, args(locals), machine, node)
    return node.optional && !isNullish(owner) ? SKIPPED : failNoMethod(owner, name, node)
  }
}

/** Rejects a misspelt method before the script runs, unless one of the script's own objects may have it. */
function checkMethodName(name: string, at: SourceRange, { tree }: CompileContext): void {
  if (METHOD_NAMES.includes(name)) return
  const isName = (key: AnyNode): boolean =>
    key.type === 'Identifier' ? key.name === name : key.type === 'Literal' && key.value === name
  const defines = (node: AnyNode): boolean => {
    if (node.type === 'Property') return isName(node.key)
    return (
      node.type === 'AssignmentExpression' &&
      node.left.type === 'MemberExpression' &&
      isName(node.left.property)
    )
  }
  if (descendantsOf(tree).some(defines)) return
  fail(at, 'unknown-function', {
    name,
    meant: equivalentOf(`.${name}`) ?? similarName(name, METHOD_NAMES) ?? '',
  })
}

function checkCount(node: CallExpression | NewExpression, name: string, least: number, most: number): void {
  const count = node.arguments.length
  if ((count >= least && count <= most) || node.arguments.some(({ type }) => type === 'SpreadElement')) return
  // The simulator's `round` and `random` are easily taken for those of Math.
  if (FUNCTIONS.get(`Math.${name}`)?.arity[1] === count)
    fail(node, 'otherwise', { wrote: name, write: `Math.${name}` })
  fail(node, 'arguments', { name, count, least, most })
}
