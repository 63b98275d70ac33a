/** Explains the built-in names and operators of a script, in a tooltip and in a list for the current line. */

import { CODE_REFERENCE } from '../../locales/code-reference.ts'
import type { Messages } from '../../locales/index.ts'
import type { ReferenceEntry } from '../../locales/types.ts'
import type { Params } from '../../sim/core/parameters/parameter.ts'
import { useMessages } from '../../ui/messages.ts'
import { tokenizeLine } from './tokens.ts'

interface Props {
  readonly line: string
  readonly params: Params
}

/** Lists the meanings of a line's tokens, for keyboard and touch users. */
export function LineGlossary({ line, params }: Props) {
  const messages = useMessages()
  const meanings = helpForLine(line, params, messages)
  return (
    <details className="code-line-help">
      <summary>{messages.codeView.namesOnLine}</summary>
      {meanings.length === 0 && <p className="note">{messages.codeView.noNames}</p>}
      <ReferenceList entries={meanings} />
    </details>
  )
}

export function ReferenceList({ entries }: { readonly entries: readonly ReferenceEntry[] }) {
  return (
    <dl className="code-names">
      {entries.map(({ written, means }) => (
        <div key={written}>
          <dt>
            <code translate="no">{written}</code>
          </dt>
          <dd>{means}</dd>
        </div>
      ))}
    </dl>
  )
}

/**
 * Returns a token's meaning, or null for names that the script defines. `params` are the run's parameters.
 */
export function helpFor(word: string, params: Params, messages: Messages): ReferenceEntry | null {
  const { language, format, parameters } = messages
  const { builtins, keywords } = CODE_REFERENCE[language]
  for (const table of [builtins, keywords])
    if (Object.hasOwn(table, word)) return (table[word] as ReferenceEntry) ?? null
  const value = Object.hasOwn(params, word) ? params[word] : undefined
  if (value === undefined) return null
  const { label = word, hint = '' } = (Object.hasOwn(parameters, word) && parameters[word]) || {}
  const written = `${word} = ${typeof value === 'number' ? format.number(value) : value}`
  return { written, means: messages.codeView.setting(label, hint) }
}

/** Returns the meanings of a line's distinct tokens, in order. */
export function helpForLine(line: string, params: Params, messages: Messages): readonly ReferenceEntry[] {
  const found = new Set(tokenizeLine(line))
  return [...found].flatMap((word) => helpFor(word, params, messages) ?? [])
}
