import { WholeWords } from '../../ui/whole-words.tsx'

/** Renders a sentence, formatting the parts between backticks as code. */
export function InlineCode({ children }: { readonly children: string }) {
  return children.split('`').map((piece, i) =>
    i % 2 === 1 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: parts are identified by position.
      <code translate="no" key={i}>
        {piece}
      </code>
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: parts are identified by position.
      <WholeWords key={i}>{piece}</WholeWords>
    ),
  )
}
