import './original.css'
import { useMessages } from '../../../ui/words.ts'
import { HighlightedCode } from '../token-spans.tsx'
import type { OriginalPart } from './original.ts'

/** A function of the original Go program, with each bug explained below its line. */
export function GoListing({ part: { scriptFunction, lines, mistakes } }: { readonly part: OriginalPart }) {
  const { codeView } = useMessages()
  return (
    <ol className="code-original">
      {scriptFunction === '' && <li className="note">{codeView.originalNote}</li>}
      {lines.map((text, line) => {
        const mistake = mistakes.find((one) => one.line === line)
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the lines never change.
          <li key={line} className={mistake ? 'mistaken' : undefined}>
            <code>
              <HighlightedCode text={text} />
            </code>
            {mistake && <p>{codeView.mistakes[mistake.what]}</p>}
          </li>
        )
      })}
    </ol>
  )
}
