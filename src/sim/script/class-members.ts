/** Finds the methods, accessors and fields of instances and classes at run time. */
import { fail, type SourceRange } from './script-error.ts'
import {
  CLASS,
  Closure,
  type Code,
  classOf,
  type Fields,
  isHidden,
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

/** Returns an instance's method or accessor, or a class's static one. It may be inherited. */
export function memberNamed(owner: Value, name: string | number): Member | undefined {
  if (isPrimitive(owner)) return undefined
  if (!(owner instanceof Closure)) {
    const type = classOf(owner as Fields)
    return type && inheritedMember(type, String(name), false)
  }
  const key = String(name)
  const members = owner[MEMBERS]
  // A private static member is not inherited.
  return (
    members?.ofClass.get(key) ?? (isHidden(key) ? undefined : inheritedMember(members?.parent, key, true))
  )
}

/** Returns what a class, or the nearest of its ancestors, passes on to instances or to subclasses. */
export function inheritedMember(
  type: Closure | undefined,
  key: string,
  isStatic: boolean,
): Member | undefined {
  const members = type?.[MEMBERS]
  if (!members) return undefined
  if (isStatic && Object.hasOwn(members.staticFields, key)) return { value: members.staticFields[key] }
  const own = (isStatic ? members.ofClass : members.ofInstance).get(key)
  return own ?? inheritedMember(members.parent, key, isStatic)
}

/** Lists a class and its ancestors. */
export function lineageOf(type: Closure | undefined): Closure[] {
  return type ? [type, ...lineageOf(type[MEMBERS]?.parent)] : []
}

/** Lists the public fields, methods and accessors of an object or class, without the numbered entries. */
export function namesOf(owner: Value): string[] {
  const isClass = owner instanceof Closure
  const type = isRecordValue(owner) ? classOf(owner) : undefined
  const members = lineageOf(isClass ? owner : type).flatMap((one) => one[MEMBERS] ?? [])
  const inherited = members.flatMap(({ ofInstance, ofClass, staticFields }) =>
    isClass ? [...ofClass.keys(), ...Object.keys(staticFields)] : [...ofInstance.keys()],
  )
  return [...new Set([...Object.keys(fieldsOf(owner) ?? {}), ...inherited])].filter(isFieldName)
}

/** Whether a key is a word, and not a member's number or a hidden key. */
export function isFieldName(key: string | number): key is string {
  // Digits sort before letters. This runs whenever an entry is missing, so it must be cheap.
  return typeof key === 'string' && key >= 'A'
}

export function readMember(owner: Value, { value, get }: Member, at: SourceRange): Value {
  return get ? get.call([], at, owner) : value
}

/** Calls the setter of an accessor. */
export function writeMember(owner: Value, { set }: Member, value: Value, at: SourceRange): void {
  if (!set) fail(at, 'no-setter')
  set.call([value], at, owner)
}

/** Returns the method, such as `toString`, with which an object converts itself. */
export function conversionOf(owner: Value, name: string): Closure | undefined {
  if (!isRecordValue(owner)) return undefined
  const method = Object.hasOwn(owner, name) ? owner[name] : memberNamed(owner, name)?.value
  return method instanceof Closure ? method : undefined
}

export function expectClass(value: Value, at: SourceRange): Closure {
  if (value instanceof Closure && value.code.construct) return value
  return fail(at, 'not-a-class', { found: valueKind(value) })
}

/** Like `new value(...args)`. */
export function construct(value: Value, args: readonly Value[], at: SourceRange): Value {
  const type = expectClass(value, at)
  return type.code.construct?.(type, args, at, type)
}

/** Makes a constructor, of a class without a parent, from what initialises an instance. */
export function constructorFrom(initialise: Code['call']): Code['construct'] {
  return (type, args, at, target) => {
    const instance: Fields = { [CLASS]: target }
    const result = initialise(type, args, at, instance)
    return isPrimitive(result) ? instance : result
  }
}

/** Like `value instanceof type`, for a script's own class. */
export function isInstanceOf(value: Value, type: Value, at: SourceRange): boolean {
  const wanted = expectClass(type, at)
  let ancestor = isRecordValue(value) ? classOf(value) : undefined
  while (ancestor && ancestor !== wanted) ancestor = ancestor[MEMBERS]?.parent
  return ancestor !== undefined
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
