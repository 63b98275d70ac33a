import { tokenizeLine } from './tokens.ts'

/** Renders code with syntax highlighting. */
export function HighlightedCode({ text }: { readonly text: string }) {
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
