/**
 * The worker side of a large cluster, or of one of its shards. It records no trace and responds to each
 * request with a round sample.
 */
import type { Scenario } from '../../core/scenario.ts'
import { type Manner, type SpreadTheory, spreadTheory } from '../../core/theory.ts'
import { WORKER_REGISTRY } from '../browser-registry.ts'
import type { LeanFleet, LeanOptions } from '../lean/lean.ts'
import type { Thread } from '../thread/wire.ts'
import { type BlockPlace, readBlocks } from './blocks.ts'
import { type Column, type Overheard, readColumn } from './column.ts'
import { mostThatFit } from './compact.ts'
import { createCrowdFleet } from './crowd-fleet.ts'
import { neighboursBehind, type Ports } from './crowd-mesh.ts'
import { type CrowdShard, createCrowdShard, type Neighbours } from './crowd-shard.ts'
import { createListLimit, MOST_ENTRIES } from './list-limit.ts'

/** A request to run until `rounds` rounds are complete. A large cluster never runs backwards. */
export interface CrowdOrder {
  /** Must agree with the previous request's scenario up to the current round. */
  readonly scenario: Scenario
  readonly rounds: number
  /** The focus member. */
  readonly member: number
  /** The selected node, or null. */
  readonly close: number | null
  /** The selected block of the belief matrix, or null to skip the matrix. */
  readonly block: BlockPlace | null
}

/**
 * A request for the theoretical spread curve. It takes seconds for thousands of nodes, so it gets its own
 * thread.
 */
export interface TheoryOrder {
  readonly nodes: number
  readonly manner: Manner
}

/** The requested nodes do not fit in memory; `fits` is a count that does. */
export interface MemoryRefusal {
  readonly fits: number
}

/** A thread that first receives ports runs as a shard. */
export type ToCrowd = CrowdOrder | TheoryOrder | { readonly ports: Ports }

/** After `thrown`, the thread is unusable. */
export type CrowdAnswer = Column | SpreadTheory | MemoryRefusal | { readonly thrown: string }

/** Starts handling requests from the page. */
export function runCrowd(thread: Thread<ToCrowd, CrowdAnswer>): void {
  let fleet: LeanFleet | CrowdShard | null = null
  let neighbours: Neighbours | null = null
  let actionCount = 0
  let reached = 0
  let sends: Overheard = { calls: [], lost: [] }
  const begin = (scenario: Scenario): LeanFleet | CrowdShard => {
    const limit = createListLimit(
      scenario.params.ticksPerRound,
      MOST_ENTRIES / (neighbours?.swaps.length ?? 1),
    )
    const overhear: LeanOptions['overhear'] = (message, isLost) => {
      limit(message)
      sends.calls.push(message.from, message.to)
      sends.lost.push(isLost ? 1 : 0)
    }
    return neighbours
      ? createCrowdShard(scenario, WORKER_REGISTRY, neighbours, overhear)
      : createCrowdFleet(scenario, WORKER_REGISTRY, overhear)
  }
  const run = async ({ scenario, rounds, member, close, block }: CrowdOrder): Promise<Column> => {
    fleet ??= begin(scenario)
    if (scenario.actions.length > actionCount) fleet.follow(scenario)
    actionCount = scenario.actions.length
    const { ticksPerRound } = scenario.params
    if (rounds > reached) {
      // Only the last round's messages are reported.
      await fleet.run((rounds - 1) * ticksPerRound)
      sends = { calls: [], lost: [] }
      await fleet.run(rounds * ticksPerRound)
      reached = rounds
    }
    const sample = readColumn(fleet, member, rounds, close, sends)
    return block ? { ...sample, blocks: readBlocks(fleet, block) } : sample
  }
  const respond = async (request: CrowdOrder): Promise<void> => {
    try {
      const sample = await run(request)
      thread.postMessage(sample, buffersOf(sample))
    } catch (error) {
      const isOutOfMemory = error instanceof RangeError && fleet === null
      thread.postMessage(
        isOutOfMemory ? { fits: mostThatFit(request.scenario.nodes) } : { thrown: String(error) },
        [],
      )
    }
  }
  thread.onmessage = ({ data }) => {
    if ('ports' in data) neighbours = neighboursBehind(data.ports)
    else if ('manner' in data)
      thread.postMessage(spreadTheory(data.nodes, data.manner.exchange, data.manner.fanout), [])
    else void respond(data)
  }
}

function buffersOf({ up, beliefs, has, calls, lost, list, blocks }: Column): ArrayBuffer[] {
  return [up, beliefs, has, calls, lost, list, blocks?.counts, blocks?.pairs].flatMap(
    (row) => row?.buffer ?? [],
  )
}
