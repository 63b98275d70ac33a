/** Values as the text would write them, and numbers as the reader does. */

import type { Value } from '../../../code/value.ts'
import { ABSENT, BELIEFS } from '../../../core/belief.ts'
import type { LaterMessages } from '../../../locales/index.ts'

/** Of a long list the first entries are shown. */
const MOST_ENTRIES = 8

/** Under this name a text keeps what it believes, and a number there is a word. */
const BELIEFS_NAME = /^beliefs\b/

/** A value in a few letters; `path` is where it stands. */
export function valueInWords(value: Value | undefined, path: string, words: LaterMessages): string {
  const { number } = words.format
  if (value === undefined) return words.codeView.gone
  if (typeof value === 'number') {
    const belief = BELIEFS_NAME.test(path) ? BELIEFS[value] : undefined
    if (belief !== undefined) return belief.toUpperCase()
    if (value === ABSENT) return 'ABSENT'
    return Number.isFinite(value) ? number(value) : String(value)
  }
  if (typeof value === 'string') return `'${value}'`
  if (typeof value !== 'object' || value === null) return String(value)
  const inside = (entry: Value): string => valueInWords(entry, '', words)
  if (value instanceof Float64Array) return words.codeView.perMember(value.length)
  if (Array.isArray(value)) {
    const shown = value.slice(0, MOST_ENTRIES).map(inside)
    return `[${[...shown, ...(value.length > MOST_ENTRIES ? ['…'] : [])].join(', ')}]`
  }
  return `{ ${Object.entries(value)
    .map(([name, field]) => `${name}: ${inside(field)}`)
    .join(', ')} }`
}
