/** Lexical scopes. Names are resolved to slots at compile time, so lookups at run time are by index. */
import type { Identifier } from 'acorn'
import { fail, type SourceRange } from './script-error.ts'
import type { Value } from './value.ts'

/** A variable and its slot. */
export interface Binding {
  readonly name: string
  readonly isGlobal: boolean
  readonly slot: number
  readonly isConstant: boolean
  /** Where it was declared. */
  readonly at: SourceRange
}

/** The variables visible at one position in a script. */
export interface Scope {
  find(name: string): Binding | undefined
  /** Declares a variable until the end of the block. */
  declare(id: Identifier, isConstant: boolean): Binding
  /** Returns a nested block scope. */
  inner(): Scope
  /** The variables declared in this block itself. */
  own(): readonly Binding[]
  /** The visible local variables, outermost first. */
  visible(): readonly Binding[]
  /** All visible names. */
  names(): readonly string[]
}

/** The slots shared by a function's blocks, or by the top level. */
interface SlotSpace {
  readonly isGlobal: boolean
  /** Whether a name is reserved. */
  isTaken(name: string): boolean
  /** The number of slots allocated. */
  slots: number
}

/** Creates the global scope. */
export function outerScope(isTaken: (name: string) => boolean): Scope {
  return createScope(null, { isGlobal: true, isTaken, slots: 0 })
}

/** Creates a function's scope inside the global one. */
export function functionScope(outer: Scope, isTaken: (name: string) => boolean): Scope {
  return createScope(outer, { isGlobal: false, isTaken, slots: 0 })
}

function createScope(parent: Scope | null, space: SlotSpace): Scope {
  const own = new Map<string, Binding>()
  const { isGlobal } = space
  const scope: Scope = {
    find: (name) => own.get(name) ?? parent?.find(name),
    declare(id, isConstant) {
      const { name } = id
      if (own.has(name) || space.isTaken(name)) fail(id, 'taken-name', { name })
      const binding = { name, isGlobal, slot: space.slots++, isConstant, at: id }
      own.set(name, binding)
      return binding
    },
    inner: () => createScope(scope, space),
    own: () => [...own.values()],
    visible: () =>
      isGlobal ? [] : [...(parent?.visible() ?? []).filter(({ name }) => !own.has(name)), ...own.values()],
    names: () => [...own.keys(), ...(parent?.names() ?? [])],
  }
  return scope
}

/** A function's local variables, by slot. */
export type Locals = Value[]
