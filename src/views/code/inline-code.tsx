/** Renders a sentence, formatting the parts between backticks as code. */
export function InlineCode({ children }: { readonly children: string }) {
  return children.split('`').map((piece, i) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: parts are identified by position.
    i % 2 === 1 ? <code key={i}>{piece}</code> : piece,
  )
}
