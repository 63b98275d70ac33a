import { useEffect } from 'react'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { otherMarks } from '../timeline/other-marks.ts'
import { useRefresh } from '../use-refresh.ts'
import { useRun } from '../use-run.ts'
import {
  areTogether,
  beliefsInWords,
  haveOnePace,
  likenessInWords,
  partingInWords,
  partingNow,
} from './parting-words.ts'

interface DivergenceSummaryProps {
  readonly run: Run
  readonly twin: Run
}

/** Says when and how the runs diverge, and marks that point on the timeline. */
export function Parting({ run, twin }: DivergenceSummaryProps) {
  useRefresh(run)
  useRefresh(twin)
  const words = useWords()
  const { compare, transport, news } = words
  const failed = useRun(twin, (state) => state.status === 'failed')
  const divergence = partingNow(run, twin)
  const sentence = divergence && partingInWords(run, twin, divergence, words)
  const tick = divergence?.tick ?? null
  useEffect(() => {
    if (tick === null || sentence === null) return
    const look = { look: 'plain', icon: 'split', rank: 0 } as const
    otherMarks.set({ marks: [{ key: 'parting', tick, text: compare.parted, more: [sentence], ...look }] })
    return () => otherMarks.set({ marks: [] })
  }, [tick, sentence, compare])
  if (failed)
    return (
      <p className="refused" role="alert">
        {news.failed}
      </p>
    )
  // The twin is still catching up with the cursor.
  if (!areTogether(run, twin)) return <p className="compare-parting">{transport.computing}</p>
  const fallback = haveOnePace(run, twin) ? compare.alike : compare.otherPace
  return (
    <p className="compare-parting">
      <strong>{sentence ?? fallback}</strong>{' '}
      {divergence && <span>{likenessInWords(run, twin, divergence, words)}.</span>}{' '}
      <span>{beliefsInWords(run, twin, words)}</span>
    </p>
  )
}
