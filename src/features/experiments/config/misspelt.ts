/** Finds names that stand where a setting would be read, and are nearly its key. */

import { isMisspelling } from '../../../formats/names.ts'
import type { System } from '../advisor/systems.ts'
import type { Entry } from './entries.ts'
import { findByName, isEntryOf, isMarked } from './syntaxes.ts'

/** Captures a name from each of its words on, because a flag or a variable has a prefix before the key. */
const ENDINGS = /(?:(?<![A-Za-z])|(?<=\\n)|(?=[A-Z][a-z]))(?=([A-Za-z][\w-]{6,31})(?![\w-]))/g
/** Each spelling takes a pass over the text. */
const MAX_SPELLINGS = 10

export function findMisspelt(systems: readonly System[], entries: readonly Entry[], code: string) {
  const names = [...new Set(Array.from(code.matchAll(ENDINGS), ([, name = '']) => name))]
  const found = systems.flatMap((system) => {
    // Except in an excerpt, a key outside any block is about something else.
    const placed = isMarked(system.id, code) ? entries.filter(({ path }) => path.includes('.')) : entries
    const linesOf = (key: string): number[] => {
      const inFile = placed.filter((one) => isEntryOf(system, { key }, one))
      return [...inFile, ...findByName(system, { key }, code)].map(({ line }) => line)
    }
    return system.settings.flatMap((setting) => {
      const read = new Set(linesOf(setting.key))
      // Comparing is slow, and two slips leave a piece of the key whole.
      const pieces = new RegExp(setting.key.match(/[a-z]{3}/gi)?.join('|') ?? '', 'i')
      return names
        .filter((name) => pieces.test(name) && isMisspelling(name, setting.key))
        .slice(0, MAX_SPELLINGS)
        .map((name) => ({ name, line: linesOf(name).find((line) => !read.has(line)) }))
        .flatMap(({ name, line }) => (line ? { code: 'misspelt' as const, line, system, setting, name } : []))
    })
  })
  // Several systems share some keys.
  return [...new Map(found.map((one) => [`${one.line} ${one.setting.key}`, one])).values()]
}
