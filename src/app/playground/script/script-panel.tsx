/** The side panel's section for testing a custom script. */
import './script-panel.css'
import type { Run } from '../../../session/session.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/custom-protocol.ts'
import { useMessages } from '../../../ui/messages.ts'
import { BackToOwnRun, CannotRun, ScriptResults } from './script-results.tsx'
import { useScriptTests } from './use-script-tests.ts'

/** The test runs include clock faults. */
const TEST_OPTIONS = { runs: 50, hasTrueClocks: false }

/** Tests the nodes' script against the invariants, and links each violation to a run that shows it. */
export function ScriptPanel({ run }: { readonly run: Run }) {
  const { ownText } = useMessages()
  const { verdict, diagnostic, example, isLost, start } = useScriptTests(run, TEST_OPTIONS)
  const removeScript = (): void => {
    const { code: _, ...scenario } = run.store.get().scenario
    void run.load(scenario)
  }
  return (
    <section className="own-text">
      <h2>{ownText.heading}</h2>
      {verdict ? (
        <ScriptResults run={run} verdict={verdict} example={example} />
      ) : (
        <button type="button" onClick={() => void start()}>
          {ownText.whatBroke}
        </button>
      )}
      {example.invariant !== null && <BackToOwnRun leave={example.leave} />}
      {diagnostic && <CannotRun diagnostic={diagnostic} />}
      {isLost && <p>{ownText.lost}</p>}
      {run.protocol.name !== CUSTOM_PROTOCOL && (
        <button type="button" className="quiet" onClick={removeScript}>
          {ownText.withoutIt}
        </button>
      )}
    </section>
  )
}
