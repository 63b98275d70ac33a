import { clockAt } from '../../core/clock.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import { createLists, pagesFor } from '../../protocols/compact/lists.ts'
import { createNumbering, type RegularTimes, regularTimes } from '../../protocols/compact/numbering.ts'
import { createCompactTimestamps } from '../../protocols/compact/timestamps.ts'
import { roundPhaseOf } from '../node/world.ts'
import { createListMemory } from './assembly.ts'
import { createListWork } from './list-work.ts'
import { createListTransfer, type ListTransfer } from './shipping.ts'

/** The compact timestamps protocol, and the means to transfer its lists to other shards. */
export interface CompactTimestamps {
  readonly protocol: ReturnType<typeof createCompactTimestamps>
  /** Absent when all nodes run in one shard. */
  readonly shipping?: ListTransfer
}

/**
 * Creates the protocol for all nodes, or for one shard's range. `inFlight` yields the bodies of unread
 * messages.
 * @throws RangeError if the lists do not fit in memory.
 */
export function compactTimestamps(
  scenario: Scenario,
  inFlight: () => Iterable<unknown>,
  range?: NodeRange,
): CompactTimestamps {
  const { nodes } = scenario
  const memory = createListMemory(pagesFor(nodes, range))
  const held = new Set<number>()
  const used = function* (): Generator<number> {
    yield* held
    for (const body of inFlight()) if (typeof body === 'number') yield body
  }
  const lists = createLists(nodes, memory, createListWork(memory), used, range)
  const numbering = createNumbering(nodes, expectedStampsOf(scenario), lists.shift)
  const shipping = range && createListTransfer({ nodes, range, lists, numbering, held })
  return { protocol: createCompactTimestamps(lists, shipping?.numbering ?? numbering, held), shipping }
}

/** Returns a smaller node count whose lists do fit in memory, or 0. */
export function maxNodesThatFit(nodes: number): number {
  for (let fewer = Math.floor(nodes * 0.9); fewer > 0; fewer = Math.floor(fewer * 0.9))
    try {
      createListMemory(pagesFor(fewer))
      return fewer
    } catch {
      // Try fewer nodes.
    }
  return 0
}

/** Predicts each node's timestamps: one when it starts, then one per round. */
function expectedStampsOf(scenario: Scenario): (node: number) => RegularTimes {
  const pace = scenario.params
  const byPhase = new Map<number, RegularTimes>()
  return (node) => {
    const phase = roundPhaseOf(scenario, node)
    const first = phase === 0 ? pace.ticksPerRound : phase
    const usual =
      byPhase.get(phase) ??
      regularTimes((index) => (index === 0 ? 0 : clockAt(first + (index - 1) * pace.ticksPerRound, pace)))
    byPhase.set(phase, usual)
    return usual
  }
}
