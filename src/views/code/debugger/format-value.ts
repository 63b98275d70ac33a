/** Formats handler calls and script values for the debugger. */

import type { Messages } from '../../../locales/index.ts'
import { ABSENT, BELIEFS } from '../../../sim/core/belief.ts'
import type { Value } from '../../../sim/script/value.ts'
import type { Call } from '../../../sim/trace/queries/handler-calls.ts'

/** Longer arrays are truncated. */
const MAX_ENTRIES = 8

/** Numbers in the `beliefs` variable are shown by their constant's name. */
const BELIEFS_NAME = /^beliefs\b/

/** Formats a value compactly. `path` is the variable or element that holds it. */
export function formatScriptValue(value: Value | undefined, path: string, messages: Messages): string {
  const { number } = messages.format
  if (value === undefined) return messages.codeView.deleted
  if (typeof value === 'number') {
    const belief = BELIEFS_NAME.test(path) ? BELIEFS[value] : undefined
    if (belief !== undefined) return belief.toUpperCase()
    if (value === ABSENT) return 'ABSENT'
    return Number.isFinite(value) ? number(value) : String(value)
  }
  if (typeof value === 'string') return `'${value}'`
  if (typeof value !== 'object' || value === null) return String(value)
  const inside = (entry: Value): string => formatScriptValue(entry, '', messages)
  if (value instanceof Float64Array) return messages.codeView.perMember(value.length)
  if (Array.isArray(value)) {
    const shown = value.slice(0, MAX_ENTRIES).map(inside)
    return `[${[...shown, ...(value.length > MAX_ENTRIES ? ['…'] : [])].join(', ')}]`
  }
  return `{ ${Object.entries(value)
    .map(([name, field]) => `${name}: ${inside(field)}`)
    .join(', ')} }`
}

/** Describes a handler call in a few words. */
export function describeCall({ kind, node, from }: Call, { codeView }: Messages): string {
  if (kind === 'deliver') return codeView.reads(node, from)
  if (kind === 'down') return codeView.crashes(node)
  return kind === 'up' ? codeView.starts(node) : codeView.wakes(node)
}
