/** Hands an edit to the playback controls, which run it before they move, and says so. */
import { useLayoutEffect, useRef, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useRun, useViewState } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { Code } from '../../../sim/core/user-code/custom-protocol.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useShell } from '../../shell.ts'
import { originalOf, runDraft } from './run-draft.ts'

interface Props {
  readonly run: RunHandle
  /** The source and, for a custom protocol, its declaration. */
  readonly code: Omit<Code, 'members'>
  readonly hasErrors: boolean
  revealError(): void
  beforeRun(): Promise<void>
}

export function PendingEdit({ run, code, hasErrors, revealError, beforeRun }: Props) {
  const shell = useShell()
  const { codeView } = useMessages()
  const scenario = useRun(run, (state) => state.wantedScenario)
  const selected = useViewState(run, (viewState) => viewState.selected)
  // A new run clears the selection, and the next one should still use the same node.
  const [members, setMembers] = useState(scenario.code?.members ?? '')
  const [refusals, setRefusals] = useState(0)
  if (refusals > 0 && !hasErrors) setRefusals(0)
  const row = useRef<HTMLDivElement>(null)
  const isEdited =
    code.text !== originalOf(scenario) ||
    JSON.stringify(code.declares) !== JSON.stringify(scenario.code?.declares) ||
    members !== (scenario.code?.members ?? members)
  // Invalid settings are an edit too, although `code` keeps the last valid ones.
  const isPending = isEdited || (hasErrors && code.declares !== undefined)

  const start = async () => {
    await beforeRun()
    return runDraft(run, { ...code, members })
  }
  const refuse = async () => {
    setRefusals(refusals + 1)
    revealError()
    row.current?.scrollIntoView({ block: 'center' })
    return { ok: false }
  }
  useLayoutEffect(() => {
    if (!isPending) return
    shell.editor.set({ runEdit: hasErrors ? refuse : start })
    return () => shell.editor.set({ runEdit: null })
  })

  const choices = [...new Set([members, String(selected ?? '')])].filter((choice) => choice !== '')
  return (
    <div className="code-run" ref={row}>
      <p aria-live="polite">{isPending && !hasErrors && codeView.playRunsEdit}</p>
      {refusals > 0 && (
        <p key={refusals} role="alert">
          {codeView.fixFirst}
        </p>
      )}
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
    </div>
  )
}
