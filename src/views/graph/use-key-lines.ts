/** Returns the sentences below the caption, and updates them when the run or the graph's marks change. */
import { useCluster } from '../../model/read.ts'
import { useLive } from '../../model/use-run.ts'
import type { SessionHandle } from '../../session/session.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { marksOf } from './marks.ts'
import { linesBelowCaption, ruleOf } from './picture-key.ts'

export function useKeyLines(run: SessionHandle): readonly [string, string?] {
  const t = useMessages()
  const cluster = useCluster(run)
  const hasBubbles = useStore(marksOf(useLive(run)), ({ names }) => names?.has('bubbles'))
  if (!cluster) return ['']
  const { arrange, observer } = run.viewState.get()
  // When the cluster is viewed as one observer, the graph has no shades, so show the rule instead of the key.
  return observer === null ? linesBelowCaption(cluster, arrange, t, hasBubbles) : [ruleOf(cluster, t)]
}
