/** Calls: of the text's own functions, of those that the language brings along, and of what lists can do. */
import type { CallExpression, MemberExpression } from 'acorn'
import { BUILTINS } from './builtins.ts'
import type { Context, Evaluate, Routine } from './compiler.ts'
import { calledHere } from './elsewhere.ts'
import { fail, type Stretch } from './failure.ts'
import { descend, spend } from './machine.ts'
import { fieldName } from './members.ts'
import { METHODS, ownerOf } from './methods.ts'
import type { Locals } from './scope.ts'
import { similarName } from './similar.ts'
import type { Value } from './value.ts'

/** What a call costs beside the steps of the function: a place for its names. */
const CALL_STEPS = 5

export function compileCall(node: CallExpression, context: Context): Evaluate {
  const { callee } = node
  if (callee.type === 'MemberExpression') return callMethod(node, callee, context)
  if (callee.type !== 'Identifier') return fail(callee, 'not-in-language')
  const { name } = callee
  const given = node.arguments.map((argument) => context.expression(argument, context))
  const routine = context.routines.get(name)
  if (routine !== undefined) {
    checkCount(node, name, given.length, routine.takes, routine.takes)
    return callRoutine(node, routine, given, context)
  }
  const builtin = Object.hasOwn(BUILTINS, name) ? BUILTINS[name] : undefined
  if (builtin === undefined) {
    if (name === 'print') return fail(callee, 'no-print')
    const names = [...context.routines.keys(), ...Object.keys(BUILTINS)]
    const meant = calledHere(name) ?? similarName(name, names) ?? ''
    return fail(callee, 'unknown-function', { name, meant })
  }
  checkCount(node, name, given.length, ...builtin.takes)
  const { machine } = context
  return (locals) => builtin.run(valuesOf(given, locals), machine, node)
}

/** Runs a function with these values. */
export function enter(
  routine: Routine,
  values: readonly Value[],
  { machine }: Pick<Context, 'machine'>,
  at: Stretch,
): Value {
  spend(machine, CALL_STEPS, at)
  descend(machine, routine.levels, at)
  machine.answer = null
  routine.body([...values])
  machine.levels -= routine.levels
  const { answer } = machine
  machine.answer = null
  return answer
}

function callRoutine(
  node: CallExpression,
  routine: Routine,
  given: readonly Evaluate[],
  context: Context,
): Evaluate {
  const { follower, scope, machine, routine: caller } = context
  if (follower === null) return (locals) => enter(routine, valuesOf(given, locals), context, node)
  const names = scope.visible()
  return (locals) => {
    const answer = enter(routine, valuesOf(given, locals), context, node)
    follower.step({ at: node, machine, routine: caller, names, locals, answer })
    return answer
  }
}

function callMethod(node: CallExpression, callee: MemberExpression, context: Context): Evaluate {
  const name = fieldName(callee)
  const method = Object.hasOwn(METHODS, name) ? METHODS[name] : undefined
  if (method === undefined)
    return fail(callee.property, 'unknown-function', {
      name,
      meant: calledHere(name) ?? similarName(name, Object.keys(METHODS)) ?? '',
    })
  checkCount(node, name, node.arguments.length, ...method.takes)
  const owner = context.expression(callee.object, context)
  const given = node.arguments.map((argument) => context.expression(argument, context))
  const { machine } = context
  return (locals) => {
    const list = ownerOf(owner(locals), node)
    return method.run(list, valuesOf(given, locals), machine, node)
  }
}

function valuesOf(given: readonly Evaluate[], locals: Locals): Value[] {
  return given.map((value) => value(locals))
}

function checkCount(node: CallExpression, name: string, count: number, least: number, most: number): void {
  if (count < least || count > most) fail(node, 'arguments', { name, count, least, most })
}
