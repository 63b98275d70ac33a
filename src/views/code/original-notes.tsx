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
  /** The line of the code's cursor, which moves with the marked line. Its function's note is kept in view. */
  readonly line: number
  /** Scrolls the code to a line. */
  reveal(line: number): void
}

/** The variables have no function, and are at the top. */
export function lineOfFunction(text: string, name: string): number {
  return Math.max(1, text.split('\n').findIndex((line) => line.startsWith(`function ${name}(`)) + 1)
}

/** Returns the name of the note that is about a line. */
export function noteOfLine(text: string, line: number): string {
  const heads = text.split('\n', line).map((one) => /^function (\w+)/.exec(one)?.[1])
  return heads.findLast(Boolean) ?? 'variables'
}

/** Scrolls only the notes. On a phone, `scrollIntoView` would move the page too. */
function keepInView(note: HTMLElement | null): (() => void) | undefined {
  const panel = note?.parentElement
  if (!note || !panel) return
  const observer = new ResizeObserver(() => {
    const [inner, outer] = [note.getBoundingClientRect(), panel.getBoundingClientRect()]
    if (inner.top < outer.top || inner.bottom > outer.bottom) panel.scrollTop += inner.top - outer.top
  })
  observer.observe(panel)
  return () => observer.disconnect()
}

export function OriginalNotes({ run, text, line, reveal }: Props) {
  const { language, codeView } = useMessages()
  const original = ORIGINAL_TEXTS[language].comparison
  const current = noteOfLine(text, line)
  const runAsWritten = async (): Promise<void> => {
    const opening = run.load(STORM_DEMONSTRATION)
    void run.player.playAfter(opening)
    if ((await opening).ok) showView(run.viewState, 'graph')
  }
  return (
    <>
      <p className="code-reference">
        <InlineCode>{original.source}</InlineCode>
      </p>
      {Object.entries(original.notes).map(([name, { there, here }]) => (
        <div
          key={name}
          ref={name === current && line > 1 ? keepInView : undefined}
          className="code-original"
          role="note"
          aria-current={name === current}
        >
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
