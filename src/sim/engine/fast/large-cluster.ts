/** Sets up an engine for thousands of nodes, using protocol variants with compact member lists. */

import { isCall } from '../../core/actions/chosen-calls.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import { clockAt } from '../../core/time/clock.ts'
import { roundPhaseOf } from '../../core/time/round-phase.ts'
import { createLists, pagesFor } from '../../protocols/compact/lists.ts'
import { createCompactSwim } from '../../protocols/compact/swim.ts'
import { createRanks, type RegularTimes, regularTimes } from '../../protocols/compact/timestamp-ranks.ts'
import { createCompactTimestamps } from '../../protocols/compact/timestamps.ts'
import { swim } from '../../protocols/swim.ts'
import { timestamps } from '../../protocols/timestamps.ts'
import type { EngineRegistry } from '../registry.ts'
import { createLocalEngine } from '../traced/local-engine.ts'
import {
  createFastEngine,
  type FastEngine,
  type FastEngineOptions,
  supportsFastEngine,
} from './fast-engine.ts'
import { createListTransfer, type ListTransfer } from './list-transfer.ts'
import { createListMemory, createListOps } from './wasm-lists.ts'

/** Whether the protocol has a compact variant for thousands of nodes. */
export function hasCompactVariant(protocol: string): boolean {
  return protocol === timestamps.name || protocol === swim.name
}

/** Creates a single-threaded engine without a trace, with compact lists where the protocol has them. */
export function createLargeClusterEngine(
  scenario: Scenario,
  registry: EngineRegistry,
  onSend?: FastEngineOptions['onTransmit'],
): FastEngine {
  let engine: FastEngine | null = null
  const compact = compactVariantOf(scenario, () => engine?.bodies() ?? [])
  const protocols = compact ? [compact.protocol] : registry.protocols
  const options = { scenario, registry: { ...registry, protocols }, onTransmit: onSend }
  engine = supportsFastEngine(scenario, registry)
    ? createFastEngine(options)
    : createLocalEngine({ ...options, records: false })
  return engine
}

/**
 * Returns the compact variant of the scenario's protocol; null if there is none or a script would have to
 * read its lists.
 */
export function compactVariantOf(scenario: Scenario, inFlight: () => Iterable<unknown>, range?: NodeRange) {
  if (scenario.code !== undefined) return null
  // Relay and chosen calls exist only in small clusters, so the compact variants do not implement them.
  if (scenario.params.spread === 'relay' || scenario.actions.some(isCall)) return null
  if (scenario.protocol === timestamps.name) return compactTimestamps(scenario, inFlight, range)
  return scenario.protocol === swim.name
    ? { protocol: createCompactSwim(scenario.nodes, range), transfer: undefined }
    : null
}

/** The compact timestamps protocol, and the means to transfer its lists to other shards. */
export interface CompactTimestamps {
  readonly protocol: ReturnType<typeof createCompactTimestamps>
  /** Absent when all nodes run in one shard. */
  readonly transfer?: ListTransfer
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
  const lists = createLists(nodes, memory, createListOps(memory), used, range)
  const ranks = createRanks(nodes, expectedStampsOf(scenario), lists.shift)
  const transfer = range && createListTransfer({ nodes, range, lists, ranks, held })
  return { protocol: createCompactTimestamps(lists, transfer?.ranks ?? ranks, held), transfer }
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
  const timeBase = scenario.params
  const byPhase = new Map<number, RegularTimes>()
  return (node) => {
    const phase = roundPhaseOf(scenario, node)
    const first = phase === 0 ? timeBase.ticksPerRound : phase
    const times =
      byPhase.get(phase) ??
      regularTimes((index) =>
        index === 0 ? 0 : clockAt(first + (index - 1) * timeBase.ticksPerRound, timeBase),
      )
    byPhase.set(phase, times)
    return times
  }
}
