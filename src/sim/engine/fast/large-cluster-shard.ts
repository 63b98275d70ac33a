/**
 * One shard of a large cluster. There is no coordinator: after each active tick, every pair of shards
 * exchanges its messages and next event ticks, so all of them arrive at the same next tick.
 */
import type { Message } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { shardOf, shardRange } from '../../core/shards.ts'
import type { EngineRegistry } from '../registry.ts'
import { type MessageBlock, packBlock, unpackBlock } from '../workers/shard/packing.ts'
import { createFastEngine, type FastEngine, type FastEngineOptions, type FastShard } from './fast-engine.ts'
import { compactVariantOf } from './large-cluster.ts'
import type { ListPayload } from './list-transfer.ts'

/** What one shard sends another between two ticks. */
export interface Handover {
  readonly block: MessageBlock
  readonly payload: ListPayload | undefined
  /** The sender's next event, or the due tick of one of its messages if that is earlier. */
  readonly nextTick: number
  /** The sender's nodes that quit at that tick. */
  readonly exitedNodes: readonly number[]
}

/** A shard's index and its links to the other shards. */
export interface Neighbours {
  readonly shard: number
  /** By shard: sends it a handover and resolves to its own. Null at this shard's index. */
  readonly swaps: readonly (((mine: Handover) => Promise<Handover>) | null)[]
}

export interface LargeClusterShard extends Pick<FastEngine, 'hosts' | 'follow'> {
  /** Settles all ticks before `tick`. Every shard must be called with the same tick. */
  run(tick: number): Promise<void>
}

/**
 * The scenario must pass `supportsFastEngine` and must not corrupt timestamps. Nodes of other shards appear
 * to be down.
 */
export function createLargeClusterShard(
  scenario: Scenario,
  registry: EngineRegistry,
  { shard, swaps }: Neighbours,
  onSend?: FastEngineOptions['onTransmit'],
): LargeClusterShard {
  const shards = swaps.length
  const range = shardRange(shard, scenario.nodes, shards)
  const outgoing = Array.from({ length: shards }, (): Message[] => [])
  const forward = (message: Message): void => {
    outgoing[shardOf(message.to, scenario.nodes, shards)]?.push(message)
  }
  let bodies = (): Iterable<unknown> => []
  const { protocol, transfer } = compactVariantOf(scenario, () => bodies(), range) ?? {}
  const protocols = protocol ? [protocol] : registry.protocols
  const engine: FastShard = createFastEngine({
    scenario,
    registry: { ...registry, protocols },
    part: { ...range, forward },
    onTransmit: onSend,
  })
  bodies = () => [...engine.bodies(), ...outgoing.flat().map(({ body }) => body)]

  /**
   * Exchanges handovers with all shards. Returns the common next tick and the remote nodes that quit then.
   */
  const exchange = async (): Promise<Pick<Handover, 'nextTick' | 'exitedNodes'>> => {
    const sent = outgoing.map((messages) => messages.splice(0))
    const mine = sent.flat().reduce((tick, { dueTick }) => Math.min(tick, dueTick), engine.nextTick())
    const payloads = transfer?.pack(sent)
    const status = { nextTick: mine, exitedNodes: engine.exitedNodes(mine) }
    const theirs = await Promise.all(
      sent.flatMap(
        (messages, other) =>
          swaps[other]?.({ ...status, block: packBlock(0, messages, newRow), payload: payloads?.[other] }) ??
          [],
      ),
    )
    for (const { block, payload } of theirs)
      if (payload) transfer?.unpack(payload, unpackBlock(block), engine.receive)
      else unpackBlock(block).forEach(engine.receive)
    const nextTick = Math.min(mine, ...theirs.map((other) => other.nextTick))
    return {
      nextTick,
      exitedNodes: theirs.flatMap((other) => (other.nextTick === nextTick ? other.exitedNodes : [])),
    }
  }

  return {
    hosts: engine.hosts,
    follow: engine.follow,
    async run(until) {
      for (let next = await exchange(); next.nextTick < until; next = await exchange()) {
        for (const node of next.exitedNodes) engine.hangUp(node)
        engine.settle(next.nextTick)
      }
      engine.run(until)
    },
  }
}

function newRow(length: number): Float64Array {
  return new Float64Array(length)
}
