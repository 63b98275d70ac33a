/** Returns the sentences below the caption, and updates them when the run or the graph's marks change. */
import { useCluster } from '../../model/read.ts'
import { useLive } from '../../model/use-run.ts'
import type { SessionHandle } from '../../session/session.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { marksOf } from './marks.ts'
import { linesBelowCaption } from './picture-key.ts'

export function useKeyLines(run: SessionHandle): readonly [string, string?] {
  const t = useMessages()
  const cluster = useCluster(run)
  const hasBubbles = useStore(marksOf(useLive(run)), ({ names }) => names?.has('bubbles'))
  if (!cluster) return ['']
  return linesBelowCaption(cluster, run.viewState.get().arrange, t, hasBubbles)
}
