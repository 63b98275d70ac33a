/** Compiles member access and calls, which together make chains such as `table.get(id)?.time`. */
import type { CallExpression, ChainExpression, MemberExpression, NewExpression } from 'acorn'
import { compileAllowingNaN } from './allowing-nan.ts'
import { type Builtin, NOW } from './builtins.ts'
import { construct, fieldsOf, memberNamed, readPrivate, writePrivate } from './class-members.ts'
import type { CompileContext, Evaluate, Locals } from './compile-context.ts'
import { equivalentOf, missingFeature, similarName } from './hints.ts'
import { compileSuper, compileSuperCall, findSuperMethod, readSuper, writeSuper } from './inheritance.ts'
import { checkListLength, type Machine } from './machine.ts'
import { fieldName, readEntry, toList, writeEntry } from './member-access.ts'
import { failNoMethod, METHOD_NAMES, methodOf } from './methods.ts'
import { FUNCTIONS, failUnknown, freeName, readName } from './names.ts'
import { type AnyNode, childrenOf, descendantsOf, isClass, keyNameOf, memberNamesOf } from './parse.ts'
import { fail, refuse, type SourceRange } from './script-error.ts'
import { HAS_OWN } from './standard-library.ts'
import { expectFunction, type Fields, HIDDEN, isNullish, isPrimitive, type Value } from './value.ts'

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
  const { machine } = context
  const { optional, computed, property } = node
  const object = compileOwner(node, context)
  // `list[turn % list.length]` finds nothing in an empty list.
  const isRemainder = property.type === 'BinaryExpression' && property.operator === '%'
  const key = isRemainder ? compileAllowingNaN(property, context) : compileKey(property, computed, context)
  const { read } = accessTo(node)
  const isField = !computed && node.object.type !== 'Super'
  const field = isField && property.type === 'Identifier' ? property.name : null
  return (locals) => {
    const owner = object(locals)
    // A shortcut for the hot path: a field that exists.
    if (field !== null && !isPrimitive(owner) && Object.hasOwn(owner, field)) return (owner as Fields)[field]
    return skips(owner, optional) ? SKIPPED : read(owner, key(locals), machine, node)
  }
}

/** Returns the functions that read and write a member. */
export function accessTo({ object, property }: MemberExpression): {
  read: typeof readEntry
  write: typeof writeEntry
} {
  if (object.type === 'Super') return { read: readSuper, write: writeSuper }
  return property.type === 'PrivateIdentifier'
    ? { read: readPrivate, write: writePrivate }
    : { read: readEntry, write: writeEntry }
}

/** Compiles what comes before a dot or a square bracket. */
export function compileOwner(node: MemberExpression, context: CompileContext): Evaluate {
  const { object, optional } = node
  if (object.type === 'Super') return compileSuper(object, context)
  const name = node.computed ? undefined : keyNameOf(node.property)
  if (object.type === 'Identifier' && name !== undefined) {
    // As in Python. Here, `self` is the node's number.
    const isNumber = object.name === 'self' && !context.scope.find('self')
    if (isNumber && context.classes.length > 0 && !methodOf(0, name))
      fail(node, 'otherwise', { wrote: `self.${name}`, write: `this.${name}` })
    const isRoutine = context.routines.has(object.name) && !context.scope.find(object.name)
    if (name === 'prototype' && (isRoutine || namesClass(object.name, context))) refuse(node, 'prototype')
  }
  const owner = context.expression(object, context)
  if (object.type !== 'ThisExpression' || optional) return owner
  return (locals) => owner(locals) ?? fail(node, 'no-this')
}

/** Whether a name is that of a class at the top level. */
function namesClass(name: string, { scope, tree }: CompileContext): boolean {
  const declaredAt = scope.find(name)?.at
  return declaredAt !== undefined && childrenOf(tree).some((node) => isClass(node) && node.id === declaredAt)
}

/** Compiles the name after a dot or before a colon, or the expression in square brackets. */
export function compileKey(node: AnyNode, isComputed: boolean, context: CompileContext): Evaluate {
  if (isComputed || node.type === 'Literal') return context.expression(node, context)
  const name = compileKeyName(node, context)
  return () => name
}

