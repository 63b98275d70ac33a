/** Where a node runs, and whom it knew when it started. */
import { nodeAddress, nodeName } from '../../../locales/node-name.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { presenterFor } from '../../../model/presenters/registry.ts'
import { startingSeeds } from '../../../model/traced/seed-retries.ts'
import type { NodeProps } from '../../../model/use-run.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { shardName, shardOf, workersFor } from '../../../sim/core/shards.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'

export function NodeDetails({ run, node }: NodeProps) {
  const t = useMessages()
  const { frame, protocol } = run
  const { shape, meaning } = presenterFor(protocol).topology({ run, frame, t })
  // Elsewhere a node knows its neighbours, or all addresses, in advance.
  const usesSeeds = detectsFailures(protocol) && shape === 'mesh' && !meaning
  const seeds = usesSeeds ? startingSeeds(run, node, frame.tick) : []
  return (
    <details className="node-details">
      <summary>{t.node.details}</summary>
      <p className="note figure">
        {t.node.address} <span translate="no">{nodeAddress(node)}</span>
      </p>
      {seeds.length > 0 && (
        <p className="note">
          <Names>{t.node.seeds(t.format.list(seeds.map(nodeName)))}</Names>
        </p>
      )}
      <WorkerNote run={run} node={node} />
    </details>
  )
}

/** Names the worker as the browser's developer tools do. */
function WorkerNote({ run, node }: NodeProps) {
  const { worker } = useMessages().node
  if (!capabilitiesOf(run).hasTrace) return <p className="note">{worker.large}</p>
  const { scenario } = run.schedule
  const workers = workersFor(scenario)
  const name = shardName(shardOf(node, scenario.nodes, workers), scenario.nodes, workers)
  return (
    <p className="note">
      <Names>{workers === scenario.nodes ? worker.own(name) : worker.shared(name)}</Names>{' '}
      {!scenario.code && worker.preview}
    </p>
  )
}
