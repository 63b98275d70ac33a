/**
 * Compiles classes. A class is a closure that also holds its methods, its static fields and its parent. An instance is
 * an object that refers to its class under a hidden key.
 */
import type { FunctionExpression, MethodDefinition, PropertyDefinition, StaticBlock } from 'acorn'
import { compileKeyName } from './calls.ts'
import { constructorFrom } from './class-members.ts'
import type { Binding, CompileContext, Evaluate, SubclassContext } from './compile-context.ts'
import { compileCode, implicitName } from './functions.ts'
import { compileParent, constructParent } from './inheritance.ts'
import { allocate, registerCode } from './machine.ts'
import { type AnyNode, type ClassNode, depthOf, descendantsOf, keyNameOf } from './parse.ts'
import { fail, refuse, type SourceRange } from './script-error.ts'
import { type ClassMembers, Closure, type Code, type Fields, type Locals, type Value } from './value.ts'

/** Sets a field, or runs a static block. */
type Initialiser = (type: Closure, receiver: Value, fields: Fields, at: SourceRange) => void

export function compileClass(node: ClassNode, outer: CompileContext): Evaluate {
  const findParent = node.superClass ? compileParent(node.superClass, node, outer) : undefined
  const { machine } = outer
  const name = node.id?.name ?? givenName(node, outer.tree)
  const frame = outer.scope.inner(true)
  const ownName = node.id && frame.declare(node.id, true)
  const ownClass = findParent && frame.declare(implicitName('super', node), true)
  const captures = new Set<Binding>()
  const context = { ...outer, scope: frame.inner(false, captures), classes: [node, ...outer.classes] }
  const ifSubclass = (subclass: SubclassContext): SubclassContext | undefined => findParent && subclass
  // At one depth, the fields and the constructor are one call to the stepper.
  const asConstructor = { name, isMethod: true, levels: depthOf(node) }

  const methods: { readonly definition: MethodDefinition; readonly key: string; readonly code: Code }[] = []
  const instanceFields: Initialiser[] = []
  const staticParts: Initialiser[] = []
  const initialiseFields = (type: Closure, instance: Fields, at: SourceRange): void => {
    allocate(machine, instanceFields.length, at)
    for (const initialise of instanceFields) initialise(type, instance, instance, at)
  }
  let constructorCode: Code | undefined
  for (const member of node.body.body) {
    if (member.type !== 'StaticBlock' && member.computed) refuse(member, 'computed-member')
    const isStatic = member.type === 'StaticBlock' || member.static
    const subclass = ifSubclass({ isStatic })
    if (member.type !== 'MethodDefinition') {
      const initialisers = isStatic ? staticParts : instanceFields
      initialisers.push(
        compileInitialiser(member, context, (body) =>
          compileCode(body, context, { ...asConstructor, subclass }),
        ),
      )
    } else if (member.kind === 'constructor')
      constructorCode = compileCode(member.value, context, {
        ...asConstructor,
        subclass: ifSubclass({ isStatic, initialiseFields }),
      })
    else {
      const options = { name: `${name}.${keyNameOf(member.key)}`, isMethod: true, subclass }
      const code = compileCode(member.value, context, options)
      methods.push({ definition: member, key: compileKeyName(member.key, context), code })
    }
  }

  const constructBase = constructorFrom((type, args, at, instance) => {
    initialiseFields(type, instance as Fields, at)
    return constructorCode?.call(type, args, at, instance)
  })
  const constructSubclass: Code['construct'] = (type, args, at, target) => {
    if (constructorCode) return constructorCode.call(type, args, at, target)
    const instance = constructParent(type, args, target, machine, at)
    initialiseFields(type, instance, at)
    return instance
  }
  const code = registerCode(machine, {
    name,
    depth: frame.depth,
    captures,
    methodNames: methods.filter(({ definition }) => !definition.static).map(({ key }) => key),
    call: (_, __, at) => fail(at, 'otherwise', { wrote: `${name}(…)`, write: `new ${name}(…)` }),
    construct: findParent ? constructSubclass : constructBase,
  })
  return (enclosing) => {
    allocate(machine, node.body.body.length, node)
    const locals: Locals = [enclosing]
    const parent = findParent?.(enclosing)
    const members: ClassMembers = { ofInstance: new Map(), ofClass: new Map(), staticFields: {}, parent }
    for (const { definition, key, code: methodCode } of methods) {
      const table = definition.static ? members.ofClass : members.ofInstance
      const closure = new Closure(methodCode, locals)
      // A later definition replaces an earlier one, except that a getter and a setter make a pair.
      const { value: _, ...accessors } = table.get(key) ?? {}
      table.set(
        key,
        definition.kind === 'method' ? { value: closure } : { ...accessors, [definition.kind]: closure },
      )
    }
    const type = new Closure(code, locals, members)
    if (ownName) locals[ownName.slot] = type
    if (ownClass) locals[ownClass.slot] = type
    for (const initialise of staticParts) initialise(type, type, members.staticFields, node)
    return type
  }
}

/** As in JavaScript, a field's value and a static block are each the body of a method. */
function compileInitialiser(
  member: PropertyDefinition | StaticBlock,
  context: CompileContext,
  compileMethod: (node: FunctionExpression) => Code,
): Initialiser {
  const { start, end } = member
  const statements: StaticBlock['body'] =
    member.type === 'StaticBlock'
      ? member.body
      : [{ type: 'ReturnStatement', argument: member.value ?? null, start, end }]
  const { call } = compileMethod({
    type: 'FunctionExpression',
    params: [],
    body: { type: 'BlockStatement', body: statements, start, end },
    generator: false,
    expression: false,
    async: false,
    start,
    end,
  })
  const key = member.type === 'StaticBlock' ? null : compileKeyName(member.key, context)
  return (type, receiver, fields, at) => {
    const value = call(type, [], at, receiver)
    if (key !== null) fields[key] = value
  }
}

/** Returns the name of the variable or field that a class without a name is given to. */
function givenName(node: ClassNode, tree: AnyNode): string {
  for (const parent of descendantsOf(tree)) {
    if (parent.type === 'VariableDeclarator' && parent.init === node) return keyNameOf(parent.id) ?? ''
    if (parent.type === 'AssignmentExpression' && parent.right === node) return keyNameOf(parent.left) ?? ''
    if ('key' in parent && parent.value === node) return keyNameOf(parent.key) ?? ''
  }
  return ''
}
