import { expect, test } from 'vitest'
import type { NodeState, Protocol } from '../../../../src/sim/core/protocol.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { createLargeClusterShard } from '../../../../src/sim/engine/fast/large-cluster-shard.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import {
  connectShards,
  neighboursFromPorts,
} from '../../../../src/sim/engine/workers/large-cluster/channels.ts'
import { createRows } from '../../../../src/sim/protocols/compact/rows.ts'
import { rumour } from '../../../../src/sim/protocols/rumour.ts'
import { scenarioOf } from '../../../support/play.ts'

/**
 * At tick 1, n0 sends a stream and a datagram to n1 in the other shard, with a latency of five ticks. Returns
 * what n1 reads.
 */
async function readAfter({ quitTick, kind }: { quitTick?: number; kind?: string }): Promise<string[]> {
  const read: string[] = []
  const sender: Protocol<NodeState> = {
    ...(rumour as unknown as Protocol<NodeState>),
    start: ({ nodeIndex }) => ({ wakeTick: nodeIndex === 0 ? 1 : NEVER, sendTick: 1 }),
    onTick(state) {
      Object.assign(state, { wakeTick: NEVER, quitTick })
      return (['stream', 'datagram'] as const).map((transport) => ({
        to: 1,
        kind: 0,
        body: 0,
        bytes: 1,
        transport,
      }))
    },
    onMessage(_, { transport }) {
      read.push(String(transport))
      return []
    },
  }
  const params = { latencyMinTicks: 5, latencyMaxTicks: 5 }
  const scenario = scenarioOf({
    protocol: 'rumour',
    nodes: 2,
    params,
    actions: kind ? [{ at: 3, kind, node: 0 }] : [],
  })
  const mesh = connectShards(2)
  const registry = { ...LOCAL_REGISTRY, protocols: [sender] }
  await Promise.all(
    mesh.map((ports) => createLargeClusterShard(scenario, registry, neighboursFromPorts(ports)).run(100)),
  )
  for (const port of mesh.flat()) port?.close()
  return read.sort()
}

test.each([{ kind: 'kill' }, { quitTick: 3 }, { quitTick: 6 }])(
  'a stream from another shard is dropped when its sender ends: %j',
  async (end) => {
    expect(await readAfter(end)).toEqual(['datagram'])
  },
)

test.each([{}, { kind: 'freeze' }, { quitTick: 90 }])(
  'a stream from another shard arrives while its sender is up: %j',
  async (end) => {
    expect(await readAfter(end)).toEqual(['datagram', 'stream'])
  },
)

test('a later shard’s rows report which members changed, also when serialised', () => {
  const rows = createRows(40, [0], { first: 20, end: 40 })
  const changed = Array.from({ length: 20 }, (_, i) => 2 * i)
  rows.fill(21, 0, 1)
  for (const member of changed) rows.write(21, 0, member, 2)
  expect(rows.othersIn(21)).toEqual(changed)
})
