import type { TextVerdict } from '../../lab/page/trying-text.ts'
import { wordOf } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { ShownRun } from './shown-run.tsx'
import type { Example } from './use-example.ts'

interface Props {
  readonly run: Run
  readonly verdict: TextVerdict
  readonly example: Example
}

/** Lists the violated invariants, each with a button that opens a counterexample. */
export function Verdicts({ run, verdict: { runs, broken, isOver }, example }: Props) {
  const { ownText } = useWords()
  return (
    <>
      <p className="note" aria-live="polite">
        {isOver ? ownText.over(broken.length, runs) : ownText.trying(runs)}
      </p>
      <ul>
        {broken.map((one) => (
          <li key={one.law}>
            <p>
              {wordOf(ownText.laws, one.law)} <span className="note">{ownText.brokenIn(one.runs, runs)}</span>
            </p>
            {example.law === one.law ? (
              <ShownRun run={run} broken={one} />
            ) : (
              <button type="button" disabled={!isOver} onClick={() => void example.show(one)}>
                {ownText.show}
              </button>
            )}
          </li>
        ))}
      </ul>
    </>
  )
}
