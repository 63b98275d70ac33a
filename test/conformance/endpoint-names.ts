/**
 * Field names in Cassandra's endpoint state vectors. The vectors come from several sources, so a field may
 * have aliases, and a vector about a single endpoint need not name it.
 */
import { type Fields, type Reader, takeAny } from './vector.ts'

/** The name used for a vector's single unnamed endpoint. */
export const NAMELESS = 'B'

export const NAMES = {
  endpoint: ['endpoint', 'node', 'member'],
  generation: ['generation', 'gen', 'storedGeneration', 'localGeneration', 'remoteGeneration'],
  version: ['version', 'maxVersion', 'heartbeat', 'heartbeatVersion', 'hb'],
  alive: ['alive', 'isAlive', 'live', 'up'],
  clock: ['localTime', 'now', 'clock', 'at'],
  removed: [
    'quarantined',
    'quarantine',
    'justRemoved',
    'justRemovedEndpoints',
    'removed',
    'removedAt',
    'quarantinedSince',
    'quarantinedAt',
  ],
  quarantine: ['quarantineDelay', 'quarantine', 'quarantinePeriod'],
  future: ['maxGenerationDifference', 'maxGenerationDrift'],
} as const

const STATE_KEYS: readonly string[] = [...NAMES.generation, ...NAMES.version, ...NAMES.alive]

/**
 * Returns the endpoint states in an object, under any key: a map by name, a single named state, or an unnamed
 * one. A state is recognised by its generation or version field.
 */
export function statesIn(fields: Reader): readonly (readonly [string, Fields])[] {
  const own = Object.fromEntries(
    STATE_KEYS.filter((key) => fields.has(key)).map((key) => [key, fields.take(key)]),
  )
  const named = takeAny(fields, NAMES.endpoint)
  const { name = typeof named === 'string' ? named : NAMELESS, ...state } = isState(named) ? named : {}
  const parts = [
    isState(named) ? state : named,
    ...fields
      .keys()
      .filter((key) => key !== 'expected' && !isOneOf(key, NAMES.endpoint))
      .flatMap((key) => (isStates(fields.peek(key)) ? [fields.take(key)] : [])),
  ]
  const one = Object.assign(own, ...parts.filter(isState)) as Fields
  const many = parts
    .filter((part) => isStates(part) && !isState(part))
    .flatMap((part) => Object.entries(part as object))
  return Object.keys(one).length > 0 ? [...many, [String(name), one]] : many
}

function isState(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && STATE_KEYS.some((key) => Object.hasOwn(value, key))
}

/** Whether a value is an endpoint state, or a map of them by name. */
export function isStates(value: unknown): boolean {
  if (isState(value)) return true
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  const parts = Object.values(value)
  return parts.length > 0 && parts.every(isState)
}

/** Returns the removed endpoints and their times, given as a list, times by name, a single time or a flag. */
export function removalsIn(
  fields: Reader,
  nowMs: number,
  unitMs: number,
): readonly (readonly [string, number])[] {
  const removed = takeAny(fields, NAMES.removed)
  if (removed === undefined || removed === false) return []
  if (Array.isArray(removed)) return removed.map((name) => [String(name), nowMs])
  if (typeof removed === 'object' && removed !== null)
    return Object.entries(removed).map(([name, at]) => [name, Number(at) * unitMs])
  return [
    [
      typeof removed === 'string' ? removed : NAMELESS,
      typeof removed === 'number' ? removed * unitMs : nowMs,
    ],
  ]
}

/** Returns all named endpoints, plus the unnamed one. */
export function namedIn(all: readonly unknown[]): readonly string[] {
  const names = new Set([NAMELESS])
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    for (const [key, part] of Object.entries(value)) {
      if (isOneOf(key, NAMES.endpoint) && typeof part === 'string') names.add(part)
      const isNaming = isOneOf(key, [...NAMES.removed, 'present', 'absent'])
      if (isNaming && Array.isArray(part)) for (const name of part) names.add(String(name))
      else if (typeof part === 'object' && part !== null && (isNaming || (isStates(part) && !isState(part))))
        for (const name of Object.keys(part)) names.add(name)
      visit(part)
    }
  }
  all.forEach(visit)
  return [...names]
}

/** Returns all versions mentioned, in order. */
export function versionsIn(all: readonly unknown[]): readonly number[] {
  const versions = new Set([0])
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    for (const [key, part] of Object.entries(value))
      if (typeof part === 'number' && isOneOf(key, NAMES.version)) versions.add(part)
      else visit(part)
  }
  all.forEach(visit)
  return [...versions].sort((a, b) => a - b)
}

function isOneOf(key: string, keys: readonly string[]): boolean {
  return keys.includes(key)
}
