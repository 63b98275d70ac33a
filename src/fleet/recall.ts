import type { NodeState } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Checkpoint } from './checkpoint.ts'
import type { Chunk } from './conductor/ledger.ts'
import { createLocalEngine } from './local.ts'
import type { EngineRegistry } from './registry.ts'

/**
 * Computes the engine's state at a round boundary from the nearest checkpoint. One thread is many times
 * faster than running the workers through it again.
 */
export function replayToCheckpoint(
  scenario: Scenario,
  registry: EngineRegistry,
  checkpoint: Checkpoint | undefined,
  round: number,
): Checkpoint {
  const engine = createLocalEngine({ scenario, registry, from: checkpoint })
  engine.run(round * scenario.params.ticksPerRound)
  return engine.checkpoint()
}

/** Recomputes the rounds in [from, to) from the nearest checkpoint without disturbing the running nodes. */
export function replayRounds(
  scenario: Scenario,
  registry: EngineRegistry,
  checkpoint: Checkpoint | undefined,
  from: number,
  to: number,
): Chunk[] {
  const engine = createLocalEngine({ scenario, registry, from: checkpoint })
  const chunks = engine.run(to * scenario.params.ticksPerRound)
  return chunks.filter((chunk) => chunk.round >= from)
}

/**
 * Recomputes, by node, the final state of processes that crashed before `until` and could not report it. A
 * restart must see the same state on every engine.
 */
export function replayFinalStates(
  scenario: Scenario,
  registry: EngineRegistry,
  checkpoint: Checkpoint | undefined,
  until: number,
): readonly (NodeState | null)[] {
  const engine = createLocalEngine({ scenario, registry, from: checkpoint })
  engine.run(until)
  return engine.memories
}
