import type { Fields } from './vector.ts'

/** The default accuser, which no vector names. */
export const SOMEBODY = '(somebody)'

/** Keys whose values hold names: as object keys, as a string, or as a list. */
const NAMED = ['members', 'nodes', 'remote', 'at']
const NAMING = ['self', 'node', 'from', 'target', 'prober']
const LISTING = [
  'absent',
  'suspectedBy',
  'exclude',
  'targets',
  'allowedTargets',
  'allowed',
  'eligible',
  'from',
  'order',
]

/** Returns every name in the vector, sorted. A name's position is its node index. */
export function swimNames(...parts: readonly Fields[]): readonly string[] {
  const names = new Set<string>([SOMEBODY])
  if (typeof parts[0]?.self !== 'string') names.add('A')
  for (const part of parts) collect(part, names)
  return [...names].sort()
}

function collect(value: unknown, names: Set<string>): void {
  if (typeof value !== 'object' || value === null) return
  for (const [key, part] of Object.entries(value)) {
    const isObject = typeof part === 'object' && part !== null && !Array.isArray(part)
    if (NAMED.includes(key) && isObject) for (const name of Object.keys(part)) names.add(name)
    if (NAMING.includes(key) && typeof part === 'string') names.add(part)
    if (LISTING.includes(key) && Array.isArray(part)) for (const name of part) names.add(String(name))
    collect(part, names)
  }
}
