/** Resolves names: to the script's own variables and functions first, then to predefined values and built-ins. */
import { BUILTINS, type Builtin } from './builtins.ts'
import { type Binding, type CompileContext, type Evaluate, outerFrame } from './compile-context.ts'
import { equivalentOf, invisibleIn, missingFeature, similarName } from './hints.ts'
import { registerCode, spend } from './machine.ts'
import { type AnyNode, childrenOf, descendantsOf, keyNameOf, memberNamesOf } from './parse.ts'
import { fail, refuse } from './script-error.ts'
import { CONSTANTS, STANDARD_FUNCTIONS } from './standard-library.ts'
import { Closure } from './value.ts'

export const FUNCTIONS: ReadonlyMap<string, Builtin> = new Map(
  Object.entries({ ...BUILTINS, ...STANDARD_FUNCTIONS }),
)

/** Returns the name, such as `send` or `Math.floor`, of an expression that refers to nothing in the script. */
export function freeName(node: AnyNode, context: CompileContext): string | undefined {
  if (node.type === 'Identifier') {
    const { name } = node
    return context.scope.find(name) || context.routines.has(name) || context.predefined.has(name)
      ? undefined
      : name
  }
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier')
    return undefined
  const owner = freeName(node.object, context)
  if (owner === undefined) return undefined
  const name = `${owner}.${node.property.name}`
  return NAMESPACES.has(owner) || FUNCTIONS.has(name) ? name : undefined
}

/** All that comes before a dot in a built-in name, such as `Object` and `Object.prototype`. */
export const NAMESPACES = new Set(
  [...FUNCTIONS.keys()].flatMap((name) => [...name.matchAll(/\./g)].map(({ index }) => name.slice(0, index))),
)
// In a script, `Error` means the class, so no advice may treat it as a namespace.
NAMESPACES.delete('Error')

export function readName(name: string, node: AnyNode, context: CompileContext): Evaluate {
  const { scope, predefined, machine, routines, isLegacy } = context
  const binding = scope.find(name)
  if (binding) return readVariable(binding, context)
  const routine = routines.get(name)
  const read = predefined.get(name)
  if (read && (isLegacy || !routine)) return () => read(machine)
  if (routine) return () => routine.closure
  if (CONSTANTS.has(name)) {
    const value = CONSTANTS.get(name)
    return () => value
  }
  const builtin = FUNCTIONS.get(name)
  if (!builtin)
    return failUnknown(
      'unknown-name',
      name,
      node,
      [...scope.names(), ...predefined.keys(), ...CONSTANTS.keys()],
      context,
    )
  const code = registerCode(machine, {
    name,
    depth: 0,
    captures: [],
    call(_, args, at) {
      spend(machine, 1, at)
      return builtin.run(args.slice(0, builtin.arity[1]), machine, at)
    },
  })
  code.shared = new Closure(code, [])
  return () => code.shared
}

function readVariable({ slot, isGlobal, depth }: Binding, { machine, scope }: CompileContext): Evaluate {
  if (isGlobal)
    return () => {
      // An initialiser may call a function that reads a global before it is set.
      const value = machine.globals[slot]
      return value !== undefined || slot in machine.globals ? value : machine.noValue
    }
  const levels = scope.depth - depth
  return levels === 0 ? (locals) => locals[slot] : (locals) => outerFrame(locals, levels)[slot]
}

/** Reports a name that does not exist, with what to write instead. */
export function failUnknown(
  code: 'unknown-name' | 'unknown-function',
  name: string,
  node: AnyNode,
  candidates: readonly string[],
  context: CompileContext,
): never {
  const character = invisibleIn(name)
  if (character) return fail(node, 'invisible', { character })
  if (isDeclaredAtTopLevel(name, context)) return fail(node, 'used-early', { name })
  const member = memberMeantBy(name, context)
  if (member) return fail(node, code, { name, meant: member })
  const feature = missingFeature(name) ?? (NAMESPACES.has(name) ? 'namespace' : undefined)
  if (feature) return refuse(node, feature)
  const standard = [`Math.${name}`, `new ${name}`].find((one) => FUNCTIONS.has(one))
  const similar = similarName(name, [...candidates, ...NAMESPACES])
  const fallback = name.startsWith('console.') ? 'console.log' : ''
  return fail(node, code, { name, meant: equivalentOf(name) ?? standard ?? similar ?? fallback })
}

export function isDeclaredAtTopLevel(name: string, { tree }: CompileContext): boolean {
  return childrenOf(tree)
    .flatMap((node): AnyNode[] => (node.type === 'VariableDeclaration' ? node.declarations : [node]))
    .some((node) => 'id' in node && node.id && keyNameOf(node.id) === name)
}

/** In Java, a method needs no `this` to use the members of its class. Returns how to write such a name here. */
export function memberMeantBy(name: string, { classes: [enclosing] }: CompileContext): string | undefined {
  if (!enclosing) return undefined
  const isStatic = enclosing.body.body.some(
    (member) => member.type !== 'StaticBlock' && member.static && keyNameOf(member.key) === name,
  )
  if (isStatic && enclosing.id) return `${enclosing.id.name}.${name}`
  const used = descendantsOf(enclosing).flatMap((node) =>
    node.type === 'MemberExpression' && node.object.type === 'ThisExpression' && !node.computed
      ? (keyNameOf(node.property) ?? [])
      : [],
  )
  const member = [...memberNamesOf(enclosing), ...used].find((one) => one === name || one === `#${name}`)
  return member && `this.${member}`
}
