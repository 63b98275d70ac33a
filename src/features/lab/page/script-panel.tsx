/** The side panel's section for testing a script: the lab, or the check of an edited listing. */
import './script-panel.css'
import { useEffect } from 'react'
import { usePage } from '../../../app/page.ts'
import { useRun } from '../../../model/use-run.ts'
import { runsOriginalRule } from '../../../session/script/original-rule.ts'
import type { RunProps } from '../../../session/session.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { reopenEditor } from './failing-run.ts'
import { runTests } from './run-tests.ts'
import { ScriptResults, TestSummary } from './script-results.tsx'
import { useStoredEdit } from './stored-edit.ts'
import { useScriptTests } from './use-script-tests.ts'

export function ScriptPanel({ run }: RunProps) {
  const page = usePage()
  const isLab = useRun(run, ({ scenario }) => scenario.protocol === CUSTOM_PROTOCOL)
  useEffect(() => void reopenEditor(page), [page])
  useStoredEdit(run)
  return isLab ? <Lab run={run} /> : <ListingCheck run={run} />
}

function Lab({ run }: RunProps) {
  const page = usePage()
  const { ownText, lab } = useMessages()
  const tests = useScriptTests(run)
  const isEditing = useStore(page.editor, ({ line }) => line !== null)
  return (
    <section className="own-text lab">
      <div className="lab-head">
        <h2>{lab.title}</h2>
        <TestSummary tests={tests} />
        <button
          type="button"
          className="prime"
          disabled={tests.isTesting}
          onClick={() => void runTests(page)}
        >
          {ownText.judge}
        </button>
      </div>
      {!tests.grade && !tests.isTesting && <p>{lab.lead}</p>}
      {tests.grade?.passed && tests.visit === null && <p>{lab.done}</p>}
      <ScriptResults run={run} tests={tests} />
      {!isEditing && (
        <button type="button" onClick={() => page.open({ kind: 'editor' })}>
          {lab.openEditor}
        </button>
      )}
    </section>
  )
}

function ListingCheck({ run }: RunProps) {
  const page = usePage()
  const { ownText } = useMessages()
  const tests = useScriptTests(run)
  const isOriginal = useRun(run, ({ scenario }) => runsOriginalRule(scenario))
  const removeScript = (): void => {
    const { code: _, ...scenario } = run.store.get().scenario
    void run.load(scenario)
  }
  return (
    <section className="own-text">
      {!isOriginal && (
        <>
          <h2>{ownText.heading}</h2>
          <button type="button" disabled={tests.isTesting} onClick={() => void runTests(page)}>
            {ownText.whatBroke}
          </button>
          <TestSummary tests={tests} />
          <ScriptResults run={run} tests={tests} />
        </>
      )}
      <button type="button" className="quiet" onClick={removeScript}>
        {ownText.withoutIt}
      </button>
    </section>
  )
}
