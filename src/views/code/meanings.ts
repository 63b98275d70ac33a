/** Looks up the meanings of the built-in names, operators and parameters that a script uses. */
import type { Params } from '../../core/parameter.ts'
import type { ReferenceEntry } from '../../locales/declared-words.ts'
import type { Messages } from '../../locales/index.ts'
import { tokenizeLine } from './tokens.ts'

/**
 * Returns a token's meaning, or null for names that the script defines. `params` are the run's parameters.
 */
export function meaningOf(word: string, params: Params, words: Messages): ReferenceEntry | null {
  const { codeNames, codeWords, format, parameters } = words
  for (const table of [codeNames, codeWords])
    if (Object.hasOwn(table, word)) return (table[word] as ReferenceEntry) ?? null
  const value = Object.hasOwn(params, word) ? params[word] : undefined
  if (value === undefined) return null
  const { label = word, hint = '' } = (Object.hasOwn(parameters, word) && parameters[word]) || {}
  const written = `${word} = ${typeof value === 'number' ? format.number(value) : value}`
  return { written, means: words.codeView.setting(label, hint) }
}

/** Returns the meanings of a line's distinct tokens, in order. */
export function meaningsIn(line: string, params: Params, words: Messages): readonly ReferenceEntry[] {
  const found = new Set(tokenizeLine(line).map(({ text }) => text))
  return [...found].flatMap((word) => meaningOf(word, params, words) ?? [])
}
