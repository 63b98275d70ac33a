/** Compares a function of the timestamps listing with the system that the playground implements. */

import type { RunHandle } from '../../../session/session.ts'
import { showView } from '../../../session/view-state.ts'
import { STORM_DEMONSTRATION } from '../../../sim/script/listings/always-relay.ts'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../inline-code.tsx'
import './original-note.css'

interface Props {
  readonly run: RunHandle
  /** The function's name, or empty for the variables at the top. */
  readonly name: string
}

export function OriginalNote({ run, name }: Props) {
  const { original } = useMessages().codeView
  const notes: Partial<Record<string, { there: string; here: string }>> = original.notes
  const note = notes[name || 'variables']
  if (!note) return null
  const runAsWritten = async (): Promise<void> => {
    const opening = run.load(STORM_DEMONSTRATION)
    void run.player.playAfter(opening)
    if ((await opening).ok) showView(run.viewState, 'graph')
  }
  return (
    <div className="code-original" role="note">
      {name === '' && <p>{original.source}</p>}
      <p>
        <b>{original.there}</b> <InlineCode>{note.there}</InlineCode>
      </p>
      <p>
        <b>{original.here}</b> <InlineCode>{note.here}</InlineCode>
      </p>
      {name === 'onMessage' && (
        <button type="button" onClick={() => void runAsWritten()}>
          {original.run}
        </button>
      )}
    </div>
  )
}
