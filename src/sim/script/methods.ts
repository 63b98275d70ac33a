/**
 * The methods of lists, maps, sets, strings and numbers. Most are the host's own, behind a check of their arguments.
 * Those whose result depends on the engine, or whose work has no simple bound, are written out.
 */
import { namesOf } from './class-members.ts'
import { equivalentMethod, similarName } from './hints.ts'
import { MAX_STRING_LENGTH, MAX_TEMPORARY_STRING_LENGTH, MAX_VALUE_DEPTH } from './limits.ts'
import { enterLoop, startPass } from './loops.ts'
import {
  allocate,
  allocateString,
  bindFunction,
  checkListLength,
  checkStringLength,
  type Machine,
  noteWrite,
  spend,
  spendOnComparing,
} from './machine.ts'
import { hasEntry, toList } from './member-access.ts'
import { fail, type SourceRange } from './script-error.ts'
import { joinList, toRadix, toText } from './text.ts'
import {
  type Closure,
  classOf,
  expectFunction,
  expectInteger,
  expectKey,
  expectNumber,
  expectPrimitive,
  isList,
  isRecordValue,
  isTable,
  type List,
  type Table,
  toNumber,
  type Value,
  type ValueKind,
  valueKind,
} from './value.ts'

type Method<Owner = Value> = (
  owner: Owner,
  args: readonly Value[],
  machine: Machine,
  at: SourceRange,
) => Value
type Methods<Owner> = Readonly<Record<string, Method<Owner>>>

/** Checks an argument and converts it for the host. */
type Parameter = (value: Value, at: SourceRange) => unknown

const any: Parameter = (value) => value
const index: Parameter = (value, at) => expectPrimitive(value, 'number', at)
const text: Parameter = (value, at) => expectPrimitive(value, 'text', at)
const longText: Parameter = (value, at) => (typeof value === 'string' ? value : text(value, at))
const count: Parameter = (value, at) => expectInteger(value, 0, MAX_TEMPORARY_STRING_LENGTH, at)
const digits: Parameter = (value, at) => expectInteger(value ?? 0, 0, 100, at)
const callback: Parameter = (value, at) => {
  const closure = expectFunction(value, at)
  return function (this: Value, ...args: Value[]) {
    return closure.call(args, at, this)
  }
}

/** The work of these methods does not grow with their owner. */
const CONSTANT_TIME = ['push', 'pop', 'at']
/** These search their owner. Any other method reads a long string so fast that it costs no more than a short one. */
const SEARCHES = ['includes', 'indexOf', 'lastIndexOf', 'split', 'replace']

/** Wraps a method of the host. Its last parameter also stands for any further arguments. */
function hostMethod(prototype: object, name: string, parameters: readonly Parameter[]): Method {
  const method = Reflect.get(prototype, name) as (...args: unknown[]) => Value
  const scans = !CONSTANT_TIME.includes(name)
  const searches = SEARCHES.includes(name)
  return (owner, args, machine, at) => {
    if (scans && isList(owner)) {
      spend(machine, owner.length, at)
      if (searches) spendOnComparing(machine, args[0], at, owner.length)
    } else if (scans && typeof owner === 'string')
      spend(machine, searches ? owner.length : Math.min(owner.length, MAX_STRING_LENGTH), at)
    if (args.length === 0) parameters[0]?.(undefined, at)
    const checked = args.map((value, i) => (parameters[i] ?? parameters.at(-1))?.(value, at))
    const result = method.apply(owner, checked)
    if (Array.isArray(owner)) checkListLength(owner.length, at)
    if (typeof owner === 'string' && Array.isArray(result)) checkListLength(result.length, at)
    return typeof result === 'string' ? allocateString(machine, result, at) : result
  }
}

function hostMethods(prototype: object, names: string, ...parameters: Parameter[]): Methods<Value> {
  return Object.fromEntries(names.split(' ').map((name) => [name, hostMethod(prototype, name, parameters)]))
}

/** Wraps methods that may put a value anywhere in a list, so that an invalid member list is blamed on them. */
function inserting(names: string, ...parameters: Parameter[]): Methods<List> {
  const wrap = (name: string): Method => {
    const method = hostMethod(Array.prototype, name, parameters)
    return (list, args, machine, at) => {
      noteWrite(machine, list, undefined, at)
      return method(list, args, machine, at)
    }
  }
  return Object.fromEntries(names.split(' ').map((name) => [name, wrap(name)]))
}

/** These return lists, because an iterator is not plain data. */
const ITERATORS: Methods<List | Map<Value, Value> | Set<Value>> = {
  keys: (owner, _, machine, at) => toList([...owner.keys()], machine, at),
  values: (owner, _, machine, at) => toList([...owner.values()], machine, at),
  entries: (owner, _, machine, at) => toList([...owner.entries()], machine, at),
}

