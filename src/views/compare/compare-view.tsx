/** The comparison view: the run next to a comparison run (its twin) that differs in some way. */
import { useEffect, useState } from 'react'
import type { Run } from '../../session/session.ts'
import type { Comparison } from '../../session/twin/comparison.ts'
import { useMessages } from '../../ui/messages.ts'
import { useStore } from '../../ui/use-store.ts'
import { extraMarks } from '../timeline/marks.ts'
import { useRefresh } from '../use-refresh.ts'
import { useRun } from '../use-run.ts'
import { ChangePicker } from './change-picker.tsx'
import { COMPARABLE_VIEWS, comparableViewByName, comparableViewLabel } from './comparable-views.ts'
import { describeDifference } from './describe-change.ts'
import {
  areInSync,
  currentDivergence,
  describeBeliefDifferences,
  describeDivergence,
  describeSimilarity,
  haveSameTimeBase,
} from './divergence.ts'
import { MetricsTable } from './metrics-table.tsx'
import { SideBySide } from './side-by-side.tsx'
import { MAX_COMPARED_NODES, type TwinState, twinManagerOf } from './twin-manager.ts'
import '../../ui/form.css'
import './compare.css'

interface Props {
  readonly run: Run
}

/** Shows the run next to its comparison run. */
export function CompareView({ run }: Props) {
  const words = useMessages()
  const { comparison, twin, problem } = useTwin(run)
  const isTooLarge = useRun(run, (state) => state.scenario.nodes > MAX_COMPARED_NODES)
  const [isChoosing, setChoosing] = useState(false)
  const endChoosing = (): void => setChoosing(false)
  if (isTooLarge) return <p className="note compare">{words.compare.tooLarge(MAX_COMPARED_NODES)}</p>
  return (
    <div className="compare">
      {comparison ? (
        <CompareControls
          run={run}
          comparison={comparison}
          isChoosing={isChoosing}
          choose={() => setChoosing(!isChoosing)}
        />
      ) : (
        <p className="note">{words.compare.lead}</p>
      )}
      {problem && (
        <p className="refused" role="alert">
          {words.problems[problem.code](problem.values)}
        </p>
      )}
      {(comparison === null || isChoosing) && <ChangePicker run={run} close={endChoosing} />}
      {twin && comparison && (
        <>
          <DivergenceSummary run={run} twin={twin} />
          <SideBySide
            run={run}
            twin={twin}
            picture={comparableViewByName(comparison.picture)}
            heading={describeDifference(comparison, run, words)}
          />
          <MetricsTable run={run} twin={twin} comparison={comparison} />
        </>
      )}
    </div>
  )
}

interface CompareControlsProps {
  readonly run: Run
  readonly comparison: Comparison
  readonly isChoosing: boolean
  /** Toggles the form that selects the difference. */
  choose(): void
}

/** The toolbar: which view to compare, and whether actions apply to both runs. */
function CompareControls({ run, comparison, isChoosing, choose }: CompareControlsProps) {
  const words = useMessages()
  const { compare } = words
  const { name: shown } = comparableViewByName(comparison.picture)
  const change = (part: Partial<Comparison>): void => run.viewState.set({ twin: { ...comparison, ...part } })
  return (
    <div className="compare-controls">
      <div className="choices" role="radiogroup" aria-label={compare.picture}>
        {COMPARABLE_VIEWS.map(({ name }) => (
          <label key={name}>
            <input
              type="radio"
              name="compared"
              checked={shown === name}
              onChange={() => change({ picture: name })}
            />
            <span>{comparableViewLabel(name, words)}</span>
          </label>
        ))}
      </div>
      <label className="toggle" title={compare.bothTitle}>
        <input
          type="checkbox"
          checked={comparison.both}
          onChange={(event) => change({ both: event.target.checked })}
        />
        {compare.both}
      </label>
      <button type="button" aria-expanded={isChoosing} onClick={choose}>
        {compare.change}
      </button>
      <button type="button" onClick={() => void run.compare(null)}>
        {compare.end}
      </button>
    </div>
  )
}

interface DivergenceSummaryProps {
  readonly run: Run
  readonly twin: Run
}

/** Says when and how the runs diverge, and marks that point on the timeline. */
function DivergenceSummary({ run, twin }: DivergenceSummaryProps) {
  useRefresh(run)
  useRefresh(twin)
  const words = useMessages()
  const { compare, transport, news } = words
  const failed = useRun(twin, (state) => state.status === 'failed')
  const divergence = currentDivergence(run, twin)
  const sentence = divergence && describeDivergence(run, twin, divergence, words)
  const tick = divergence?.tick ?? null
  useEffect(() => {
    if (tick === null || sentence === null) return
    const look = { look: 'plain', icon: 'split', rank: 0 } as const
    extraMarks.set({ marks: [{ key: 'divergence', tick, text: compare.parted, more: [sentence], ...look }] })
    return () => extraMarks.set({ marks: [] })
  }, [tick, sentence, compare])
  if (failed)
    return (
      <p className="refused" role="alert">
        {news.failed}
      </p>
    )
  // The comparison run is still catching up with the cursor.
  if (!areInSync(run, twin)) return <p className="compare-parting">{transport.computing}</p>
  const fallback = haveSameTimeBase(run, twin) ? compare.alike : compare.otherPace
  return (
    <p className="compare-parting">
      <strong>{sentence ?? fallback}</strong>{' '}
      {divergence && <span>{describeSimilarity(run, twin, divergence, words)}.</span>}{' '}
      <span>{describeBeliefDifferences(run, twin, words)}</span>
    </p>
  )
}

/** Returns the comparison run, and keeps it alive while the component is mounted. */
function useTwin(run: Run): TwinState {
  const keeper = twinManagerOf(run)
  useEffect(() => keeper.retain(), [keeper])
  return useStore(keeper.store, (compared) => compared)
}
