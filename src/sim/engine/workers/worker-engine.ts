/**
 * The page's client for the traced engine in workers. It only forwards calls; the coordinator's worker does
 * the work.
 */
import { NO_DETAILS } from '../../core/round-details.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Crash, Engine, EngineListener } from '../engine.ts'
import coordinatorScript from './coordinator/coordinator.worker.ts?worker&url'
import { connectWorker } from './rpc.ts'
import { shardScriptOf } from './shard/shard-scripts.ts'
import { absoluteScript, startWorker } from './start-worker.ts'
import type { CoordinatorCalls } from './thread-messages.ts'

/** A coordinator that sends no heartbeat for this long has failed to start or is lost. */
const HEARTBEAT_TIMEOUT_MS = 30_000

/**
 * Starts a coordinator for a validated scenario. The node workers start with the first round. `shards`
 * overrides their default number and does not affect the result.
 */
export function createWorkerEngine(scenario: Scenario, listener: EngineListener, shards?: number): Engine {
  const { call, dispose } = connectWorker<CoordinatorCalls, Crash>(
    startWorker(coordinatorScript, 'coordinator'),
    {
      timeoutMs: HEARTBEAT_TIMEOUT_MS,
      onEvent: (crash) => listener.crashed(crash),
      onLost(message) {
        removeEventListener('pagehide', end)
        listener.failed(message)
      },
    },
  )
  const end = (): void => {
    removeEventListener('pagehide', end)
    dispose()
  }
  // The back/forward cache can keep a page's workers alive, and browsers limit their number.
  addEventListener('pagehide', end)
  void call('begin', scenario, absoluteScript(shardScriptOf(scenario)), shards)
  return {
    advance: async (round, inBackground = false) => (await call('advance', round, inBackground)) ?? [],
    replay: async (from, to) => (await call('replay', from, to)) ?? [],
    inspect: async (round) => (await call('inspect', round)) ?? NO_DETAILS,
    fork: async (next, tick) => (await call('fork', next, tick)) ?? 0,
    dispose: end,
  }
}
