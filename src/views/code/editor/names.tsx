import { useMessages } from '../../../ui/words.ts'

/** The script API reference: the handlers that a script defines and the built-ins that it can call. */
export function ApiReference({ kinds }: { readonly kinds: readonly string[] }) {
  const { codeNames, codeView } = useMessages()
  return (
    <details>
      <summary>{codeView.names}</summary>
      <p className="note">{codeView.namesGiven(kinds.map((kind) => `'${kind}'`).join(', '))}</p>
      <dl className="code-names">
        {Object.entries(codeNames).map(([name, entry]) => (
          <div key={name}>
            <dt>
              <code>{entry.written}</code>
            </dt>
            <dd>{entry.means}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
