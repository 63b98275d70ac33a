/** Compare mode: the run next to a comparison run that differs in some way. */
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useLive, useLiveOn, useRun, useViewState } from '../../model/use-run.ts'
import { readComparison } from '../../session/comparison/comparison.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { MIN_WIDTH_XL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { shownView } from '../registry.ts'
import { useShell } from '../shell.ts'
import { ChangePicker } from './change-picker.tsx'
import { stopComparing } from './compare-button.tsx'
import { comparisonManagerOf } from './comparison-manager.ts'
import { nameRuns, nameRunsBriefly, withConditions } from './describe-change.ts'
import { areInSync, currentDivergence, describeDivergence, haveSameTimeBase } from './divergence.ts'
import { MetricsTable } from './metrics-table.tsx'
import { BriefPair, Side, SideBySide } from './side-by-side.tsx'
import '../../ui/controls/form.css'
import './compare.css'

/** Shows the run next to its comparison run or, until there is one, next to the suggestions. */
export function CompareView({ run: handle }: RunProps) {
  // The first run's name follows its settings.
  const run = useLiveOn(handle, ({ store }) => [store.get().scenario])
  const messages = useMessages()
  const { compare } = messages
  const manager = comparisonManagerOf(run)
  // The comparison run lives as long as this view is mounted.
  useLayoutEffect(() => manager.retain(), [manager])
  const { comparison, otherRun, error } = useStore(manager.store)
  const view = useViewState(run, shownView)
  const isPresenting = useViewState(run, ({ present }) => present)
  const hasPreview = useMedia(MIN_WIDTH_XL) && !isPresenting
  const [isChanging, setChanging] = useState(false)
  const briefNames =
    comparison?.brief && otherRun && comparison.changes.length > 1
      ? nameRunsBriefly(run, otherRun, messages)
      : null
  const names =
    comparison && withConditions(briefNames ?? nameRuns(comparison, run, messages), comparison, run, messages)
  const closePicker = (): void => setChanging(false)
  const showsBoth = otherRun !== null && comparison !== null && names !== null && !isChanging
  const ref = useRef<HTMLDivElement>(null)
  // The user may have scrolled down to a suggestion, and the results are at the top.
  useEffect(() => {
    if (showsBoth) ref.current?.parentElement?.scrollTo({ top: 0 })
  }, [showsBoth])
  if (showsBoth && comparison.brief)
    return <BriefPair run={run} otherRun={otherRun} view={view} names={names} isLesson />
  return (
    <div
      className={hasPreview ? 'compare' : 'compare compact'}
      data-paired={showsBoth || undefined}
      ref={ref}
    >
      <div className="compare-bar">
        {error && (
          <p className="refused" role="alert">
            {messages.errors[error.code](error.values)}
          </p>
        )}
        {otherRun && <DivergenceSummary run={run} otherRun={otherRun} />}
        {comparison === null && <p className="note">{compare.lead}</p>}
        <div className="compare-controls">
          {comparison && (
            <>
              <BreakBothSwitch run={run} />
              <button type="button" aria-expanded={isChanging} onClick={() => setChanging(!isChanging)}>
                {compare.change}
              </button>
            </>
          )}
          <button type="button" onClick={() => void stopComparing(run)}>
            {compare.end}
          </button>
        </div>
      </div>
      {showsBoth && isPresenting && <BriefPair run={run} otherRun={otherRun} view={view} names={names} />}
      {showsBoth && !isPresenting && (
        <>
          <SideBySide run={run} otherRun={otherRun} view={view} names={names} />
          <MetricsTable run={run} otherRun={otherRun} comparison={comparison} names={names} />
        </>
      )}
      {!showsBoth && (
        <div className={hasPreview ? 'compare-pair' : undefined}>
          {hasPreview && <Side heading={compare.here} view={view} run={run} />}
          <ChangePicker run={run} close={closePicker} />
        </div>
      )}
    </div>
  )
}

/** Reads the view state directly, because the manager's copy of the comparison is at least a frame behind. */
function BreakBothSwitch({ run }: RunProps) {
  const { compare } = useMessages()
  const twin = useViewState(run, (state) => state.twin)
  const scenario = useRun(run, (state) => state.scenario)
  const comparison = readComparison(twin, scenario, run.registry)
  if (comparison === null) return null
  return (
    <label className="toggle" title={compare.bothTitle}>
      <input
        type="checkbox"
        checked={comparison.both}
        onChange={({ target }) => run.viewState.set({ twin: { ...comparison, both: target.checked } })}
      />
      {compare.both}
    </label>
  )
}

/** Says when and how the runs diverge, and marks that point on the timeline. */
function DivergenceSummary({ run: handle, otherRun: otherHandle }: RunProps & { readonly otherRun: Run }) {
  const shell = useShell()
  const run = useLive(handle)
  const otherRun = useLive(otherHandle)
  const messages = useMessages()
  const { compare, transport, news } = messages
  const failed = useRun(otherRun, (state) => state.status === 'failed')
  const divergence = currentDivergence(run, otherRun)
  const sentence = divergence && describeDivergence(run, otherRun, divergence, messages)
  const tick = divergence?.tick ?? null
  useEffect(() => {
    if (tick === null || sentence === null) return
    const look = { look: 'plain', icon: 'split', rank: 0 } as const
    shell.timeline.set({
      marks: [{ key: 'divergence', tick, text: compare.diverged, more: [sentence], ...look }],
    })
    return () => shell.timeline.set({ marks: [] })
  }, [shell, tick, sentence, compare])
  if (failed)
    return (
      <p className="refused" role="alert">
        {news.failed}
      </p>
    )
  // The comparison run is still catching up with the cursor.
  if (!areInSync(run, otherRun)) return <p className="compare-divergence">{transport.computing}</p>
  const fallback = haveSameTimeBase(run, otherRun) ? compare.alike : compare.otherPeriod
  return <p className="compare-divergence">{sentence ?? fallback}</p>
}
