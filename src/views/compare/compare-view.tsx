/** Compare mode: the run next to a comparison run that differs in some way. */
import { useEffect, useLayoutEffect, useMemo } from 'react'
import { comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import { currentDivergence, describeDivergence } from '../../model/race/divergence.ts'
import { describePairing, lessonNames } from '../../model/race/pairing.ts'
import { useLiveOn, useRun, useViewState } from '../../model/use-run.ts'
import type { RunHandle, RunProps } from '../../session/session.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { shownView } from '../registry.ts'
import { useShell } from '../shell.ts'
import { AnswerStrip } from './answer-strip.tsx'
import { ChangePicker } from './change-picker.tsx'
import { SideBySide } from './side-by-side.tsx'
import { useBothRuns } from './use-both-runs.ts'
import '../../ui/controls/form.css'
import './compare.css'

interface Props extends RunProps {
  /** Whether the side panel shows the comparison. If not, the answer and the buttons go above the pictures. */
  readonly hasPanel: boolean
}

/** Shows the run next to its comparison run or, until there is one, the questions to choose from. */
export function CompareView({ run: handle, hasPanel }: Props) {
  // Re-render when the scenario changes, because the main run's name depends on its settings.
  const run = useLiveOn(handle, ({ store }) => [store.get().scenario])
  const { scenario } = run.store.get()
  const t = useMessages()
  const manager = comparisonManagerOf(run)
  // The comparison run lives as long as this view is mounted.
  useLayoutEffect(() => manager.retain(), [manager])
  const { comparison, otherRun, error, isChoosing } = useStore(manager.store)
  const view = useViewState(run, shownView)
  const pairing = useMemo(
    () => comparison && describePairing(run, comparison, t, scenario),
    [run, comparison, t, scenario],
  )
  if (otherRun && comparison?.brief) {
    const names = lessonNames(run, otherRun, comparison, t)
    return (
      <SideBySide
        run={run}
        otherRun={otherRun}
        view={view}
        fullNames={names}
        isOtherFirst={!comparison.second}
      />
    )
  }
  const showsBoth = otherRun !== null && comparison !== null && pairing !== null && !isChoosing
  return (
    <div className="compare" data-paired={showsBoth || undefined}>
      {otherRun && <DivergenceMark run={run} otherRun={otherRun} />}
      {otherRun && <Failure run={otherRun} />}
      {error && (
        <p className="refused" role="alert">
          {t.errors[error.code](error.values)}
        </p>
      )}
      {showsBoth && !hasPanel && (
        <AnswerStrip run={run} otherRun={otherRun} comparison={comparison} pairing={pairing} />
      )}
      {showsBoth ? (
        <SideBySide
          run={run}
          otherRun={otherRun}
          view={view}
          fullNames={pairing.fullNames}
          pairing={pairing}
        />
      ) : (
        <ChangePicker run={run} otherRun={otherRun} names={pairing?.names} />
      )}
    </div>
  )
}

function Failure({ run }: RunProps) {
  const { news } = useMessages()
  return (
    useRun(run, ({ status }) => status === 'failed') && (
      <p className="refused" role="alert">
        {news.failed}
      </p>
    )
  )
}

/** Marks the point at which the runs diverge on the timeline. */
function DivergenceMark({ run, otherRun }: RunProps & { readonly otherRun: RunHandle }) {
  const shell = useShell()
  const t = useMessages()
  const { tick, sentence } =
    useBothRuns(run, otherRun, (here, there) => {
      const divergence = currentDivergence(here, there)
      return divergence && { tick: divergence.tick, sentence: describeDivergence(here, there, divergence, t) }
    }) ?? {}
  useEffect(() => {
    if (tick === undefined || sentence === undefined) return
    const look = { look: 'plain', icon: 'split', rank: 0 } as const
    shell.timeline.set({
      marks: [{ key: 'divergence', tick, text: t.compare.diverged, more: [sentence], ...look }],
    })
    return () => shell.timeline.set({ marks: [] })
  }, [shell, tick, sentence, t])
  return null
}
