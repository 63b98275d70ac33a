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
  /** The function whose note is in view at first. */
  readonly first: string | null
  /** Scrolls the code to a line. */
  reveal(line: number): void
}

/** The variables have no function, and are at the top. */
export function lineOfFunction(text: string, name: string): number {
  return Math.max(1, text.split('\n').findIndex((line) => line.startsWith(`function ${name}(`)) + 1)
}

/** Scrolls only the notes. On a phone, `scrollIntoView` would move the page too. */
function scrollToNote(note: HTMLElement | null): void {
  const panel = note?.parentElement
  if (note && panel) panel.scrollTop += note.getBoundingClientRect().top - panel.getBoundingClientRect().top
}

export function OriginalNotes({ run, text, first, reveal }: Props) {
  const { language, codeView } = useMessages()
  const original = ORIGINAL_TEXTS[language].comparison
  const runAsWritten = async (): Promise<void> => {
    const opening = run.load(STORM_DEMONSTRATION)
    void run.player.playAfter(opening)
    if ((await opening).ok) showView(run.viewState, 'graph')
  }
  return (
    <>
      <p className="code-reference">{original.source}</p>
      {Object.entries(original.notes).map(([name, { there, here }]) => (
        <div key={name} ref={name === first ? scrollToNote : undefined} className="code-original" role="note">
          <button type="button" onClick={() => reveal(lineOfFunction(text, name))}>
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
