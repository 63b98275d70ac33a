/** Compiles calls to script functions, builtins and list methods. */
import type { CallExpression, MemberExpression } from 'acorn'
import { BUILTINS } from './builtins.ts'
import type { CompileContext, Evaluate, Locals, ScriptFunction } from './compile-context.ts'
import { equivalentOf, similarName } from './hints.ts'
import { descend, spend } from './machine.ts'
import { fieldName, METHODS, ownerOf } from './member-access.ts'
import { fail, type SourceRange } from './script-error.ts'
import type { Value } from './value.ts'

/** The fuel cost of a call itself, for allocating its locals. */
const CALL_STEPS = 5

export function compileCall(node: CallExpression, context: CompileContext): Evaluate {
  const { callee } = node
  if (callee.type === 'MemberExpression') return callMethod(node, callee, context)
  if (callee.type !== 'Identifier') return fail(callee, 'not-in-language')
  const { name } = callee
  const args = node.arguments.map((argument) => context.expression(argument, context))
  const routine = context.routines.get(name)
  if (routine !== undefined) {
    checkCount(node, name, args.length, routine.arity, routine.arity)
    return callRoutine(node, routine, args, context)
  }
  const builtin = Object.hasOwn(BUILTINS, name) ? BUILTINS[name] : undefined
  if (builtin === undefined) {
    if (name === 'print') return fail(callee, 'no-print')
    const names = [...context.routines.keys(), ...Object.keys(BUILTINS)]
    const suggestion = equivalentOf(name) ?? similarName(name, names) ?? ''
    return fail(callee, 'unknown-function', { name, meant: suggestion })
  }
  checkCount(node, name, args.length, ...builtin.arity)
  const { machine } = context
  return (locals) => builtin.run(valuesOf(args, locals), machine, node)
}

/** Calls a script function and returns its result. */
export function callFunction(
  routine: ScriptFunction,
  values: readonly Value[],
  { machine }: Pick<CompileContext, 'machine'>,
  at: SourceRange,
): Value {
  spend(machine, CALL_STEPS, at)
  descend(machine, routine.levels, at)
  machine.returnValue = null
  routine.body([...values])
  machine.levels -= routine.levels
  const { returnValue } = machine
  machine.returnValue = null
  return returnValue
}

function callRoutine(
  node: CallExpression,
  routine: ScriptFunction,
  args: readonly Evaluate[],
  context: CompileContext,
): Evaluate {
  const { listener, scope, machine, routine: caller } = context
  if (listener === null) return (locals) => callFunction(routine, valuesOf(args, locals), context, node)
  const names = scope.visible()
  return (locals) => {
    const result = callFunction(routine, valuesOf(args, locals), context, node)
    listener.step({ at: node, machine, routine: caller, names, locals, answer: result })
    return result
  }
}

function callMethod(node: CallExpression, callee: MemberExpression, context: CompileContext): Evaluate {
  const name = fieldName(callee)
  const method = Object.hasOwn(METHODS, name) ? METHODS[name] : undefined
  if (method === undefined)
    return fail(callee.property, 'unknown-function', {
      name,
      meant: equivalentOf(name) ?? similarName(name, Object.keys(METHODS)) ?? '',
    })
  checkCount(node, name, node.arguments.length, ...method.arity)
  const owner = context.expression(callee.object, context)
  const args = node.arguments.map((argument) => context.expression(argument, context))
  const { machine } = context
  return (locals) => {
    const list = ownerOf(owner(locals), node)
    return method.run(list, valuesOf(args, locals), machine, node)
  }
}

function valuesOf(args: readonly Evaluate[], locals: Locals): Value[] {
  return args.map((value) => value(locals))
}

function checkCount(node: CallExpression, name: string, count: number, min: number, max: number): void {
  if (count < min || count > max) fail(node, 'arguments', { name, count, least: min, most: max })
}
