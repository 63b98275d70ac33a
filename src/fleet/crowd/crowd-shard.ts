/**
 * One of the shards of a crowd. Nobody conducts them: after each tick at which something happened, each hands every other
 * what was sent to its nodes, and says when it has something to do next. So all come to the same next tick by themselves.
 */
import type { Message } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { rangeOf, shardOf } from '../../core/shards.ts'
import { createLeanFleet, type LeanFleet, type LeanOptions, type LeanShard } from '../lean/lean.ts'
import type { FleetRegistry } from '../registry.ts'
import { type Block, packBlock, unpackBlock } from '../shard/block.ts'
import { compactOf } from './crowd-fleet.ts'
import type { Cargo } from './shipping.ts'

/** What one shard tells another between two ticks. */
export interface Handover {
  readonly block: Block
  readonly cargo: Cargo | undefined
  /** When the sender has something to do, or one of its messages is due. */
  readonly nextTick: number
  /** Which of its nodes end by themselves then. */
  readonly quitters: readonly number[]
}

/** A shard among the others. */
export interface Neighbours {
  readonly shard: number
  /** By shard: gives it a handover, and answers with that one's. Null in this shard's own place. */
  readonly swaps: readonly (((mine: Handover) => Promise<Handover>) | null)[]
}

export interface CrowdShard extends Pick<LeanFleet, 'hosts' | 'follow'> {
  /** Settles all ticks before `tick`; all shards must be asked for the same. */
  run(tick: number): Promise<void>
}

/** All that the scenario schedules must be `isLean`, and garble no timestamp. Nodes of other shards look as if they were down. */
export function createCrowdShard(
  scenario: Scenario,
  registry: FleetRegistry,
  { shard, swaps }: Neighbours,
  overhear?: LeanOptions['overhear'],
): CrowdShard {
  const shards = swaps.length
  const range = rangeOf(shard, scenario.nodes, shards)
  const outgoing = Array.from({ length: shards }, (): Message[] => [])
  const forward = (message: Message): void => {
    outgoing[shardOf(message.to, scenario.nodes, shards)]?.push(message)
  }
  let bodies = (): Iterable<unknown> => []
  const { protocol, shipping } = compactOf(scenario, () => bodies(), range) ?? {}
  const protocols = protocol ? [protocol] : registry.protocols
  const fleet: LeanShard = createLeanFleet({
    scenario,
    registry: { ...registry, protocols },
    part: { ...range, forward },
    overhear,
  })
  bodies = () => [...fleet.bodies(), ...outgoing.flat().map(({ body }) => body)]

  /** Swaps with all others, and answers with the next tick of all and with who ends elsewhere then. */
  const meet = async (): Promise<Pick<Handover, 'nextTick' | 'quitters'>> => {
    const sent = outgoing.map((messages) => messages.splice(0))
    const mine = sent.flat().reduce((tick, { dueTick }) => Math.min(tick, dueTick), fleet.nextTick())
    const cargoes = shipping?.load(sent)
    const told = { nextTick: mine, quitters: fleet.quitters(mine) }
    const theirs = await Promise.all(
      sent.flatMap(
        (messages, other) =>
          swaps[other]?.({ ...told, block: packBlock(0, messages, newRow), cargo: cargoes?.[other] }) ?? [],
      ),
    )
    for (const { block, cargo } of theirs)
      if (cargo) shipping?.unload(cargo, unpackBlock(block), fleet.receive)
      else unpackBlock(block).forEach(fleet.receive)
    const nextTick = Math.min(mine, ...theirs.map((other) => other.nextTick))
    return {
      nextTick,
      quitters: theirs.flatMap((other) => (other.nextTick === nextTick ? other.quitters : [])),
    }
  }

  return {
    hosts: fleet.hosts,
    follow: fleet.follow,
    async run(until) {
      for (let next = await meet(); next.nextTick < until; next = await meet()) {
        for (const node of next.quitters) fleet.hangUp(node)
        fleet.settle(next.nextTick)
      }
      fleet.run(until)
    },
  }
}

function newRow(length: number): Float64Array {
  return new Float64Array(length)
}
