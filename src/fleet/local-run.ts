/** Wraps the single-threaded engine in the same asynchronous interface as the worker engine. */
import type { Scenario } from '../core/scenario.ts'
import { CHECKPOINT_ROUNDS, createCheckpoints } from './checkpoint.ts'
import type { Chunk } from './conductor/ledger.ts'
import type { Fleet } from './fleet.ts'
import { createInspector } from './inspector.ts'
import { createLocalFleet } from './local.ts'
import { recallRounds } from './recall.ts'
import type { FleetRegistry } from './registry.ts'

export function createLocalRun(scenario: Scenario, registry: FleetRegistry): Fleet {
  const ticksPerRound = scenario.params.ticksPerRound
  const checkpoints = createCheckpoints(scenario.nodes)
  const inspect = createInspector(registry, checkpoints)
  let current = scenario
  let fleet = createLocalFleet({ scenario, registry })
  let settled = 0
  return {
    async advance(round) {
      const chunks: Chunk[] = []
      while (settled < round) {
        if (settled % CHECKPOINT_ROUNDS === 0) checkpoints.add(fleet.checkpoint())
        settled++
        chunks.push(...fleet.run(settled * ticksPerRound))
      }
      return chunks
    },
    async fork(next, tick) {
      current = next
      const from = tick >= settled * ticksPerRound ? fleet.checkpoint() : checkpoints.nearest(tick)
      if (from === undefined) fleet = createLocalFleet({ scenario: next, registry })
      else fleet = createLocalFleet({ scenario: next, registry, from })
      settled = (from?.conductor.now ?? 0) / ticksPerRound
      checkpoints.cut(settled * ticksPerRound - 1)
      return settled
    },
    recall: async (from, to) =>
      recallRounds(current, registry, checkpoints.nearest(from * ticksPerRound), from, to),
    inspect: async (round) => inspect(current, round),
    dispose() {
      // There is nothing to release.
    },
  }
}
