import type { Run } from '../../run/run.ts'
import { isConverged, noticeOf } from '../../trace/questions/notice.ts'

/** The way of a newcomer, from the first click to a death that all have noticed. */
export type GuideStep = 'step' | 'spread' | 'choose' | 'kill' | 'wait' | 'noticed'

/** Where a newcomer is, and whom he has killed; null for who goes a way of his own. */
export function stepOf(run: Run): { readonly step: GuideStep; readonly node: number } | null {
  const { frame } = run
  const { cursorTick, playing } = run.player.store.get()
  const [first, ...others] = run.store.get().scenario.actions
  const { selected } = run.looks.get()
  // Whoever has chosen another protocol is no newcomer, and marks nobody stale there.
  if (run.protocol.stamp !== 'timestamp') return null
  if (first !== undefined) {
    if (others.length > 0 || first.kind !== 'kill') return null
    const { truth, believers, noticed, node } = noticeOf(frame, Number(first.node))
    return { step: truth === 'down' && believers === 0 && noticed > 0 ? 'noticed' : 'wait', node }
  }
  const node = selected ?? 0
  if (cursorTick === 0 && !playing) return { step: 'step', node }
  if (!isConverged(frame)) return { step: 'spread', node }
  return { step: selected === null ? 'choose' : 'kill', node }
}
