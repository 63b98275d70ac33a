/** Resolves names: to the script's own variables and functions first, then to predefined values and built-ins. */
import { BUILTINS, type Builtin } from './builtins.ts'
import { type Binding, type CompileContext, type Evaluate, outerFrame } from './compile-context.ts'
import { equivalentOf, invisibleIn, missingFeature, similarName } from './hints.ts'
import { spend } from './machine.ts'
import type { AnyNode } from './parse.ts'
import { fail } from './script-error.ts'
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
  return owner !== undefined && NAMESPACES.has(owner) ? `${owner}.${node.property.name}` : undefined
}

const NAMESPACES = new Set([...FUNCTIONS.keys()].flatMap((name) => name.split('.').slice(0, -1)))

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
  if (!builtin) return failUnknown('unknown-name', name, node, [...scope.names(), ...predefined.keys()])
  const closure = new Closure(node, (args, at) => {
    spend(machine, 1, at)
    return builtin.run(args.slice(0, builtin.arity[1]), machine, at)
  })
  return () => closure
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
): never {
  const character = invisibleIn(name)
  if (character) return fail(node, 'invisible', { character })
  const feature = missingFeature(name)
  if (feature) return fail(node, 'not-in-language', { feature })
  const standard = [`Math.${name}`, `new ${name}`].find((one) => FUNCTIONS.has(one))
  const meant = equivalentOf(name) ?? standard ?? similarName(name, [...candidates, ...NAMESPACES]) ?? ''
  return meant === name ? fail(node, 'not-in-language') : fail(node, code, { name, meant })
}
