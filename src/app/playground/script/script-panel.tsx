/** The side panel's section for testing a custom script. */
import './script-panel.css'
import { useRun } from '../../../model/use-run.ts'
import { runsOriginalRule } from '../../../session/script/original-rule.ts'
import type { RunHandle } from '../../../session/session.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { ScriptResults } from './script-results.tsx'
import { useScriptTests } from './use-script-tests.ts'

/** Tests the nodes' script, and links a failure to a run that shows it. */
export function ScriptPanel({ run }: { readonly run: RunHandle }) {
  const page = usePage()
  const { ownText, lab } = useMessages()
  const tests = useScriptTests(run)
  const isOwn = run.protocol.name === CUSTOM_PROTOCOL
  const isOriginal = useRun(run, ({ scenario }) => runsOriginalRule(scenario))
  const isEditing = useStore(page.editor, ({ line }) => line !== null)
  const removeScript = (): void => {
    const { code: _, ...scenario } = run.store.get().scenario
    void run.load(scenario)
  }
  return (
    <section className="own-text">
      {!isOriginal && (
        <>
          <h2>{isOwn ? lab.heading : ownText.heading}</h2>
          {isOwn && !tests.grade && <p>{lab.lead}</p>}
          {isOwn && !isEditing && (
            <button type="button" onClick={() => page.open({ kind: 'editor' })}>
              {lab.openEditor}
            </button>
          )}
          <button type="button" disabled={tests.isTesting} onClick={() => void tests.start()}>
            {isOwn ? ownText.judge : ownText.whatBroke}
          </button>
          {tests.grade?.passed && <p>{lab.done}</p>}
          <ScriptResults run={run} tests={tests} />
        </>
      )}
      {!isOwn && (
        <button type="button" className="quiet" onClick={removeScript}>
          {ownText.withoutIt}
        </button>
      )}
    </section>
  )
}
