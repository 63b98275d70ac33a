import type { NodeState } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Checkpoint } from './checkpoint.ts'
import type { Chunk } from './conductor/ledger.ts'
import { createLocalFleet } from './local.ts'
import type { FleetRegistry } from './registry.ts'

/**
 * Computes the engine's state at a round boundary from the nearest checkpoint. One thread is many times
 * faster than running the workers through it again.
 */
export function recallCheckpoint(
  scenario: Scenario,
  registry: FleetRegistry,
  checkpoint: Checkpoint | undefined,
  round: number,
): Checkpoint {
  const fleet = createLocalFleet({ scenario, registry, from: checkpoint })
  fleet.run(round * scenario.params.ticksPerRound)
  return fleet.checkpoint()
}

/** Recomputes the rounds in [from, to) from the nearest checkpoint without disturbing the running nodes. */
export function recallRounds(
  scenario: Scenario,
  registry: FleetRegistry,
  checkpoint: Checkpoint | undefined,
  from: number,
  to: number,
): Chunk[] {
  const fleet = createLocalFleet({ scenario, registry, from: checkpoint })
  const chunks = fleet.run(to * scenario.params.ticksPerRound)
  return chunks.filter((chunk) => chunk.round >= from)
}

/**
 * Recomputes, by node, the final state of processes that crashed before `until` and could not report it. A
 * restart must see the same state on every engine.
 */
export function recallMemories(
  scenario: Scenario,
  registry: FleetRegistry,
  checkpoint: Checkpoint | undefined,
  until: number,
): readonly (NodeState | null)[] {
  const fleet = createLocalFleet({ scenario, registry, from: checkpoint })
  fleet.run(until)
  return fleet.memories
}
