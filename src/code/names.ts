/** What a name stands for: something that the text keeps, or something that the node was told. */
import type { Identifier } from 'acorn'
import type { Context, Evaluate } from './compiler.ts'
import { calledHere } from './elsewhere.ts'
import { fail } from './failure.ts'
import { similarName } from './similar.ts'
import type { Value } from './value.ts'

export function readName(node: Identifier, { scope, given, machine, routines }: Context): Evaluate {
  const { name } = node
  const place = scope.find(name)
  if (place !== undefined) {
    const { slot, isGlobal } = place
    // What stands outside of functions may be read by one that is called before it has a value.
    if (isGlobal) return () => machine.globals[slot] ?? null
    return (locals) => locals[slot] as Value
  }
  const told = given.get(name)
  if (told !== undefined) return () => told(machine)
  if (routines.has(name)) return fail(node, 'not-in-language')
  return fail(node, 'unknown-name', {
    name,
    meant: calledHere(name) ?? similarName(name, [...scope.names(), ...given.keys()]) ?? '',
  })
}
