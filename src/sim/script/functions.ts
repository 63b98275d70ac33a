/** Compiles function declarations, function expressions and arrows. */
import type { Identifier } from 'acorn'
import { compileElements } from './assignments.ts'
import { type CompileContext, type Execute, type Locals, RETURN } from './compile-context.ts'
import { descend, spend } from './machine.ts'
import {
  type AnyNode,
  childrenOf,
  countNodes,
  depthOf,
  descendantsOf,
  type FunctionNode,
  isFunction,
} from './parse.ts'
import { fail } from './script-error.ts'
import { Closure } from './value.ts'

/** The fuel cost of a call itself, for allocating its locals. */
const CALL_STEPS = 5

/** Compiles a function. The stepper shows one without a name as part of the function around it. */
export function compileFunction(
  node: FunctionNode,
  outer: CompileContext,
  name = node.id?.name ?? outer.routine,
): (locals: Locals) => Closure {
  if (node.async) fail(node, 'not-in-language', { feature: 'async' })
  if (node.generator) fail(node, 'not-in-language')
  const { machine } = outer
  const frame = outer.scope.inner(true)
  const ownName = node.type === 'FunctionExpression' && node.id ? frame.declare(node.id, true) : null
  const context = { ...outer, scope: frame.inner(false), routine: name }
  // The syntax depth estimates the function's use of the JavaScript stack.
  const levels = depthOf(node)
  const steps = node.params.reduce((sum, param) => sum + countNodes(param) - 1, CALL_STEPS)
  let storeArguments: ReturnType<typeof compileElements>
  let body: Execute
  outer.deferred.push(() => {
    storeArguments = compileElements(node.params, context, 'let')
    hoistVariables(node.body, context)
    body = context.statement(bodyOf(node), context)
  })
  return (enclosing) => {
    const closure: Closure = new Closure(node, (args, at) => {
      spend(machine, steps, at)
      descend(machine, levels, at)
      const locals: Locals = [enclosing]
      if (ownName) locals[ownName.slot] = closure
      storeArguments(locals, args)
      const result = body(locals) === RETURN ? machine.returnValue : machine.noValue
      machine.levels -= levels
      machine.returnedTo = at
      return result
    })
    return closure
  }
}

function bodyOf({ body }: FunctionNode): AnyNode {
  if (body.type === 'BlockStatement') return body
  return { type: 'ReturnStatement', argument: body, start: body.start, end: body.end }
}

/** Declares each `var` of a function's body, or of the top level. */
export function hoistVariables(body: AnyNode, { scope, isLegacy }: CompileContext): void {
  if (isLegacy) return
  for (const node of descendantsOf(body, (one) => !isFunction(one)))
    if (node.type === 'VariableDeclaration' && node.kind === 'var')
      for (const id of declaredNames(node)) scope.declare(id, false)
}

/** Lists the names that a declaration or pattern binds. */
export function declaredNames(node: AnyNode): Identifier[] {
  if (node.type === 'Identifier') return [node]
  if (node.type === 'VariableDeclarator') return declaredNames(node.id)
  if (node.type === 'AssignmentPattern') return declaredNames(node.left)
  if (node.type === 'Property') return declaredNames(node.value)
  return childrenOf(node).flatMap(declaredNames)
}
