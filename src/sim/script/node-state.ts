/** Keeps a node's variables fit to be cloned between calls, and restores the functions in a clone. */
import { MAX_STATE_DEPTH, MAX_STATE_ENTRIES, MAX_VALUE_DEPTH } from './limits.ts'
import { fail, NO_RANGE, type SourceRange } from './script-error.ts'
import {
  CLASS,
  type ClassMembers,
  Closure,
  CODE_ID,
  type Code,
  expectString,
  type Fields,
  FRAME,
  isTable,
  type Locals,
  MEMBERS,
  type Table,
  type Value,
} from './value.ts'

/**
 * Ends a program whose state is too large or too deeply nested, or has a long string, if one was made at
 * `longStringAt`. Plain values count each time they occur, which bounds any later traversal. Instances, functions and
 * what they hold directly count once, so they may refer to each other and to the lists that they are in. Drops the local
 * variables that no stored function uses.
 */
export function settleState(values: readonly Value[], longStringAt: SourceRange | null): void {
  let size = 0
  // Most states have neither instances nor functions.
  let seen: Set<Value> | undefined
  let usedSlots: Map<Locals, Set<number>> | undefined

  const isRepeated = (value: Value): boolean => {
    seen ??= new Set()
    return seen.size === seen.add(value).size
  }
  const capturedBy = ({ code, [FRAME]: innermost, [MEMBERS]: members }: Closure): Value[] => {
    usedSlots ??= new Map()
    const captured: Value[] = members ? [members.staticFields, members.parent] : []
    if (members) size += members.ofInstance.size + members.ofClass.size
    let depth = code.depth
    for (let frame: Locals | undefined = innermost; frame; frame = frame[0] as Locals | undefined) {
      const slots = usedSlots.get(frame) ?? new Set([0])
      usedSlots.set(frame, slots)
      for (const variable of code.captures) {
        if (variable.depth !== depth || slots.has(variable.slot)) continue
        slots.add(variable.slot)
        captured.push(frame[variable.slot])
      }
      depth--
    }
    return captured
  }
  const partsOf = (value: Value & object): readonly Value[] => {
    if (Array.isArray(value)) return value
    if (value instanceof Map) return [...value.keys(), ...value.values()]
    if (value instanceof Set) return [...value]
    return value instanceof Closure ? capturedBy(value) : Object.values(value)
  }
  /** `nesting` counts the plain values since the last instance or function, and `depth` counts everything. */
  const addAll = (entries: readonly Value[], nesting: number, depth: number): void => {
    if (longStringAt)
      for (const entry of entries) if (typeof entry === 'string') expectString(entry, longStringAt)
    const areFields = nesting === 0 && depth > 0
    for (const entry of entries) {
      if (typeof entry !== 'object' || entry === null) continue
      const isClosure = entry instanceof Closure
      const isPlain = !isClosure && (entry as Fields)[CLASS] === undefined
      if ((areFields || !isPlain) && isRepeated(entry)) continue
      const parts = isTable(entry) ? null : partsOf(entry)
      size += parts ? parts.length + 1 : (entry as Table).length
      if (size > MAX_STATE_ENTRIES || nesting > MAX_VALUE_DEPTH || depth > MAX_STATE_DEPTH)
        fail(NO_RANGE, 'too-large', { what: 'state' })
      // A function reaches its variables through its frames.
      const levels = isClosure ? 2 + entry.code.depth : 1
      if (parts) addAll(parts, isPlain ? nesting + 1 : 0, depth + levels)
    }
  }

  addAll(values, 0, 0)
  if (!usedSlots) return
  for (const [frame, slots] of usedSlots as Map<Locals, Set<number>>)
    for (const slot of frame.keys()) if (!slots.has(slot)) delete frame[slot]
}

/** What a structured clone leaves of a closure. */
interface ClonedClosure {
  readonly [CODE_ID]: number
  readonly [FRAME]: Locals
  readonly [MEMBERS]: ClassMembers | undefined
}

/**
 * Turns the cloned functions and classes in some values into closures of this program, in place. A class among
 * `currentClasses` replaces the one with its code.
 */
export function reviveFunctions(
  values: Value[],
  codes: readonly Code[],
  currentClasses: readonly Closure[] = [],
): void {
  // Iterating a Set also visits what is added to it meanwhile.
  const containers = new Set<object>([values])
  const revived = new Map<object, Closure>()
  const revive = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || value instanceof Float64Array) return value
    if (!(CODE_ID in value)) {
      containers.add(value)
      return value
    }
    const { [CODE_ID]: id, [FRAME]: frame, [MEMBERS]: members } = value as ClonedClosure
    const code = codes[id]
    // The state may be that of another script.
    if (!code) return undefined
    const existing = code.shared ?? revived.get(value) ?? currentClasses.find((one) => one.code === code)
    if (existing) return existing
    const closure = new Closure(code, frame, members)
    revived.set(value, closure)
    containers.add(frame)
    if (members) containers.add(members)
    return closure
  }
  for (const container of containers) replaceEntries(container, revive)
}

function replaceEntries(container: object, replace: (value: unknown) => unknown): void {
  if (container instanceof Map) {
    const entries = [...container]
    container.clear()
    for (const [key, value] of entries) container.set(replace(key), replace(value))
  } else if (container instanceof Set) {
    const entries = [...container]
    container.clear()
    for (const value of entries) container.add(replace(value))
  } else {
    for (const [key, value] of Object.entries(container))
      if (typeof value === 'object') Reflect.set(container, key, replace(value))
  }
}