const COMMON: Methods<Value> = {
  toString(owner: Value, [radix = 10]: readonly Value[], machine: Machine, at: SourceRange) {
    if (typeof owner !== 'number') return toText(owner, machine, at)
    const written = toRadix(owner, expectInteger(radix, 2, 36, at), at)
    spend(machine, written.length, at)
    return allocateString(machine, written, at)
  },
  hasOwnProperty: (owner: Value, [key]: readonly Value[], _: Machine, at: SourceRange) =>
    hasEntry(owner, key, at),
}

/** The methods that keep a list's length, which per-member tables have too. */
const FIXED_LIST: Methods<List> = {
  ...COMMON,
  ...ITERATORS,
  ...hostMethods(
    Array.prototype,
    'forEach map filter some every find findIndex findLast findLastIndex',
    callback,
    any,
  ),
  ...hostMethods(Array.prototype, 'includes indexOf lastIndexOf', any, index),
  ...hostMethods(Array.prototype, 'at slice reverse', index),
  reduce: reducer('reduce'),
  reduceRight: reducer('reduceRight'),
  concat,
  flat: (list, [depth = 1], machine, at) => flatten(list, toNumber(depth, at), machine, at),
  flatMap,
  join: (list, [separator = ','], machine, at) => joinList(list, toText(separator, machine, at), machine, at),
  sort: (list, args, machine, at) => Object.assign(list, toSorted(list, args, machine, at)),
  toSorted,
  toReversed: (list, _, machine, at) => toList(list, machine, at).reverse(),
}

const LIST: Methods<Value[]> = {
  ...FIXED_LIST,
  ...hostMethods(Array.prototype, 'pop shift'),
  ...inserting('push unshift', any),
  ...inserting('splice', index, index, any),
  ...inserting('fill', any, index),
  // Lists stand in for iterators, as in `set.values().next().value`.
  next(list, _, machine, at) {
    spend(machine, list.length, at)
    const done = list.length === 0
    return { value: list.shift(), done }
  },
}

const TABLE: Methods<Table> = {
  ...FIXED_LIST,
  ...hostMethods(Float64Array.prototype, 'slice', index),
  ...inserting('fill', expectNumber, index),
}

const MAP: Methods<Map<Value, Value>> = {
  ...ITERATORS,
  ...hostMethods(Map.prototype, 'get has delete clear', expectKey),
  forEach: forEachEntry,
  set(owner, [key, value], machine, at) {
    noteWrite(machine, owner, key, at)
    checkListLength(owner.set(expectKey(key, at), value).size, at)
    return owner
  },
}

const SET: Methods<Set<Value>> = {
  ...ITERATORS,
  ...hostMethods(Set.prototype, 'has delete clear', expectKey),
  forEach: forEachEntry,
  add(owner, [value], _, at) {
    checkListLength(owner.add(expectKey(value, at)).size, at)
    return owner
  },
}

