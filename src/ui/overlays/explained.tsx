/** Text whose glossary terms show their definitions in tooltips. */
import './explained.css'
import { type SyntheticEvent, useId, useState } from 'react'
import type { GlossaryEntry } from '../../locales/types.ts'
import { useMessages } from '../messages.ts'
import { Tooltip } from './tooltip.tsx'

interface Props {
  readonly children: string
}

/** Renders text with a tooltip on the first occurrence of each glossary term. */
export function Explained({ children: text }: Props) {
  const { glossary } = useMessages()
  return splitAtTerms(text, Object.values(glossary)).map(({ term, piece, at }) =>
    term === null ? piece : <Term key={at} term={term} piece={piece} />,
  )
}

interface TermProps {
  readonly term: GlossaryEntry
  /** The term as written in the text. */
  readonly piece: string
}

/** A term that shows its definition on hover, touch or focus. */
function Term({ term, piece }: TermProps) {
  const id = useId()
  const [anchor, setAnchor] = useState<Element | null>(null)
  const show = ({ currentTarget }: SyntheticEvent): void => setAnchor(currentTarget)
  const hide = (): void => setAnchor(null)
  return (
    <>
      <dfn
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the definition must be reachable by keyboard.
        tabIndex={0}
        aria-describedby={id}
        onPointerEnter={show}
        onPointerLeave={hide}
        onFocus={show}
        onBlur={hide}
      >
        {piece}
      </dfn>
      <Tooltip id={id} anchor={anchor}>
        {term.means}
      </Tooltip>
    </>
  )
}

interface Part {
  /** Null for plain text. */
  readonly term: GlossaryEntry | null
  readonly piece: string
  readonly at: number
}

/** Splits text at the first occurrence of each term. */
export function splitAtTerms(text: string, terms: readonly GlossaryEntry[]): readonly Part[] {
  const found = terms
    .flatMap((term) => {
      if (term.finds === undefined) return []
      // Match whole words only; a hyphen joins words. Chinese has no word boundaries.
      const match = new RegExp(`(?<![a-z]|[a-z]-)(?:${term.finds})(?![a-z]|-[a-z])`, 'i').exec(text)
      return match ? [{ term, piece: match[0], at: match.index }] : []
    })
    .sort((a, b) => a.at - b.at)
  const parts: Part[] = []
  let end = 0
  for (const one of found) {
    if (one.at < end) continue
    parts.push({ term: null, piece: text.slice(end, one.at), at: end }, one)
    end = one.at + one.piece.length
  }
  return [...parts, { term: null, piece: text.slice(end), at: end }].filter(({ piece }) => piece !== '')
}
