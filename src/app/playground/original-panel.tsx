/** Explains the original system's settings by the article's functions, and leads to the code that has their names. */
import './original-panel.css'
import { ORIGINAL_TEXTS } from '../../locales/original.ts'
import { useRun, useViewState } from '../../model/use-run.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { RunProps } from '../../session/session.ts'
import { showView } from '../../session/view-state.ts'
import { MAX_RELAY_NODES } from '../../sim/protocols/timestamps.ts'
import { useMessages } from '../../ui/messages.ts'
import { WholeWords } from '../../ui/whole-words.tsx'
import { InlineCode } from '../../views/code/inline-code.tsx'
import { Fold } from './fold.tsx'

export function OriginalPanel({ run }: RunProps) {
  const { language, format } = useMessages()
  const timeoutMs = useRun(run, ({ scenario }) => Number(scenario.params.tFailMs))
  const { heading, source, rules, limit, showCode, functions } = ORIGINAL_TEXTS[language]
  // A selected node's actions need the room, and the host of an embedded page has its own text.
  const isHidden = useViewState(run, (viewState) => viewState.selected !== null || isEmbedded(viewState))
  const isPresenting = useViewState(run, ({ present }) => present)
  if (isPresenting)
    return (
      <section className="original-functions">
        <h2>{functions.heading}</h2>
        <dl>
          {Object.entries(functions.purposes).map(([name, purpose]) => (
            <div key={name}>
              <dt>
                <code translate="no">{name}</code>
              </dt>
              <dd>
                <WholeWords>{purpose}</WholeWords>
              </dd>
            </div>
          ))}
        </dl>
      </section>
    )
  if (isHidden) return null
  return (
    <Fold run={run} name="original" heading={heading} isOpenByDefault>
      <p>
        <WholeWords>{source}</WholeWords>
      </p>
      <ul>
        {rules(format.exactSeconds(timeoutMs)).map((rule) => (
          <li key={rule}>
            <InlineCode>{rule}</InlineCode>
          </li>
        ))}
      </ul>
      <p>
        <WholeWords>{limit(MAX_RELAY_NODES)}</WholeWords>
      </p>
      <button type="button" onClick={() => showView(run.viewState, 'code')}>
        {showCode}
      </button>
    </Fold>
  )
}
