/**
 * Compiles `extends` and `super`. A subclass keeps itself in a variable named `super`, so that its methods find their
 * parent. Its constructor receives the class to create in `new.target`, and has no `this` until `super(…)` returns.
 */
import type { CallExpression } from 'acorn'
import {
  expectClass,
  fieldsOf,
  inheritedMember,
  lineageOf,
  readMember,
  writeMember,
} from './class-members.ts'
import { type CompileContext, type Evaluate, type Locals, outerFrame } from './compile-context.ts'
import { ERROR_CLASSES, initialiseError } from './errors.ts'
import { MAX_VALUE_DEPTH } from './limits.ts'
import { callDeeper, type Machine, registerCode } from './machine.ts'
import { fieldName } from './member-access.ts'
import { FUNCTIONS, freeName, readName } from './names.ts'
import type { AnyNode, ClassNode } from './parse.ts'
import { fail, refuse, type SourceRange } from './script-error.ts'
import { defaultText } from './text.ts'
import {
  CLASS,
  Closure,
  expectFunction,
  type Fields,
  failWrongType,
  isRecordValue,
  MEMBERS,
  type Value,
} from './value.ts'

/** Compiles what follows `extends`. */
export function compileParent(
  node: AnyNode,
  owner: ClassNode,
  context: CompileContext,
): (locals: Locals) => Closure {
  const name = freeName(node, context) ?? ''
  if (ERROR_CLASSES.includes(name)) {
    const parent = createErrorClass(name, context.machine)
    return () => parent
  }
  if (name === 'Object' || FUNCTIONS.has(`new ${name}`))
    refuse({ start: owner.start, end: node.end }, 'inheritance')
  const evaluate = context.expression(node, context)
  return (locals) => {
    const parent = expectClass(evaluate(locals), node)
    // Looking up a member takes no steps, so the chain must be short.
    if (lineageOf(parent).length > MAX_VALUE_DEPTH) fail(node, 'too-deep', { maximum: MAX_VALUE_DEPTH })
    return parent
  }
}

function createErrorClass(name: string, machine: Machine): Closure {
  const code = registerCode(machine, {
    name,
    depth: 0,
    captures: [],
    call: () => undefined,
    construct: (_, args, at, target) => initialiseError({ [CLASS]: target }, name, args, machine, at),
  })
  code.shared = new Closure(code, [])
  return code.shared
}

/** Has the parent of `type` create an instance of `target`. */
export function constructParent(
  type: Closure,
  args: readonly Value[],
  target: Closure,
  machine: Machine,
  at: SourceRange,
): Fields {
  const parent = type[MEMBERS]?.parent
  const instance = callDeeper(machine, 1, at, () => parent?.code.construct?.(parent, args, at, target))
  return isRecordValue(instance) ? instance : failWrongType(instance, 'record', at)
}

export function compileThis(node: AnyNode, context: CompileContext): Evaluate {
  if (!context.scope.find('this')) return refuse(node, 'global-this')
  const read = readName('this', node, context)
  if (!context.subclass?.initialiseFields) return read
  return (locals) => read(locals) ?? fail(node, 'super-call')
}

/** Compiles `super(…)`. */
export function compileSuperCall(
  node: AnyNode,
  args: (locals: Locals) => Value[],
  context: CompileContext,
): Evaluate {
  const { machine, scope, subclass } = context
  const ownThis = scope.find('this')
  if (!ownThis || !subclass?.initialiseFields) return fail(node, 'lonely-super')
  const { initialiseFields } = subclass
  const readType = readName('super', node, context)
  const readTarget = readName('new.target', node, context)
  return (locals) => {
    const type = readType(locals) as Closure
    const instance = constructParent(type, args(locals), readTarget(locals) as Closure, machine, node)
    const frame = outerFrame(locals, scope.depth - ownThis.depth)
    if (frame[ownThis.slot]) fail(node, 'super-call')
    frame[ownThis.slot] = instance
    initialiseFields(type, instance, node)
    return instance
  }
}

/** What `super` stands for before a dot: where a member is looked up, and the `this` that it then gets. */
type SuperReference = [parent: Closure, receiver: Value, isStatic: boolean]

export function compileSuper(node: AnyNode, context: CompileContext): Evaluate {
  const { isStatic } = context.subclass ?? fail(node, 'lonely-super')
  const readType = readName('super', node, context)
  const readThis = compileThis(node, context)
  return (locals) => [(readType(locals) as Closure)[MEMBERS]?.parent, readThis(locals), isStatic]
}

export function readSuper(reference: Value, key: Value, _: Machine, at: SourceRange): Value {
  const [parent, receiver, isStatic] = reference as SuperReference
  const member = inheritedMember(parent, String(fieldName(key, at)), isStatic)
  return member && readMember(receiver, member, at)
}

export function writeSuper(reference: Value, key: Value, value: Value, _: Machine, at: SourceRange): void {
  const [parent, receiver, isStatic] = reference as SuperReference
  const name = String(fieldName(key, at))
  const member = inheritedMember(parent, name, isStatic)
  if (member?.get || member?.set) writeMember(receiver, member, value, at)
  else (fieldsOf(receiver) ?? fail(at, 'no-this'))[name] = value
}

/** Finds what `super.name(…)` calls. Returns undefined if there is nothing, and the call is optional. */
export function findSuperMethod(
  reference: Value,
  key: Value,
  machine: Machine,
  call: CallExpression,
): ((args: Value[]) => Value) | undefined {
  const [parent, receiver] = reference as SuperReference
  const method = readSuper(reference, key, machine, call)
  if (method !== undefined) return (args) => expectFunction(method, call).call(args, call, receiver)
  if (key === 'toString') return () => defaultText(receiver, machine, call)
  if (call.optional) return undefined
  return fail(call, 'not-inherited', { name: fieldName(key, call), className: parent.code.name })
}