/** Returns the key of a name that is not computed. A private one also tells the class that declares it. */
export function compileKeyName(node: AnyNode, { classes }: CompileContext): string {
  const name = keyNameOf(node) ?? ''
  if (node.type !== 'PrivateIdentifier') return String(fieldName(name, node))
  return `${HIDDEN}${classes.find((one) => memberNamesOf(one).includes(name))?.start}${name}`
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
  if (!parts.some(({ isSpread }) => isSpread)) {
    // A shortcut for the hot path: most calls have few arguments.
    const [first, second, third] = parts.map(({ value }) => value)
    if (!first) return () => []
    if (!second) return (locals) => [first(locals)]
    if (!third) return (locals) => [first(locals), second(locals)]
    return (locals) => parts.map(({ value }) => value(locals))
  }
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
  const free = freeName(node.callee, context)
  if (free === undefined) {
    const type = context.expression(node.callee, context)
    const args = compileValues(node.arguments, context)
    return traced(node, context, (locals) => construct(type(locals), args(locals), node))
  }
  const name = `new ${free}`
  const builtin = FUNCTIONS.get(name)
  if (builtin) return callBuiltin(node, name, builtin, context)
  const feature = missingFeature(free)
  if (feature) return refuse(node, feature)
  const write = /^\w+\d+Array$/.test(free) ? 'new Array(length).fill(0)' : equivalentOf(name)
  if (write) return fail(node, 'otherwise', { wrote: name, write })
  if (FUNCTIONS.has(free)) return fail(node, 'otherwise', { wrote: name, write: free })
  return failUnknown('unknown-name', free, node.callee, context.scope.names(), context)
}

/** Whether an expression is `new Date()`. There are no dates, but it can be turned into a number at once. */
export function isNewDate(node: AnyNode | undefined, context: CompileContext): boolean {
  return (
    node?.type === 'NewExpression' && node.arguments.length === 0 && freeName(node.callee, context) === 'Date'
  )
}

export function compileCall(node: CallExpression, context: CompileContext): Evaluate {
  return traced(node, context, compileIdiom(node, context) ?? compileUntracedCall(node, context))
}

/** Compiles a common way to reach a built-in function through an object that the language lacks. */
function compileIdiom(node: CallExpression, context: CompileContext): Evaluate | undefined {
  const { callee, arguments: args } = node
  const now: Evaluate = () => NOW.run([], context.machine, node)
  if (freeName(callee, context) === 'Number' && args.length === 1 && isNewDate(args[0], context)) return now
  if (callee.type !== 'MemberExpression' || callee.computed) return undefined
  const { object } = callee
  const method = keyNameOf(callee.property)
  if ((method === 'getTime' || method === 'valueOf') && args.length === 0 && isNewDate(object, context))
    return now
  if (method !== 'call' || object.type !== 'MemberExpression' || object.computed) return undefined
  const isOfEmptyObject = object.object.type === 'ObjectExpression' && object.object.properties.length === 0
  if (!isOfEmptyObject || keyNameOf(object.property) !== 'hasOwnProperty') return undefined
  return callBuiltin(node, 'hasOwnProperty.call', HAS_OWN, context)
}

/** Lets the stepper return to a call's line. */
function traced(node: CallExpression | NewExpression, context: CompileContext, call: Evaluate): Evaluate {
  const { onStep, scope, machine, routine, routineDepth } = context
  if (!onStep) return call
  const names = scope.visible()
  return (locals) => {
    const answer = call(locals)
    // The stepper returns to this line only if it has left it.
    if (machine.returnedTo === node)
      onStep({ at: node, machine, routine, routineDepth, names, locals, depth: scope.depth, answer })
    machine.returnedTo = null
    return answer
  }
}

