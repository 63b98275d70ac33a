/** Who is meant by a name, found once when a text is read: while it runs, values are fetched by number. */
import type { Identifier } from 'acorn'
import { fail, type Stretch } from './failure.ts'
import type { Value } from './value.ts'

/** Where the value of a name is kept. */
export interface Binding {
  readonly name: string
  readonly isGlobal: boolean
  readonly slot: number
  readonly isConstant: boolean
  /** Where it was declared. */
  readonly at: Stretch
}

/** The names that can be used at one place of a text. */
export interface Scope {
  find(name: string): Binding | undefined
  /** Makes a name known from here to the end of the block. */
  declare(id: Identifier, isConstant: boolean): Binding
  /** A block within this one. */
  inner(): Scope
  /** What was declared in this very block. */
  own(): readonly Binding[]
  /** The names within the function that can be used here, the outermost first. */
  visible(): readonly Binding[]
  /** All names that can be used here. */
  names(): readonly string[]
}

/** What the blocks of a function share, or all that stands outside of functions. */
interface Realm {
  readonly isGlobal: boolean
  /** Whether a name cannot be declared, because it means something already. */
  isTaken(name: string): boolean
  /** How many names were declared. */
  slots: number
}

/** Names outside of functions; some mean something already and cannot be declared. */
export function outerScope(isTaken: (name: string) => boolean): Scope {
  return createScope(null, { isGlobal: true, isTaken, slots: 0 })
}

/** The names of a function, which sees those outside of it. */
export function functionScope(outer: Scope, isTaken: (name: string) => boolean): Scope {
  return createScope(outer, { isGlobal: false, isTaken, slots: 0 })
}

function createScope(parent: Scope | null, realm: Realm): Scope {
  const own = new Map<string, Binding>()
  const { isGlobal } = realm
  const scope: Scope = {
    find: (name) => own.get(name) ?? parent?.find(name),
    declare(id, isConstant) {
      const { name } = id
      if (own.has(name) || realm.isTaken(name)) fail(id, 'taken-name', { name })
      const place = { name, isGlobal, slot: realm.slots++, isConstant, at: id }
      own.set(name, place)
      return place
    },
    inner: () => createScope(scope, realm),
    own: () => [...own.values()],
    visible: () =>
      isGlobal ? [] : [...(parent?.visible() ?? []).filter(({ name }) => !own.has(name)), ...own.values()],
    names: () => [...own.keys(), ...(parent?.names() ?? [])],
  }
  return scope
}

/** The values that a function works with, by slot. */
export type Locals = Value[]
