/** Compare mode: the run next to a comparison run that differs in some way. */
import { useEffect, useState } from 'react'
import type { Run } from '../../session/session.ts'
import type { Comparison } from '../../session/twin/comparison.ts'
import { useMessages } from '../../ui/messages.ts'
import { useMedia, WIDE } from '../../ui/use-media.ts'
import { useStore } from '../../ui/use-store.ts'
import { shownView } from '../registry.ts'
import { extraMarks } from '../timeline/marks.ts'
import { useRefresh } from '../use-refresh.ts'
import { useRun, useViewState } from '../use-run.ts'
import { ChangePicker } from './change-picker.tsx'
import { stopComparing } from './compare-button.tsx'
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
import { Side, SideBySide } from './side-by-side.tsx'
import { type TwinState, twinManagerOf } from './twin-manager.ts'
import '../../ui/form.css'
import './compare.css'

interface Props {
  readonly run: Run
}

/** Shows the run next to its comparison run or, until there is one, next to the suggestions. */
export function CompareView({ run }: Props) {
  const words = useMessages()
  const { comparison, twin, problem } = useTwin(run)
  const view = useViewState(run, shownView)
  const wide = useMedia(WIDE)
  const [isChanging, setChanging] = useState(false)
  return (
    <div className="compare">
      <div className="compare-bar">
        {problem && (
          <p className="refused" role="alert">
            {words.problems[problem.code](problem.values)}
          </p>
        )}
        {twin && <DivergenceSummary run={run} twin={twin} />}
        {comparison === null && <p className="note">{words.compare.lead}</p>}
        <CompareControls
          run={run}
          comparison={comparison}
          isChanging={isChanging}
          setChanging={setChanging}
        />
      </div>
      {twin && comparison && !isChanging ? (
        <>
          <SideBySide
            run={run}
            twin={twin}
            view={view}
            heading={describeDifference(comparison, run, words)}
          />
          <MetricsTable run={run} twin={twin} comparison={comparison} />
        </>
      ) : (
        <div className={wide ? 'compare-pair' : undefined}>
          {wide && (
            <Side heading={words.compare.here} view={view}>
              <view.Component run={run} />
            </Side>
          )}
          <ChangePicker run={run} close={() => setChanging(false)} />
        </div>
      )}
    </div>
  )
}

interface CompareControlsProps extends Props {
  readonly comparison: Comparison | null
  readonly isChanging: boolean
  setChanging(isChanging: boolean): void
}

function CompareControls({ run, comparison, isChanging, setChanging }: CompareControlsProps) {
  const { compare } = useMessages()
  return (
    <div className="compare-controls">
      {comparison && (
        <>
          <label className="toggle" title={compare.bothTitle}>
            <input
              type="checkbox"
              checked={comparison.both}
              onChange={(event) => run.viewState.set({ twin: { ...comparison, both: event.target.checked } })}
            />
            {compare.both}
          </label>
          <button type="button" aria-expanded={isChanging} onClick={() => setChanging(!isChanging)}>
            {compare.change}
          </button>
        </>
      )}
      <button type="button" onClick={() => void stopComparing(run)}>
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
