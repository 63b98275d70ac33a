/** What thousands of nodes run instead of a protocol whose lists would not fit. */
import { clockAt } from '../../core/clock.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import { createLists, pagesFor } from '../../protocols/compact/lists.ts'
import { createNumbering, type Usual, usualTimes } from '../../protocols/compact/numbering.ts'
import { createCompactTimestamps } from '../../protocols/compact/timestamps.ts'
import { phaseOf } from '../node/world.ts'
import { createListMemory } from './assembly.ts'
import { createListWork } from './list-work.ts'
import { createShipping, type Shipping } from './shipping.ts'

/** The protocol of a crowd, with its nodes' lists in it, and how these get to other shards. */
export interface CompactTimestamps {
  readonly protocol: ReturnType<typeof createCompactTimestamps>
  /** Left out where all nodes run together. */
  readonly shipping?: Shipping
}

/**
 * For all nodes, or for those of a shard. `underWay` tells what messages carry that are not read yet.
 * @throws RangeError when there is no memory for the lists.
 */
export function compactTimestamps(
  scenario: Scenario,
  underWay: () => Iterable<unknown>,
  range?: NodeRange,
): CompactTimestamps {
  const { nodes } = scenario
  const memory = createListMemory(pagesFor(nodes, range))
  const held = new Set<number>()
  const used = function* (): Generator<number> {
    yield* held
    for (const body of underWay()) if (typeof body === 'number') yield body
  }
  const lists = createLists(nodes, memory, createListWork(memory), used, range)
  const numbering = createNumbering(nodes, usualOf(scenario), lists.shift)
  const shipping = range && createShipping({ nodes, range, lists, numbering, held })
  return { protocol: createCompactTimestamps(lists, shipping?.numbering ?? numbering, held), shipping }
}

/** For how many nodes there is memory, when there is none for these. */
export function mostThatFit(nodes: number): number {
  for (let fewer = Math.floor(nodes * 0.9); fewer > 0; fewer = Math.floor(fewer * 0.9))
    try {
      createListMemory(pagesFor(fewer))
      return fewer
    } catch {
      // Fewer, then.
    }
  return 0
}

/** A node stamps itself when it starts, and then in each of its rounds. */
function usualOf(scenario: Scenario): (node: number) => Usual {
  const pace = scenario.params
  const byPhase = new Map<number, Usual>()
  return (node) => {
    const phase = phaseOf(scenario, node)
    const first = phase === 0 ? pace.ticksPerRound : phase
    const usual =
      byPhase.get(phase) ??
      usualTimes((place) => (place === 0 ? 0 : clockAt(first + (place - 1) * pace.ticksPerRound, pace)))
    byPhase.set(phase, usual)
    return usual
  }
}
