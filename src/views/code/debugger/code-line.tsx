/** Renders syntax-highlighted lines of code. */
import { memo } from 'react'
import { tokenizeLine } from '../tokens.ts'

interface Props {
  readonly number: number
  readonly text: string
  /** The highlighted range, in characters. Empty if `from` equals `to`. */
  readonly from: number
  readonly to: number
  /** The accessible name of the line number's button. */
  readonly label: string
  /** Whether the line number is in the tab order. */
  readonly isTabStop: boolean
}

/** A line of code with its line number. */
export const CodeLine = memo(function CodeLine(props: Props) {
  const { number, text, from, to, label, isTabStop } = props
  return (
    <>
      <button type="button" className="line-number" aria-label={label} tabIndex={isTabStop ? 0 : -1}>
        {number}
      </button>
      <code translate="no">
        <HighlightedCode text={text.slice(0, from)} />
        {to > from && (
          <mark>
            <HighlightedCode text={text.slice(from, to)} />
          </mark>
        )}
        <HighlightedCode text={text.slice(Math.max(from, to))} />
      </code>
    </>
  )
})

/** Renders code with syntax highlighting. */
function HighlightedCode({ text }: { readonly text: string }) {
  return tokenizeLine(text).map(({ kind, text: piece }, i) =>
    kind === 'plain' ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: tokens are identified by position.
      <span key={i} className={`code-${kind}`}>
        {piece}
      </span>
    ),
  )
}
