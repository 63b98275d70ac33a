/** The code view: shows the protocol's script, to step through or to edit. */
import { useState } from 'react'
import { parameterLabel, protocolName } from '../../locales/label.ts'
import { useRun } from '../../model/use-run.ts'
import { readDraft } from '../../session/drafts.ts'
import type { RunProps } from '../../session/session.ts'
import { storageChanges } from '../../session/storage.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { listingRequirements, scriptOf } from '../../sim/script/listings/registry.ts'
import { useMessages } from '../../ui/messages.ts'
import { useStore } from '../../ui/use-store.ts'
import { formatSettingValue } from '../compare/describe-change.ts'
import { lazy } from '../lazy.tsx'
import { ScriptDebugger } from './debugger/debugger.tsx'
import './code.css'

/** CodeMirror is as large as the opening page, and most visitors never edit. */
const EditPane = lazy(async () => (await import('./editor/edit-pane.tsx')).EditPane, undefined, {
  prefetch: false,
})

/** Shows the protocol's script, in the debugger or in the editor. */
export function CodeView({ run }: RunProps) {
  const scenario = useRun(run, (state) => state.scenario)
  const [isEditing, setEditing] = useState(false)
  /** The editor's line (1-based), the source that editing started from, and the current source. */
  const [cursor, setCursor] = useState({ line: 1, from: '', text: '' })
  useStore(storageChanges)
  const text = scriptOf(scenario)
  // Drafts are keyed by the original source, so another script or another run has its own.
  const draftKey = scenario.code?.text ?? scenario.protocol
  if (isEditing) {
    const close = (): void => setEditing(false)
    // Keep the line when the edited script is run and edited again. Another script starts at line 1.
    const line = draftKey === cursor.from || draftKey === cursor.text ? cursor.line : 1
    const moveTo = (to: number, source: string): void => setCursor({ line: to, from: draftKey, text: source })
    return <EditPane key={draftKey} run={run} draftKey={draftKey} line={line} moveTo={moveTo} close={close} />
  }
  const edit = (from: number): void => {
    setCursor({ line: from, from: draftKey, text: draftKey })
    setEditing(true)
  }
  const draft = readDraft(draftKey)
  return text === null ? (
    <NoListing scenario={scenario} edit={() => edit(1)} />
  ) : (
    <ScriptDebugger run={run} text={text} hasDraft={draft !== null && draft !== text} edit={edit} />
  )
}

interface NoListingProps {
  readonly scenario: Scenario
  edit(): void
}

/** Explains why there is no listing, and offers to write a script. */
function NoListing({ scenario, edit }: NoListingProps) {
  const messages = useMessages()
  const { codeView, format, parameters, protocolNames } = messages
  const required = listingRequirements(scenario).map(({ name, value }) =>
    messages.compare.is(
      parameterLabel(parameters, name),
      formatSettingValue(name, value, scenario.protocol, messages),
    ),
  )
  return (
    <div className="code-missing">
      <p>
        {required.length > 0
          ? codeView.notModelled(format.list(required))
          : codeView.noScript(protocolName(protocolNames, scenario.protocol))}
      </p>
      <button type="button" onClick={edit}>
        {codeView.writeOwn}
      </button>
    </div>
  )
}
