/**
 * The page's client for the traced engine in workers. It only forwards calls; the coordinator's worker does
 * the work.
 */
import { NO_DETAILS } from '../../core/round-details.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Engine, EngineListener } from '../engine.ts'
import type { Chunk } from '../traced/trace-writer.ts'
import coordinatorScript from './coordinator/coordinator.worker.ts?worker&url'
import { shardScriptOf } from './shard/shard-scripts.ts'
import { absoluteScript, startWorker } from './start-worker.ts'
import type { CoordinatorResponse, FromCoordinator, ToCoordinator } from './thread-messages.ts'
import { createWatchdog } from './watchdog.ts'

/** A coordinator that sends no heartbeat for this long has failed to start or is lost. */
const HEARTBEAT_TIMEOUT_MS = 30_000

/**
 * Starts a coordinator for a validated scenario. The node workers start with the first round. `shards`
 * overrides their default number and does not affect the result.
 */
export function createWorkerEngine(scenario: Scenario, listener: EngineListener, shards?: number): Engine {
  const worker = startWorker(coordinatorScript, 'conductor')
  /** Pending calls by id. They receive null if the engine is lost. */
  const calls = new Map<number, (response: CoordinatorResponse | null) => void>()
  let nextCall = 0
  let lost = false

  const post = (message: ToCoordinator): void => worker.postMessage(message)
  /** Sends a request. Resolves to `fallback` if the engine is lost. */
  const request = <T extends CoordinatorResponse>(
    make: (call: number) => ToCoordinator,
    fallback: T,
  ): Promise<T> =>
    new Promise((resolve) => {
      if (lost) {
        resolve(fallback)
        return
      }
      const call = nextCall++
      calls.set(call, (response) => resolve((response as T | null) ?? fallback))
      post(make(call))
    })
  const end = (): void => {
    watchdog.stop()
    removeEventListener('pagehide', end)
    worker.terminate()
  }
  const fail = (message: string): void => {
    end()
    lost = true
    listener.failed(message)
    for (const response of calls.values()) response(null)
    calls.clear()
  }

  const watchdog = createWatchdog(HEARTBEAT_TIMEOUT_MS, () => fail('no answer'))
  watchdog.feed()
  // The back/forward cache can keep a page's workers alive, and browsers limit their number.
  addEventListener('pagehide', end)
  worker.onmessage = ({ data }: MessageEvent<FromCoordinator>) => {
    watchdog.feed()
    if (data.type === 'crashed') listener.crashed(data.crash)
    else if (data.type === 'failed') fail(data.message)
    else if (data.type === 'answer') {
      calls.get(data.call)?.(data.answer)
      calls.delete(data.call)
    }
  }
  worker.onerror = (event) => fail(event.message)
  post({ type: 'begin', scenario, shards, script: absoluteScript(shardScriptOf(scenario)) })

  return {
    advance: (round, inBackground = false) =>
      request((call) => ({ type: 'advance', call, round, inBackground }), NO_CHUNKS),
    replay: (from, to) => request((call) => ({ type: 'replay', call, from, to }), NO_CHUNKS),
    inspect: (round) => request((call) => ({ type: 'inspect', call, round }), NO_DETAILS),
    fork: (next, tick) => request<number>((call) => ({ type: 'fork', call, scenario: next, tick }), 0),
    dispose: end,
  }
}

const NO_CHUNKS: readonly Chunk[] = []
