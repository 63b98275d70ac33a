/** Resolves an identifier to a variable or a predefined name. */
import type { Identifier } from 'acorn'
import type { CompileContext, Evaluate } from './compiler.ts'
import { equivalentOf } from './elsewhere.ts'
import { fail } from './failure.ts'
import { similarName } from './similar.ts'
import type { Value } from './value.ts'

export function readName(
  node: Identifier,
  { scope, predefined, machine, routines }: CompileContext,
): Evaluate {
  const { name } = node
  const binding = scope.find(name)
  if (binding !== undefined) {
    const { slot, isGlobal } = binding
    // An initialiser may call a function that reads a global before it is set.
    if (isGlobal) return () => machine.globals[slot] ?? null
    return (locals) => locals[slot] as Value
  }
  const read = predefined.get(name)
  if (read !== undefined) return () => read(machine)
  if (routines.has(name)) return fail(node, 'not-in-language')
  return fail(node, 'unknown-name', {
    name,
    meant: equivalentOf(name) ?? similarName(name, [...scope.names(), ...predefined.keys()]) ?? '',
  })
}
