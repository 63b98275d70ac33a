/**
 * The page's client for the traced engine in workers. It only forwards calls; the coordinator's worker does
 * the work.
 */
import { NO_DETAILS } from '../../core/records/round-details.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Crash, Engine, EngineListener } from '../engine.ts'
import coordinatorScript from './coordinator/coordinator.worker.ts?worker&url'
import { connectWorker, type WorkerClient } from './rpc.ts'
import { shardScriptOf } from './shard/shard-scripts.ts'
import { absoluteScript, startWorker } from './start-worker.ts'
import type { CoordinatorCalls } from './thread-messages.ts'
import { SCRIPT_TIMEOUT_MS } from './watchdog.ts'

/** A coordinator that sends no heartbeat for this long has failed to start or is lost. */
const HEARTBEAT_TIMEOUT_MS = 30_000

/** A coordinator's worker. It runs one mesh and any number of previews, and ends with the last of them. */
interface Host {
  readonly call: WorkerClient<CoordinatorCalls>['call']
  /** Registers an engine. Returns a function that unregisters it. */
  join(listener: EngineListener): () => void
}

/** The workers that are running, oldest first. */
const hosts = new Set<Host>()
let nextPreviewId = 0

function startHost(scenario: Scenario, onCrash: (crash: Crash) => void): Host {
  const engines = new Set<EngineListener>()
  const { call, dispose } = connectWorker<CoordinatorCalls, Crash>(
    () => startWorker(coordinatorScript, 'coordinator'),
    {
      // It sends none while it records or replays a round.
      timeoutMs: scenario.code ? SCRIPT_TIMEOUT_MS : HEARTBEAT_TIMEOUT_MS,
      downloadKind: 'cluster',
      // The nodes' workers start with the first round.
      provesLoaded: (method) => method === 'advance',
      onEvent: onCrash,
      onLost(message) {
        end()
        for (const listener of [...engines]) listener.failed(message)
      },
    },
  )
  const end = (): void => {
    if (!hosts.delete(host)) return
    removeEventListener('pagehide', end)
    dispose()
  }
  const host: Host = {
    call,
    join(listener) {
      engines.add(listener)
      return () => {
        engines.delete(listener)
        if (engines.size === 0) end()
      }
    },
  }
  hosts.add(host)
  // The back/forward cache can keep a page's workers alive, and browsers limit their number.
  addEventListener('pagehide', end)
  return host
}

/**
 * Starts a coordinator for a validated scenario. The node workers start with the first round. `shards`
 * overrides their default number and does not affect the result.
 */
export function createWorkerEngine(scenario: Scenario, listener: EngineListener, shards?: number): Engine {
  const host = startHost(scenario, (crash) => listener.crashed(crash))
  const { call } = host
  const leave = host.join(listener)
  void call('begin', scenario, absoluteScript(shardScriptOf(scenario)), shards)
  return {
    advance: async (...args) => (await call('advance', ...args)) ?? [],
    storm: () => call('storm'),
    replay: async (from, to) => (await call('replay', from, to)) ?? [],
    inspect: async (round) => (await call('inspect', round)) ?? NO_DETAILS,
    fork: async (next, tick) => (await call('fork', next, tick)) ?? 0,
    dispose() {
      leave()
      // A preview keeps the coordinator alive, but needs none of the nodes' workers.
      if (hosts.has(host)) void call('end')
    },
  }
}

/**
 * Runs all nodes of a validated scenario without a script in one coordinator, if possible one that is running already.
 * It gives the same trace as a mesh.
 */
export function createPreviewEngine(scenario: Scenario, listener: EngineListener): Engine {
  const [host = startHost(scenario, (crash) => listener.crashed(crash))] = hosts
  const { call } = host
  const leave = host.join(listener)
  const id = nextPreviewId++
  void call('beginPreview', id, scenario)
  return {
    advance: async (round) => (await call('advancePreview', id, round)) ?? [],
    replay: async (from, to) => (await call('replayPreview', id, from, to)) ?? [],
    inspect: async (round) => (await call('inspectPreview', id, round)) ?? NO_DETAILS,
    fork: async (next, tick) => (await call('forkPreview', id, next, tick)) ?? 0,
    dispose() {
      leave()
      if (hosts.has(host)) void call('endPreview', id)
    },
  }
}
