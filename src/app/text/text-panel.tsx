/** The side panel's section for testing a custom script. */
import './text-panel.css'
import { OWN } from '../../core/own-protocol.ts'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { CannotRun } from './cannot-run.tsx'
import { useTrying } from './use-trying.ts'
import { Verdicts } from './verdicts.tsx'
import { WayBack } from './way-back.tsx'

/** The test runs include clock faults. */
const TEST_OPTIONS = { runs: 50, hasTrueClocks: false }

/** Tests the nodes' script against the invariants, and links each violation to a run that shows it. */
export function TextPanel({ run }: { readonly run: Run }) {
  const { ownText } = useWords()
  const { verdict, complaint, example, isLost, start } = useTrying(run, TEST_OPTIONS)
  const removeScript = (): void => {
    const { code: _, ...scenario } = run.store.get().scenario
    void run.load(scenario)
  }
  return (
    <section className="own-text">
      <h2>{ownText.heading}</h2>
      {verdict ? (
        <Verdicts run={run} verdict={verdict} example={example} />
      ) : (
        <button type="button" onClick={() => void start()}>
          {ownText.whatBroke}
        </button>
      )}
      {example.law !== null && <WayBack leave={example.leave} />}
      {complaint && <CannotRun complaint={complaint} />}
      {isLost && <p>{ownText.lost}</p>}
      {run.protocol.name !== OWN && (
        <button type="button" className="quiet" onClick={removeScript}>
          {ownText.withoutIt}
        </button>
      )}
    </section>
  )
}