function compileUntracedCall(node: CallExpression, context: CompileContext): Evaluate {
  const { callee } = node
  const { scope, routines, isLegacy } = context
  if (callee.type === 'Super') return compileSuperCall(node, compileValues(node.arguments, context), context)
  const name = callee.type === 'Identifier' ? callee.name : freeName(callee, context)
  if (name === undefined)
    return callee.type === 'MemberExpression' ? callMethod(node, callee, context) : callValue(node, context)
  if (namesClass(name, context)) fail(node, 'otherwise', { wrote: `${name}(…)`, write: `new ${name}(…)` })
  // A legacy script may have a variable of this name beside the built-in.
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
  return failUnknown('unknown-function', name, callee, [...routines.keys(), ...FUNCTIONS.keys()], context)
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
  const object = compileOwner(callee, context)
  if (!computed && !node.optional && property.type === 'Identifier')
    checkMethodName(property.name, property, context)
  const key = compileKey(property, computed, context)
  const args = compileValues(node.arguments, context)
  if (callee.object.type === 'Super') return callSuperMethod(node, object, key, args, context.machine)
  const { machine } = context
  const { read } = accessTo(callee)
  const isPrivate = property.type === 'PrivateIdentifier'
  return (locals) => {
    const owner = object(locals)
    if (skips(owner, optional)) return SKIPPED
    const name = isPrivate || !computed ? (key(locals) as string) : fieldName(key(locals), node)
    if (isPrivate || typeof name === 'number' || hasOwnMethod(owner, name)) {
      const entry = read(owner, name, machine, node)
      return skips(entry, node.optional)
        ? SKIPPED
        : expectFunction(entry, node).call(args(locals), node, owner)
    }
    const method = methodOf(owner, name)
    if (method) return method(owner, args(locals), machine, node)
    return node.optional && !isNullish(owner) ? SKIPPED : failNoMethod(owner, name, machine, node)
  }
}

function callSuperMethod(
  node: CallExpression,
  object: Evaluate,
  key: Evaluate,
  args: (locals: Locals) => Value[],
  machine: Machine,
): Evaluate {
  return (locals) => {
    const method = findSuperMethod(object(locals), key(locals), machine, node)
    return method ? method(args(locals)) : SKIPPED
  }
}

/** Whether the script has given an object or class something of that name. */
function hasOwnMethod(owner: Value, name: string): boolean {
  const fields = Array.isArray(owner) ? undefined : fieldsOf(owner)
  return fields !== undefined && (Object.hasOwn(fields, name) || memberNamed(owner, name) !== undefined)
}

/** Calls a method of the script's own, without arguments. */
export function callOwnMethod(owner: Value, name: string, machine: Machine, at: SourceRange): Value {
  if (!hasOwnMethod(owner, name)) return failNoMethod(owner, name, machine, at)
  return expectFunction(readEntry(owner, name, machine, at), at).call([], at, owner)
}

/** Rejects a misspelt method before the script runs, unless one of the script's own objects may have it. */
function checkMethodName(name: string, at: SourceRange, { tree }: CompileContext): void {
  if (METHOD_NAMES.includes(name)) return
  const defined = descendantsOf(tree).flatMap((node) => {
    if ('key' in node) return keyNameOf(node.key) ?? []
    const isField = node.type === 'AssignmentExpression' && node.left.type === 'MemberExpression'
    return (isField && keyNameOf((node.left as MemberExpression).property)) || []
  })
  if (defined.includes(name)) return
  const feature = missingFeature(`.${name}`)
  if (feature) refuse(at, feature)
  const meant = equivalentOf(`.${name}`) ?? similarName(name, [...defined, ...METHOD_NAMES]) ?? ''
  fail(at, 'unknown-function', { name, meant, isMethod: 1 })
}

function checkCount(node: CallExpression | NewExpression, name: string, least: number, most: number): void {
  const count = node.arguments.length
  if ((count >= least && count <= most) || node.arguments.some(({ type }) => type === 'SpreadElement')) return
  // The simulator's `round` and `random` are easily taken for those of Math.
  if (FUNCTIONS.get(`Math.${name}`)?.arity[1] === count)
    fail(node, 'otherwise', { wrote: name, write: `Math.${name}` })
  fail(node, 'arguments', { name, count, least, most })
}
