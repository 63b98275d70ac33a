import { useEffect } from 'react'
import type { Run } from '../../run/run.ts'
import { useLaterWords } from '../../ui/words.ts'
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

interface Props {
  readonly run: Run
  readonly twin: Run
}

/** How long the two were alike, and what was different first, here and on the time line. */
export function Parting({ run, twin }: Props) {
  useRefresh(run)
  useRefresh(twin)
  const words = useLaterWords()
  const { compare, transport, news } = words
  const failed = useRun(twin, (state) => state.status === 'failed')
  const parting = partingNow(run, twin)
  const sentence = parting && partingInWords(run, twin, parting, words)
  const tick = parting?.tick ?? null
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
  // The twin is drawn at the same time as soon as it has come so far.
  if (!areTogether(run, twin)) return <p className="compare-parting">{transport.computing}</p>
  const pace = haveOnePace(run, twin) ? compare.alike : compare.otherPace
  return (
    <p className="compare-parting">
      <strong>{sentence ?? pace}</strong>{' '}
      {parting && <span>{likenessInWords(run, twin, parting, words)}.</span>}{' '}
      <span>{beliefsInWords(run, twin, words)}</span>
    </p>
  )
}
