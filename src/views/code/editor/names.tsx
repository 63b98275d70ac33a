import { useLaterWords } from '../../../ui/words.ts'

/** What a text may say: the functions that are called in it, and those that it may call. */
export function Names({ kinds }: { readonly kinds: readonly string[] }) {
  const { codeNames, codeView } = useLaterWords()
  return (
    <details>
      <summary>{codeView.names}</summary>
      <p className="note">{codeView.namesGiven(kinds.map((kind) => `'${kind}'`).join(', '))}</p>
      <dl className="code-names">
        {Object.entries(codeNames).map(([name, said]) => (
          <div key={name}>
            <dt>
              <code>{said.written}</code>
            </dt>
            <dd>{said.means}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
