/** Wraps the single-threaded engine in the same asynchronous interface as the worker engine. */

import type { Scenario } from '../../core/scenario.ts'
import { catchStorm, type MessageStorm } from '../../core/user-code/message-storm.ts'
import type { Engine } from '../engine.ts'
import type { EngineRegistry } from '../registry.ts'
import { CHECKPOINT_ROUNDS, createCheckpoints } from './checkpoint.ts'
import { createLocalEngine } from './local-engine.ts'
import { createInspector, replayRounds } from './replay.ts'
import type { Chunk } from './trace-writer.ts'

export function createLocalRun(scenario: Scenario, registry: EngineRegistry): Engine {
  const ticksPerRound = scenario.params.ticksPerRound
  const checkpoints = createCheckpoints(scenario.nodes)
  const inspect = createInspector(registry, checkpoints)
  let current = scenario
  let engine = createLocalEngine({ scenario, registry })
  let settled = 0
  let storm: MessageStorm | null = null
  return {
    async advance(round) {
      const chunks: Chunk[] = []
      while (settled < round && !storm) {
        if (settled % CHECKPOINT_ROUNDS === 0) checkpoints.add(engine.checkpoint())
        storm = catchStorm(() => chunks.push(...engine.run((settled + 1) * ticksPerRound)))
        if (!storm) settled++
      }
      return chunks
    },
    storm: async () => storm,
    async fork(next, tick) {
      current = next
      const from = tick >= settled * ticksPerRound && !storm ? engine.checkpoint() : checkpoints.nearest(tick)
      storm = null
      if (from === undefined) engine = createLocalEngine({ scenario: next, registry })
      else engine = createLocalEngine({ scenario: next, registry, from })
      settled = (from?.coordinator.now ?? 0) / ticksPerRound
      checkpoints.cut(settled * ticksPerRound - 1)
      return settled
    },
    replay: async (from, to) =>
      replayRounds(current, registry, checkpoints.nearest(from * ticksPerRound), from, to),
    inspect: async (round) => inspect(current, round),
    dispose() {
      // There is nothing to release.
    },
  }
}
