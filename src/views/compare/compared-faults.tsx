/** The part of the chooser that is about faults: whether they hit both runs, and those that only one run has. */
import { ownFaultsOf } from '../../model/race/own-faults.ts'
import type { Both } from '../../model/race/race.ts'
import { useViewState } from '../../model/use-run.ts'
import { readComparison } from '../../session/comparison/comparison.ts'
import type { RunHandle, RunProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { useBothRuns } from './use-both-runs.ts'

interface Props extends RunProps {
  readonly otherRun: RunHandle
  readonly names: Both<string>
  /** Called after a fault has been ended. */
  close(): void
}

export function ComparedFaults({ run, otherRun, names, close }: Props) {
  const t = useMessages()
  const ownFaults = useBothRuns(run, otherRun, (...runs) => ownFaultsOf(runs, names, t))
  return (
    <div className="compared-faults">
      <BreakBothSwitch run={run} />
      {ownFaults?.map(({ key, text, remedy, end }) => (
        <p key={key}>
          <span>
            <Names>{text}</Names>
          </span>
          <button type="button" aria-description={text} onClick={() => void end().then(close)}>
            {remedy}
          </button>
        </p>
      ))}
    </div>
  )
}

/** The "Break both" checkbox. It reads the view state directly, because the manager's copy lags by at least a frame. */
function BreakBothSwitch({ run }: RunProps) {
  const { compare } = useMessages()
  const twin = useViewState(run, (state) => state.twin)
  const comparison = readComparison(twin, run.registry)
  if (comparison === null) return null
  return (
    <p>
      <label className="toggle">
        <input
          type="checkbox"
          checked={comparison.both}
          onChange={({ target }) => run.viewState.set({ twin: { ...comparison, both: target.checked } })}
        />
        {compare.both}
      </label>
      <span className="note">{compare.bothHint}</span>
    </p>
  )
}