const STRING: Methods<string> = {
  ...COMMON,
  ...hostMethods(String.prototype, 'includes indexOf lastIndexOf split replace', text),
  ...hostMethods(String.prototype, 'startsWith endsWith', longText, index),
  ...hostMethods(
    String.prototype,
    'at charAt slice substring trim trimStart trimEnd toUpperCase toLowerCase',
    index,
  ),
  ...hostMethods(String.prototype, 'padStart padEnd', count, text),
  repeat(owner, [times], machine, at) {
    const copies = expectInteger(times, 0, MAX_TEMPORARY_STRING_LENGTH, at)
    spend(machine, owner.length, at)
    checkStringLength(owner.length * copies, at)
    return allocateString(machine, owner.repeat(copies), at)
  },
  replaceAll(owner, args, machine, at) {
    const [pattern = 'undefined', replacement = 'undefined'] = args.map((one) => String(text(one, at)))
    // These two patterns insert all that is before or after the match.
    const longest = replacement.length * (/\$[`']/.test(replacement) ? owner.length : 1)
    spend(machine, owner.length, at)
    checkStringLength((owner.split(pattern).length - 1) * longest, at)
    return allocateString(machine, owner.replaceAll(pattern, replacement), at)
  },
  charCodeAt: (owner, [place = 0], _, at) => owner.charCodeAt(expectInteger(place, 0, owner.length - 1, at)),
}

const FUNCTION: Methods<Closure> = {
  call: (closure, [receiver, ...args], _, at) => closure.call(args, at, receiver),
  apply: (closure, [receiver, args], machine, at) =>
    closure.call(toList(args ?? [], machine, at), at, receiver),
  bind: (closure, [receiver, ...args], machine) => bindFunction(machine, closure, receiver, args),
}

const METHODS: Partial<Record<ValueKind, Methods<never>>> = {
  list: LIST,
  table: TABLE,
  map: MAP,
  set: SET,
  text: STRING,
  number: { ...COMMON, ...hostMethods(Number.prototype, 'toFixed', digits) },
  truth: COMMON,
  record: COMMON,
  function: FUNCTION,
}

export const METHOD_NAMES: readonly string[] = [...new Set(Object.values(METHODS).flatMap(Object.keys))]

/** Returns the method of that name which a value has, if any. */
export function methodOf(owner: Value, name: string): Method | undefined {
  const methods = METHODS[valueKind(owner)]
  return methods && Object.hasOwn(methods, name) ? (methods[name] as Method) : undefined
}

export function failNoMethod(owner: Value, name: string, { codes }: Machine, at: SourceRange): never {
  const found = valueKind(owner)
  const isPlain = isRecordValue(owner) && !classOf(owner)
  // Such an object has probably been an instance, until it was sent or copied.
  const className = codes.find((code) => isPlain && code.methodNames?.includes(name))?.name
  if (className) return fail(at, 'no-method', { name, found, className })
  const equivalent = isRecordValue(owner) && !isPlain ? undefined : equivalentMethod(found, name)
  const meant =
    equivalent ?? similarName(name, [...namesOf(owner), ...Object.keys(METHODS[found] ?? {})]) ?? ''
  return fail(at, 'no-method', { name, found, meant })
}

/** Unlike a list's `forEach`, this visits what is added meanwhile, so it can be an endless loop. */
function forEachEntry(
  owner: Map<Value, Value> | Set<Value>,
  [visit, receiver]: readonly Value[],
  machine: Machine,
  at: SourceRange,
): undefined {
  const closure = expectFunction(visit, at)
  const loop = enterLoop(machine, at)
  owner.forEach((value: Value, key: Value) => {
    startPass(loop, machine)
    closure.call([value, key, owner], at, receiver)
  })
  machine.loops.pop()
}

function reducer(name: string): Method<List> {
  const reduce = hostMethod(Array.prototype, name, [callback, any])
  return (list, args, machine, at) => {
    // A list of nothing but holes is empty too.
    if (args.length < 2 && !list.some(() => true)) fail(at, 'no-entry', { index: 0, length: 0 })
    return reduce(list, args, machine, at)
  }
}

function flatten(list: List, levels: number, machine: Machine, at: SourceRange): Value[] {
  const flat: Value[] = []
  const add = (entries: List, depth: number): void => {
    if (depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'list' })
    spend(machine, entries.length, at)
    entries.forEach((entry: Value) => {
      if (depth + 1 <= levels && isList(entry)) add(entry, depth + 1)
      else checkListLength(flat.push(entry), at)
    })
  }
  add(list, 0)
  return flat
}

function flatMap(
  list: List,
  [convert, receiver]: readonly Value[],
  machine: Machine,
  at: SourceRange,
): Value[] {
  const closure = expectFunction(convert, at)
  const flat: Value[] = []
  spend(machine, list.length, at)
  list.forEach((entry: Value, i: number) => {
    const parts = flatten([closure.call([entry, i, list], at, receiver)], 1, machine, at)
    checkListLength(flat.push(...parts), at)
  })
  return flat
}

function concat(list: List, args: readonly Value[], machine: Machine, at: SourceRange): Value[] {
  const parts = [list, ...args]
  const length = parts.reduce((sum: number, part) => sum + (isList(part) ? part.length : 1), 0)
  allocate(machine, length, at)
  const none: Value[] = []
  return none.concat(...parts.map((part) => (isTable(part) ? [...part] : part)))
}

function toSorted(list: List, [compare]: readonly Value[], machine: Machine, at: SourceRange): Value[] {
  const closure = compare === undefined ? undefined : expectFunction(compare, at)
  return mergeSort(toList(list, machine, at), (a, b) => {
    spend(machine, 1, at)
    if (a === undefined || b === undefined) return a !== undefined
    if (closure) return expectNumber(closure.call([a, b], at), at) < 0
    const first = toText(a, machine, at)
    spendOnComparing(machine, first, at)
    return first < toText(b, machine, at)
  })
}

/** Engines compare in different orders, which shows in the steps taken and with a random comparator. */
function mergeSort(list: Value[], isBefore: (a: Value, b: Value) => boolean): Value[] {
  if (list.length < 2) return list
  const left = mergeSort(list.slice(0, list.length >> 1), isBefore)
  const right = mergeSort(list.slice(left.length), isBefore)
  const merged: Value[] = []
  let [i, j] = [0, 0]
  while (i < left.length && j < right.length)
    merged.push(isBefore(right[j], left[i]) ? right[j++] : left[i++])
  return merged.concat(left.slice(i), right.slice(j))
}
