/**
 * The worker side of a large cluster, or of one of its shards. It records no trace and responds to each
 * request with a round sample.
 */

import { scheduleOf } from '../../../core/actions/schedule.ts'
import { type ScheduledEvent, scheduledEventsOf } from '../../../core/actions/scheduled-events.ts'
import { type GossipMode, type SpreadTheory, spreadTheory } from '../../../core/math/spread-theory.ts'
import type { Message } from '../../../core/protocol.ts'
import type { BlockPosition, RoundSample } from '../../../core/records/round-sample.ts'
import { isRecord, type Scenario } from '../../../core/scenario.ts'
import { PUSH_PULL, PUSH_PULL_REPLY } from '../../../protocols/swim/messages.ts'
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import { sampleBeliefBlocks } from '../../fast/belief-blocks.ts'
import type { FastEngine, FastEngineOptions } from '../../fast/fast-engine.ts'
import { createLargeClusterEngine, maxNodesThatFit } from '../../fast/large-cluster.ts'
import {
  createLargeClusterShard,
  type LargeClusterShard,
  type Neighbours,
} from '../../fast/large-cluster-shard.ts'
import { type RoundSends, readRoundSample, unstartedNodes } from '../../fast/round-sample.ts'
import type { Thread } from '../thread-messages.ts'
import { neighboursFromPorts, type ShardPorts } from './channels.ts'

/** A request to run until `rounds` rounds are complete. A large cluster never runs backwards. */
export interface SampleRequest {
  /** Must agree with the previous request's scenario up to the current round. */
  readonly scenario: Scenario
  readonly rounds: number
  /** The focus member. */
  readonly member: number
  /** The selected node, or null. */
  readonly close: number | null
  /** The selected block of the belief matrix, or null to skip the matrix. */
  readonly block: BlockPosition | null
}

/**
 * A request for the theoretical spread curve. It takes seconds for thousands of nodes, so it gets its own
 * thread.
 */
export interface TheoryRequest {
  readonly nodes: number
  readonly gossipMode: GossipMode
}

/** The requested nodes do not fit in memory; `fits` is a count that does. */
export interface OutOfMemory {
  readonly fits: number
}

/** A thread that first receives ports runs as a shard. */
export type ToCluster = SampleRequest | TheoryRequest | { readonly ports: ShardPorts }

/** After `thrown`, the thread is unusable. */
export type ClusterResponse = RoundSample | SpreadTheory | OutOfMemory | { readonly thrown: string }

/** Starts handling requests from the page. */
export function runLargeCluster(thread: Thread<ToCluster, ClusterResponse>): void {
  let engine: FastEngine | LargeClusterShard | null = null
  let neighbours: Neighbours | null = null
  let followed = ''
  let reached = 0
  let kills: readonly ScheduledEvent[] = []
  let atKill: RoundSample | null = null
  let sends: RoundSends = { calls: [], lost: [] }
  const begin = (scenario: Scenario): FastEngine | LargeClusterShard => {
    const limit = createListLimit(
      scenario.params.ticksPerRound,
      MAX_SYNC_ENTRIES / (neighbours?.swaps.length ?? 1),
    )
    const onTransmit: FastEngineOptions['onTransmit'] = (message, isLost) => {
      limit(message)
      sends.calls.push(message.from, message.to)
      sends.lost.push(isLost ? 1 : 0)
    }
    return neighbours
      ? createLargeClusterShard(scenario, WORKER_REGISTRY, neighbours, onTransmit)
      : createLargeClusterEngine(scenario, WORKER_REGISTRY, onTransmit)
  }
  const run = async ({ scenario, rounds, member, close, block }: SampleRequest): Promise<RoundSample> => {
    engine ??= begin(scenario)
    const actions = JSON.stringify(scenario.actions)
    if (followed !== '' && actions !== followed) engine.follow(scenario)
    if (actions !== followed)
      kills = scheduledEventsOf(scheduleOf(scenario, WORKER_REGISTRY.faults)).filter(
        ({ change }) => change?.does === 'kill',
      )
    followed = actions
    const { ticksPerRound } = scenario.params
    if (rounds > reached) {
      const [start, end] = [(rounds - 1) * ticksPerRound, rounds * ticksPerRound]
      // Only the last round's messages are reported.
      await engine.run(start)
      sends = { calls: [], lost: [] }
      // The round's verdicts are false positives before the kill and detections after it, so read the beliefs there too.
      const kill = kills.find(({ at, change }) => change?.node === member && start <= at && at < end)
      atKill = null
      if (kill && kill.at > start) {
        await engine.run(kill.at)
        atKill = readRoundSample(engine, member, rounds)
      }
      await engine.run(end)
      reached = rounds
    }
    // The traced engine, which stands in for some faults, has no nodes until its first tick.
    const isUnstarted = reached === 0 && engine.hosts.every((host) => !host)
    const nodes = isUnstarted
      ? unstartedNodes(scenario.nodes, scheduleOf(scenario, WORKER_REGISTRY.faults).absent)
      : engine
    const sample = {
      ...readRoundSample(nodes, member, rounds, close, sends),
      ...(atKill?.member === member && { beliefsAtKill: atKill.beliefs }),
    }
    return block ? { ...sample, blocks: sampleBeliefBlocks(nodes, block) } : sample
  }
  const respond = async (request: SampleRequest): Promise<void> => {
    try {
      const sample = await run(request)
      thread.postMessage(sample, buffersOf(sample))
    } catch (error) {
      const isOutOfMemory = error instanceof RangeError && engine === null
      thread.postMessage(
        isOutOfMemory ? { fits: maxNodesThatFit(request.scenario.nodes) } : { thrown: String(error) },
        [],
      )
    }
  }
  thread.onmessage = ({ data }) => {
    if ('ports' in data) neighbours = neighboursFromPorts(data.ports)
    else if ('gossipMode' in data)
      thread.postMessage(spreadTheory(data.nodes, data.gossipMode.exchange, data.gossipMode.fanout), [])
    else void respond(data)
  }
}

function buffersOf({ up, beliefs, has, calls, lost, list, listStamps, blocks }: RoundSample): ArrayBuffer[] {
  return [up, beliefs, has, calls, lost, list, listStamps, blocks?.counts, blocks?.pairs].flatMap(
    (row) => row?.buffer ?? [],
  )
}

/** Per round. 10,000 nodes with distinct lists, syncing as often as memberlist does, send seven million. */
export const MAX_SYNC_ENTRIES = 12_000_000

/**
 * Returns a send listener that throws a RangeError when one round's SWIM push/pull messages exceed
 * `maxEntries` entries, as when thousands join at once. Each entry is an object, and a browser kills the
 * whole tab when a worker's heap fills up, so the run has to stop first.
 */
export function createListLimit(
  ticksPerRound: number,
  maxEntries: number,
): (message: Pick<Message, 'kind' | 'body' | 'sentTick'>) => void {
  let round = 0
  let entries = 0
  return ({ kind, body, sentTick }) => {
    if ((kind !== PUSH_PULL && kind !== PUSH_PULL_REPLY) || !isRecord(body) || !Array.isArray(body.updates))
      return
    const now = Math.floor(sentTick / ticksPerRound)
    entries = (now > round ? 0 : entries) + body.updates.length
    round = now
    if (entries > maxEntries) throw new RangeError('the lists of this round would fill the heap')
  }
}
