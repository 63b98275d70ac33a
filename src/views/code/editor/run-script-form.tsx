/** The form that runs the edited script. */
import { type ReactNode, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useViewState } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { showView } from '../../../session/view-state.ts'
import type { Code } from '../../../sim/core/user-code/custom-protocol.ts'
import { useMessages } from '../../../ui/messages.ts'
import { runDraft } from './run-draft.ts'

interface Props {
  readonly run: RunHandle
  /** The source and, for a custom protocol, its declaration. */
  readonly code: Omit<Code, 'members'>
  readonly hasErrors: boolean
  readonly isPrimary: boolean
  readonly children: ReactNode
  onRun(): void
}

/** Reruns the scenario with the script on all nodes or on the selected one, as a new branch. */
export function RunScriptForm({ run, code, hasErrors, isPrimary, children, onRun }: Props) {
  const { codeView } = useMessages()
  const selected = useViewState(run, (viewState) => viewState.selected)
  // A new run clears the selection, and the next one should still use the same node.
  const [members, setMembers] = useState(() => run.store.get().scenario.code?.members ?? '')
  const choices = [...new Set([members, String(selected ?? '')])].filter((choice) => choice !== '')
  const start = (): void => {
    void run.player.playAfter(runDraft(run, { ...code, members }))
    // The debugger shows nothing during playback.
    if (run.viewState.get().view === 'code') showView(run.viewState, 'graph')
    onRun()
  }
  return (
    <form
      className="code-run"
      onSubmit={(event) => {
        event.preventDefault()
        start()
      }}
    >
      {children}
      {!code.declares && (
        <label>
          {codeView.runIn}
          <select value={members} onChange={({ target }) => setMembers(target.value)}>
            <option value="">{codeView.allNodes}</option>
            {choices.map((choice) => (
              <option key={choice} value={choice}>
                {codeView.onlyNode(choice.replace(/\d+/g, (node) => nodeName(Number(node))))}
              </option>
            ))}
            {choices.length === 0 && <option disabled>{codeView.selectFirst}</option>}
          </select>
        </label>
      )}
      <button type="submit" className={isPrimary ? 'prime' : undefined} disabled={hasErrors}>
        {codeView.runThis}
      </button>
    </form>
  )
}
