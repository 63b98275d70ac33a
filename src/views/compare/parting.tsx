import { useEffect } from 'react'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { extraMarks } from '../timeline/other-marks.ts'
import { useRefresh } from '../use-refresh.ts'
import { useRun } from '../use-run.ts'
import {
  areInSync,
  currentDivergence,
  describeBeliefDifferences,
  describeDivergence,
  describeSimilarity,
  haveSameTimeBase,
} from './parting-words.ts'

interface DivergenceSummaryProps {
  readonly run: Run
  readonly twin: Run
}

/** Says when and how the runs diverge, and marks that point on the timeline. */
export function DivergenceSummary({ run, twin }: DivergenceSummaryProps) {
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
    extraMarks.set({ marks: [{ key: 'parting', tick, text: compare.parted, more: [sentence], ...look }] })
    return () => extraMarks.set({ marks: [] })
  }, [tick, sentence, compare])
  if (failed)
    return (
      <p className="refused" role="alert">
        {news.failed}
      </p>
    )
  // The twin is still catching up with the cursor.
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
