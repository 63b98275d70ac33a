/** The graph of a large cluster. */
import type { RunProps } from '../../session/session.ts'
import { readSampledCluster } from '../cluster/sampled.ts'
import { GraphView } from '../graph/graph-view.tsx'

export function SampledGraph({ run }: RunProps) {
  return <GraphView run={run} read={readSampledCluster} />
}
