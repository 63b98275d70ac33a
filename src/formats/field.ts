/**
 * Walks untrusted JSON and keeps track of the place. The functions here throw a `Rejection` that names it,
 * and `attempt` turns that into a `Result`.
 */
import { abbreviateValue, type InputError, type InputErrorCode, ok, type Result } from '../sim/core/result.ts'
import { isRecord } from '../sim/core/scenario.ts'
import { matchName, nearestName } from './names.ts'

/** A value and its place in the input. The value of an absent key is undefined. */
export interface Field {
  readonly value: unknown
  /** The last key of the path. */
  readonly name: string
  /** For example `questions[2].form.right`. It is empty at the top. */
  readonly path: string
  readonly source: Source
}

/** What the fields of one input share. */
interface Source {
  /** What was ignored, although the input opens. */
  readonly warnings: InputError[]
  /** The reader of a link cannot correct it, so harmless slips are only warnings. */
  readonly isLink: boolean
}

type Details = InputError['values']

export const MAX_WARNINGS = 20
/** An object with more keys of its own than this is in another format. */
const MAX_REMARKS = 50

export class Rejection extends Error {
  readonly error: InputError

  constructor(error: InputError) {
    super(error.code)
    this.error = error
  }
}

/** Returns what `read` returns, or the error with which it rejects the input. */
export function attempt<T>(read: () => T): Result<T> {
  try {
    return ok(read())
  } catch (error) {
    if (error instanceof Rejection) return { ok: false, error: error.error }
    throw error
  }
}

export function rootField(value: unknown, isLink = false): Field {
  return { value, name: '', path: '', source: { warnings: [], isLink } }
}

/** Returns the field under a key or an index. */
export function childOf({ name, path, source }: Field, key: string | number, value?: unknown): Field {
  if (typeof key === 'number') return { value, name, path: `${path}[${key}]`, source }
  const short = abbreviateValue(key)
  return { value, name: short, path: path === '' ? short : `${path}.${short}`, source }
}

export function errorAt({ name, path }: Field, code: InputErrorCode, details: Details): InputError {
  return { code, values: { ...(name && { name }), ...details, ...(path && { path }) } }
}

export function reject(field: Field, code: InputErrorCode, details: Details = {}): never {
  throw new Rejection(errorAt(field, code, details))
}

export function warn(field: Field, code: InputErrorCode, details: Details = {}): void {
  const { warnings } = field.source
  if (warnings.length < MAX_WARNINGS) warnings.push(errorAt(field, code, details))
}

/** Returns the result's value, or rejects the field with its error. */
export function check<T>(field: Field, result: Result<T>): T {
  return result.ok ? result.value : reject(field, result.error.code, result.error.values)
}

/** The details of an error about an unknown name: the names that exist, and the nearest one. */
export function alternativesTo(text: unknown, names: readonly string[]): Details {
  const suggestion = nearestName(text, names)
  return { choices: names.slice(0, 40).join(', '), ...(suggestion && { suggestion }) }
}

interface ObjectOptions {
  /** The error for an unknown key. */
  readonly code?: 'unknown-key' | 'unknown-parameter'
  /** Whether stored files may have unknown keys here. Only a misspelt one is then an error. */
  readonly isOpen?: boolean
}

/** Returns an object's fields under their proper keys, in the order in which they were written. */
export function entriesOf<Key extends string>(
  field: Field,
  keys: readonly Key[],
  { code = 'unknown-key', isOpen = false }: ObjectOptions = {},
): Map<Key, Field> {
  const record = recordOf(field)
  const entries = new Map<Key, Field>()
  const isOverlooked = isOpen && field.source.isLink
  let remarks = 0
  for (const written of Object.keys(record)) {
    const value = record[written]
    if (value === undefined || written === '$schema') continue
    const key = matchName(written, keys)
    if (key === undefined) {
      const details: Details = { name: abbreviateValue(written), ...alternativesTo(written, keys) }
      const isRemark = isOpen && details.suggestion === undefined && ++remarks <= MAX_REMARKS
      if (!isOverlooked && !isRemark) reject(field, code, details)
      warn(field, 'ignored-key', details)
      continue
    }
    if (entries.has(key) && entries.get(key)?.value !== value) {
      if (!isOverlooked) reject(field, 'duplicate-key', { name: key })
      warn(field, 'duplicate-key', { name: key })
      if (written !== key) continue
    }
    entries.set(key, childOf(field, key, value))
  }
  return entries
}

/** Like `entriesOf`, with a field for every key, present or not. */
export function fieldsOf<Key extends string>(
  field: Field,
  keys: readonly Key[],
  options?: ObjectOptions,
): Record<Key, Field> {
  const entries = entriesOf(field, keys, options)
  const fields = keys.map((key) => [key, entries.get(key) ?? childOf(field, key)])
  return Object.fromEntries(fields) as Record<Key, Field>
}

/** Returns one field of an object whose other keys depend on it. */
export function fieldNamed(field: Field, key: string): Field {
  const record = recordOf(field)
  const written = Object.hasOwn(record, key) ? key : Object.keys(record).find((one) => matchName(one, [key]))
  return childOf(field, key, written && record[written])
}

/** Builds an object from fields, with the value that `read` returns for each. */
export function objectOf<Key extends string>(
  entries: ReadonlyMap<Key, Field>,
  read: (field: Field, key: Key) => unknown,
): Record<string, unknown> {
  return Object.fromEntries(Array.from(entries, ([key, field]) => [key, read(field, key)]))
}

/** Returns the field, which must be present. */
export function required(field: Field): Field {
  return field.value === undefined ? reject(field, 'missing-key') : field
}

export function recordOf(field: Field): Record<string, unknown> {
  const { value } = required(field)
  return isRecord(value) ? value : reject(field, 'not-an-object')
}

/** Returns the items of a list of `minimum` to `maximum` items. */
export function itemsOf(field: Field, minimum: number, maximum: number): Field[] {
  const { value } = required(field)
  if (!Array.isArray(value)) return reject(field, 'not-a-list')
  if (value.length < minimum || value.length > maximum)
    reject(field, 'wrong-length', { value: value.length, minimum, maximum })
  return Array.from(value, (item, index) => childOf(field, index, item))
}

/** Rejects the first item whose value an earlier one has. */
export function rejectRepeats(items: readonly Field[], values: readonly unknown[]): void {
  const seen = new Set<unknown>()
  for (const [at, value] of values.entries()) {
    if (seen.has(value)) reject(items[at] as Field, 'duplicate-value', { value: abbreviateValue(value) })
    seen.add(value)
  }
}
