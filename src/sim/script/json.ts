/** `JSON.stringify` and `JSON.parse` for scripts. */
import { conversionOf } from './class-members.ts'
import { MAX_STRING_LENGTH, MAX_VALUE_DEPTH } from './limits.ts'
import { allocateString, callDeeper, type Machine, spend } from './machine.ts'
import { fail, refuse, ScriptError, type SourceRange, Thrown } from './script-error.ts'
import {
  Closure,
  ERROR,
  expectPrimitive,
  expectString,
  failWrongType,
  isCollection,
  isPrimitive,
  isTable,
  publicFieldsOf,
  type Value,
} from './value.ts'

export function stringify(
  [value, replacer, indent]: readonly Value[],
  machine: Machine,
  at: SourceRange,
): Value {
  if (Array.isArray(replacer)) refuse(at, 'key-list')
  /** The host is given a new copy of each container, so the depth is what ends a cycle. */
  const originals = new Map<unknown, { readonly original: Value; readonly depth: number }>()
  function visit(this: unknown, key: string, entry: Value): Value {
    const { original: holder = { '': value }, depth = 0 } = originals.get(this) ?? {}
    const call = (closure: Closure, args: Value[], receiver: Value): Value =>
      callDeeper(machine, 2 * (1 + depth), at, () => closure.call(args, at, receiver))
    const toJson = conversionOf(entry, 'toJSON')
    const converted = toJson ? call(toJson, [key], entry) : entry
    const original = replacer instanceof Closure ? call(replacer, [key, converted], holder) : converted
    spend(machine, key.length + (typeof original === 'string' ? original.length : 0), at)
    if (isPrimitive(original)) return original
    if (original instanceof Closure) return undefined
    if (depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'value' })
    if (isCollection(original)) return {}
    const copy = isTable(original) || Array.isArray(original) ? [...original] : publicFieldsOf(original)
    originals.set(copy, { original, depth: depth + 1 })
    return copy
  }
  const json = JSON.stringify(value, visit, expectPrimitive(indent, 'number', at) as number)
  return json && allocateString(machine, json, at)
}

export function parseJson(json: Value, machine: Machine, at: SourceRange): Value {
  if (typeof json !== 'string') return failWrongType(json, 'text', at)
  spend(machine, json.length, at)
  if (json.length > MAX_STRING_LENGTH && nestingOf(json) > MAX_VALUE_DEPTH)
    fail(at, 'too-large', { what: 'value' })
  if (HIDDEN_KEY.test(json)) refuse(at, 'reserved-key')
  const checkKey = (key: string, value: Value): Value => {
    expectString(key, at)
    return value
  }
  try {
    return JSON.parse(json, json.length > MAX_STRING_LENGTH ? checkKey : undefined)
  } catch (error) {
    if (error instanceof ScriptError) throw error
    // Each engine words its own message differently.
    const message = 'Invalid JSON'
    throw new Thrown(at, { name: 'SyntaxError', message, [ERROR]: 'SyntaxError' }, message)
  }
}

/** The ways in which JSON can spell the start of a hidden key. */
const HIDDEN_KEY = /"\\u0000(#|\\u0023)/

/** Engines overflow their stacks at different depths, so the depth is checked before they parse. */
function nestingOf(json: string): number {
  let [depth, deepest] = [0, 0]
  for (const character of json.replace(/\\./g, '').replace(/"[^"]*"/g, '')) {
    if (character === '[' || character === '{') deepest = Math.max(deepest, ++depth)
    else if (character === ']' || character === '}') depth--
  }
  return deepest
}
