/** Compiles function declarations, function expressions and arrows. */
import type { Identifier } from 'acorn'
import { compileElements } from './assignments.ts'
import { constructorFrom } from './class-members.ts'
import {
  type Binding,
  type CompileContext,
  type Execute,
  type Locals,
  RETURN,
  type SubclassContext,
} from './compile-context.ts'
import { descend, type Machine, registerCode, spend } from './machine.ts'
import {
  type AnyNode,
  childrenOf,
  countNodes,
  depthOf,
  descendantsOf,
  type FunctionNode,
  isFunctionOrClass,
} from './parse.ts'
import { fail, refuse } from './script-error.ts'
import { Closure, type Code, FRAME, isPrimitive } from './value.ts'

/** The fuel cost of a call itself, for allocating its locals. */
const CALL_STEPS = 5

interface FunctionOptions {
  /** The stepper shows a function without a name as part of the function around it. */
  readonly name?: string
  /** A method cannot be called with `new`. */
  readonly isMethod?: boolean
  /** An estimate of its use of the JavaScript stack. By default, its syntax depth. */
  readonly levels?: number
  readonly subclass?: SubclassContext | undefined
}

/** Compiles a function to what creates its closure. */
export function compileFunction(
  node: FunctionNode,
  outer: CompileContext,
  options?: FunctionOptions,
): (locals: Locals) => Closure {
  const code = compileCode(node, outer, options)
  return (enclosing) => new Closure(code, enclosing)
}

export function compileCode(
  node: FunctionNode,
  outer: CompileContext,
  {
    name = node.id?.name ?? outer.routine,
    isMethod = false,
    levels = depthOf(node),
    subclass,
  }: FunctionOptions = {},
): Code {
  if (node.async) refuse(node, 'async')
  if (node.generator) refuse(node, 'generator')
  const { machine } = outer
  const captures = new Set<Binding>()
  const frame = outer.scope.inner(true, captures)
  const ownName = node.type === 'FunctionExpression' && node.id ? frame.declare(node.id, true) : null
  // `this` is a variable like any other, so an arrow function finds that of the function around it.
  const isArrow = node.type === 'ArrowFunctionExpression'
  const callsSuper = subclass?.initialiseFields !== undefined
  const ownThis =
    callsSuper || (!isArrow && findThis(node)) ? frame.declare(implicitName('this', node), true) : null
  // Such a constructor is called with the class to create, and gets its `this` from `super(…)`.
  const ownReceiver = callsSuper ? frame.declare(implicitName('new.target', node), true) : ownThis
  const context = {
    ...outer,
    scope: frame.inner(false),
    routine: name,
    routineDepth: frame.depth,
    labels: [],
    subclass: isArrow ? outer.subclass : subclass,
  }
  const steps = node.params.reduce((sum, param) => sum + countNodes(param) - 1, CALL_STEPS)
  let storeArguments: ReturnType<typeof compileElements>
  let body: Execute
  outer.deferred.push(() => {
    storeArguments = compileElements(node.params, context, 'let')
    hoistVariables(node.body, context)
    body = context.statement(bodyOf(node), context)
    if (callsSuper && ownThis) body = returningThis(body, ownThis, machine)
  })
  const call: Code['call'] = (closure, args, at, receiver) => {
    spend(machine, steps, at)
    descend(machine, levels, at)
    const locals: Locals = [closure[FRAME]]
    if (ownName) locals[ownName.slot] = closure
    if (ownReceiver) locals[ownReceiver.slot] = receiver
    storeArguments(locals, args)
    const result = body(locals) === RETURN ? machine.returnValue : machine.noValue
    machine.levels -= levels
    machine.returnedTo = at
    return result
  }
  const construct = isArrow || isMethod ? undefined : constructorFrom(call)
  return registerCode(machine, { name, depth: outer.scope.depth, captures, call, construct })
}

/** Names a variable that a function or class has without declaring it. */
export function implicitName(name: string, { start, end }: AnyNode): Identifier {
  return { type: 'Identifier', name, start, end }
}

/** The constructor of a subclass returns its `this`, unless it returns another object. */
function returningThis(body: Execute, ownThis: Binding, machine: Machine): Execute {
  return (locals) => {
    if (body(locals) !== RETURN || isPrimitive(machine.returnValue))
      machine.returnValue = locals[ownThis.slot] ?? fail(ownThis.at, 'super-call')
    return RETURN
  }
}

/** Finds a use of a function's own `this`, which `super` needs too. */
export function findThis(root: FunctionNode): AnyNode | undefined {
  const sharesThis = (node: AnyNode): boolean =>
    node === root || node.type === 'ArrowFunctionExpression' || !isFunctionOrClass(node)
  return descendantsOf(root, sharesThis).find(({ type }) => type === 'ThisExpression' || type === 'Super')
}

function bodyOf({ body }: FunctionNode): AnyNode {
  if (body.type === 'BlockStatement') return body
  return { type: 'ReturnStatement', argument: body, start: body.start, end: body.end }
}

/** Declares each `var` of a function's body, or of the top level. */
export function hoistVariables(body: AnyNode, { scope, isLegacy }: CompileContext): void {
  if (isLegacy) return
  for (const node of descendantsOf(body, (one) => !isFunctionOrClass(one)))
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
