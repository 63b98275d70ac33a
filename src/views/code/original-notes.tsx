/** Compares each function of the timestamps listing with the system that the playground implements. */
import { ORIGINAL_TEXTS } from '../../locales/original.ts'
import type { RunHandle } from '../../session/session.ts'
import { showView } from '../../session/view-state.ts'
import { STORM_DEMONSTRATION } from '../../sim/script/listings/always-relay.ts'
import { useMessages } from '../../ui/messages.ts'
import { InlineCode } from './inline-code.tsx'

interface Props {
  readonly run: RunHandle
  readonly text: string
  /** Scrolls the code to a line. */
  reveal(line: number): void
}

export function OriginalNotes({ run, text, reveal }: Props) {
  const { language, codeView } = useMessages()
  const original = ORIGINAL_TEXTS[language].comparison
  const lines = text.split('\n')
  // The variables have no function, and are at the top.
  const lineOf = (name: string): number =>
    Math.max(1, lines.findIndex((line) => line.startsWith(`function ${name}(`)) + 1)
  const runAsWritten = async (): Promise<void> => {
    const opening = run.load(STORM_DEMONSTRATION)
    void run.player.playAfter(opening)
    if ((await opening).ok) showView(run.viewState, 'graph')
  }
  return (
    <>
      <p className="code-reference">{original.source}</p>
      {Object.entries(original.notes).map(([name, { there, here }]) => (
        <div key={name} className="code-original" role="note">
          <button type="button" onClick={() => reveal(lineOf(name))}>
            {name === 'variables' ? codeView.shownStep.variables : <code translate="no">{name}</code>}
          </button>
          <p>
            <b>{original.there}</b> <InlineCode>{there}</InlineCode>
          </p>
          <p>
            <b>{original.here}</b> <InlineCode>{here}</InlineCode>
          </p>
          {name === 'onMessage' && (
            <button type="button" onClick={() => void runAsWritten()}>
              {original.run}
            </button>
          )}
        </div>
      ))}
    </>
  )
}
