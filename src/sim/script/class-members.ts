/** Finds the methods, accessors and fields of instances and classes at run time. */
import { fail, type SourceRange } from './script-error.ts'
import {
  CLASS,
  Closure,
  classOf,
  type Fields,
  isPrimitive,
  isRecordValue,
  MEMBERS,
  type Member,
  type Value,
  valueKind,
} from './value.ts'

/** Returns where a value keeps its fields: an object in itself, and a class in its static fields. */
export function fieldsOf(owner: Value): Fields | undefined {
  if (isRecordValue(owner)) return owner
  return owner instanceof Closure ? owner[MEMBERS]?.staticFields : undefined
}

/** Returns an instance's method or accessor, or a class's static one. */
export function memberNamed(owner: Value, name: string | number): Member | undefined {
  if (isPrimitive(owner)) return undefined
  const members =
    owner instanceof Closure ? owner[MEMBERS]?.ofClass : classOf(owner as Fields)?.[MEMBERS]?.ofInstance
  return members?.get(String(name))
}

export function readMember(owner: Value, { method, get }: Member, at: SourceRange): Value {
  return get ? get.call([], at, owner) : method
}

/** Calls the setter of an accessor. */
export function writeMember(owner: Value, { set }: Member, value: Value, at: SourceRange): void {
  if (!set) fail(at, 'no-setter')
  set.call([value], at, owner)
}

/** Returns the method, such as `toString`, with which an object converts itself. */
export function conversionOf(owner: Value, name: string): Closure | undefined {
  if (!isRecordValue(owner)) return undefined
  const method = Object.hasOwn(owner, name) ? owner[name] : memberNamed(owner, name)?.method
  return method instanceof Closure ? method : undefined
}

/** Like `new type(...args)`. */
export function construct(type: Value, args: readonly Value[], at: SourceRange): Value {
  if (!(type instanceof Closure) || !type.code.construct)
    return fail(at, 'not-a-class', { found: valueKind(type) })
  const instance: Fields = { [CLASS]: type }
  const result = type.code.construct(type, args, at, instance)
  return isPrimitive(result) ? instance : result
}

/** Like `value instanceof type`, for a script's own class. */
export function isInstanceOf(value: Value, type: Value, at: SourceRange): boolean {
  if (!(type instanceof Closure) || !type.code.construct)
    return fail(at, 'not-a-class', { found: valueKind(type) })
  return isRecordValue(value) && classOf(value) === type
}

// A private member has a hidden key, which differs from class to class.

export function hasPrivate(owner: Value, key: string): boolean {
  return Object.hasOwn(fieldsOf(owner) ?? {}, key) || memberNamed(owner, key) !== undefined
}

export function readPrivate(owner: Value, key: Value, _: unknown, at: SourceRange): Value {
  const fields = fieldsOf(owner)
  if (fields && Object.hasOwn(fields, key as string)) return fields[key as string]
  return readMember(owner, privateMember(owner, key as string, at), at)
}

export function writePrivate(owner: Value, key: Value, value: Value, _: unknown, at: SourceRange): void {
  const fields = fieldsOf(owner)
  if (fields && Object.hasOwn(fields, key as string)) fields[key as string] = value
  else writeMember(owner, privateMember(owner, key as string, at), value, at)
}

function privateMember(owner: Value, key: string, at: SourceRange): Member {
  return (
    memberNamed(owner, key) ?? fail(at, 'no-private', { name: privateNameOf(key), found: valueKind(owner) })
  )
}

/** Returns the name, such as `#count`, that a private key stands for. */
export function privateNameOf(key: string): string {
  return key.slice(key.lastIndexOf('#'))
}
