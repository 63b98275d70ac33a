/** The side panel's section for testing a custom script. */
import './text-panel.css'
import { CUSTOM_PROTOCOL } from '../../core/own-protocol.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { useScriptTests } from './use-trying.ts'
import { BackToOwnRun, CannotRun, ScriptResults } from './verdicts.tsx'

/** The test runs include clock faults. */
const TEST_OPTIONS = { runs: 50, hasTrueClocks: false }

/** Tests the nodes' script against the invariants, and links each violation to a run that shows it. */
export function ScriptPanel({ run }: { readonly run: Run }) {
  const { ownText } = useMessages()
  const { verdict, complaint, example, isLost, start } = useScriptTests(run, TEST_OPTIONS)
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
      {example.law !== null && <BackToOwnRun leave={example.leave} />}
      {complaint && <CannotRun complaint={complaint} />}
      {isLost && <p>{ownText.lost}</p>}
      {run.protocol.name !== CUSTOM_PROTOCOL && (
        <button type="button" className="quiet" onClick={removeScript}>
          {ownText.withoutIt}
        </button>
      )}
    </section>
  )
}
