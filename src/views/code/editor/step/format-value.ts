/** Formats handler calls and script values for the debugger. */

import type { Messages } from '../../../../locales/index.ts'
import { ABSENT, BELIEFS } from '../../../../sim/core/members/belief.ts'
import { SHOWN_BEFORE, SHOWN_FUNCTION } from '../../../../sim/script/shown-value.ts'
import { CLASS, type Fields, type Value } from '../../../../sim/script/value.ts'
import type { Call } from '../../../../sim/trace/queries/handler-calls.ts'

/** Longer arrays are truncated. */
const MAX_ENTRIES = 8
/** An object or Map often has an entry per member, so it gets more room. */
const MAX_FIELDS = 16

/** Numbers in the `beliefs` variable are shown by their constant's name. */
const BELIEFS_NAME = /^beliefs\b/

/** Formats a value compactly, as a script would spell it. `path` is the variable or element that holds it. */
export function formatAsCode(value: Value, path: string, messages: Messages): string {
  // Only an entry can be deleted. A variable is plainly `undefined`.
  if (value === undefined && /[.[]/.test(path)) return messages.codeView.deleted
  if (typeof value === 'number') {
    const belief = BELIEFS_NAME.test(path) ? BELIEFS[value] : undefined
    if (belief !== undefined) return belief.toUpperCase()
    if (value === ABSENT) return 'ABSENT'
    return String(value)
  }
  if (value === SHOWN_FUNCTION) return 'function'
  if (typeof value === 'string') return `'${value}'`
  if (typeof value !== 'object' || value === null) return String(value)
  if (value instanceof Float64Array) return messages.codeView.perMember(value.length)
  const plain = (entry: Value): string => formatAsCode(entry, '', messages)
  const inside = (entry: Value): string => formatAsCode(entry, path === 'beliefs' ? path : '', messages)
  if (Array.isArray(value)) return `[${joinFirst([...value], MAX_ENTRIES, inside)}]`
  if (value instanceof Set) return `Set ${braced([...value], plain)}`
  if (value instanceof Map)
    return `Map ${braced([...value], ([key, entry]) => `${plain(key)}\u00a0=>\u00a0${inside(entry)}`)}`
  const { [CLASS]: className, [SHOWN_BEFORE]: isRepeated, ...fields } = value as Fields
  const content = isRepeated
    ? '{ … }'
    : braced(Object.entries(fields), ([name, field]) => `${name}: ${inside(field)}`)
  return className ? `${className} ${content}` : content
}

function braced<T>(items: readonly T[], format: (item: T) => string): string {
  return items.length === 0 ? '{}' : `{ ${joinFirst(items, MAX_FIELDS, format)} }`
}

function joinFirst<T>(items: readonly T[], count: number, format: (item: T) => string): string {
  const shown = items.slice(0, count).map(format).join(', ')
  return items.length > count ? `${shown}, …` : shown
}

/** Describes a handler call in a few words. */
export function describeCall({ kind, node, from }: Call, { codeView }: Messages): string {
  if (kind === 'deliver') return codeView.reads(node, from)
  if (kind === 'down') return codeView.crashes(node)
  return kind === 'up' ? codeView.starts(node) : codeView.wakes(node)
}
