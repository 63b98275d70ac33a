import type { Params } from '../../core/parameter.ts'
import { useMessages } from '../../ui/words.ts'
import { meaningsIn } from './meanings.ts'

interface Props {
  readonly line: string
  readonly params: Params
}

/** Lists the meanings of a line's tokens, for keyboard and touch users. */
export function LineGlossary({ line, params }: Props) {
  const words = useMessages()
  const meanings = meaningsIn(line, params, words)
  return (
    <details className="code-line-words">
      <summary>{words.codeView.wordsOfLine}</summary>
      {meanings.length === 0 && <p className="note">{words.codeView.noWords}</p>}
      <dl className="code-names">
        {meanings.map(({ written, means }) => (
          <div key={written}>
            <dt>
              <code>{written}</code>
            </dt>
            <dd>{means}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
