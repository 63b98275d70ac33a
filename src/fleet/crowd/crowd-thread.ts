/**
 * A thread beside the page that runs a crowd, or a shard of one. Nothing is recorded, and after each order it tells what
 * its nodes believe of one member.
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

/** To run to the end of so many rounds; a crowd never goes back. */
export interface CrowdOrder {
  /** It agrees with that of the last order up to where the crowd is. */
  readonly scenario: Scenario
  readonly rounds: number
  /** Of whom to tell. */
  readonly member: number
  /** Who is seen up close; null when nobody is. */
  readonly close: number | null
  /** Which block of all pairs is seen up close; null when nobody looks at these. */
  readonly block: BlockPlace | null
}

/** To reckon how news should spread; for thousands that takes seconds, and so a thread of its own. */
export interface TheoryOrder {
  readonly nodes: number
  readonly manner: Manner
}

/** There is no memory for so many nodes, but for these. */
export interface MemoryRefusal {
  readonly fits: number
}

/** A thread that is given ports first is a shard. */
export type ToCrowd = CrowdOrder | TheoryOrder | { readonly ports: Ports }

/** After what it has thrown, the thread is of no use any more. */
export type CrowdAnswer = Column | SpreadTheory | MemoryRefusal | { readonly thrown: string }

/** Begins to listen to the page. */
export function runCrowd(thread: Thread<ToCrowd, CrowdAnswer>): void {
  let fleet: LeanFleet | CrowdShard | null = null
  let neighbours: Neighbours | null = null
  let known = 0
  let reached = 0
  let heard: Overheard = { calls: [], lost: [] }
  const begin = (scenario: Scenario): LeanFleet | CrowdShard => {
    const limit = createListLimit(
      scenario.params.ticksPerRound,
      MOST_ENTRIES / (neighbours?.swaps.length ?? 1),
    )
    const overhear: LeanOptions['overhear'] = (message, isLost) => {
      limit(message)
      heard.calls.push(message.from, message.to)
      heard.lost.push(isLost ? 1 : 0)
    }
    return neighbours
      ? createCrowdShard(scenario, WORKER_REGISTRY, neighbours, overhear)
      : createCrowdFleet(scenario, WORKER_REGISTRY, overhear)
  }
  const run = async ({ scenario, rounds, member, close, block }: CrowdOrder): Promise<Column> => {
    fleet ??= begin(scenario)
    if (scenario.actions.length > known) fleet.follow(scenario)
    known = scenario.actions.length
    const { ticksPerRound } = scenario.params
    if (rounds > reached) {
      // Of the rounds on the way there, nobody asked.
      await fleet.run((rounds - 1) * ticksPerRound)
      heard = { calls: [], lost: [] }
      await fleet.run(rounds * ticksPerRound)
      reached = rounds
    }
    const column = readColumn(fleet, member, rounds, close, heard)
    return block ? { ...column, blocks: readBlocks(fleet, block) } : column
  }
  const answer = async (order: CrowdOrder): Promise<void> => {
    try {
      const column = await run(order)
      thread.postMessage(column, buffersOf(column))
    } catch (error) {
      const isRefused = error instanceof RangeError && fleet === null
      thread.postMessage(
        isRefused ? { fits: mostThatFit(order.scenario.nodes) } : { thrown: String(error) },
        [],
      )
    }
  }
  thread.onmessage = ({ data }) => {
    if ('ports' in data) neighbours = neighboursBehind(data.ports)
    else if ('manner' in data)
      thread.postMessage(spreadTheory(data.nodes, data.manner.exchange, data.manner.fanout), [])
    else void answer(data)
  }
}

function buffersOf({ up, beliefs, has, calls, lost, list, blocks }: Column): ArrayBuffer[] {
  return [up, beliefs, has, calls, lost, list, blocks?.counts, blocks?.pairs].flatMap(
    (row) => row?.buffer ?? [],
  )
}
