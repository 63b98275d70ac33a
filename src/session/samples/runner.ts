/** One copy of a large cluster in its workers. It has no checkpoints, so it can only run forward. */

import { scheduleOf } from '../../sim/core/actions/schedule.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import type { InputError } from '../../sim/core/result.ts'
import { recordKey } from '../../sim/core/same-scenario.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { shardName } from '../../sim/core/shards.ts'
import { isFastEngineFault, supportsFastEngine } from '../../sim/engine/fast/fast-engine.ts'
import { loadWithRetry, NOT_DOWNLOADED } from '../../sim/engine/workers/downloads.ts'
import type { SampleRequest } from '../../sim/engine/workers/large-cluster/cluster-thread.ts'
import type { ClusterWorkers } from '../../sim/engine/workers/large-cluster/cluster-workers.ts'
import { FAULTS } from '../../sim/faults/registry.ts'
import { atScaleOf } from './limits.ts'

export type StartWorkers = (shards: number) => ClusterWorkers

export interface Runner {
  /** The round that it has reached or is running to; −1 before the first request. */
  readonly round: number
  /** Resolves when the pending request has been handled; null if there is none. */
  readonly pending: Promise<void> | null
  /** Sends a request while none is pending. After `dispose`, it resolves without calling `onResponse`. */
  run(request: SampleRequest, onResponse: (response: RoundSample | InputError) => void): Promise<void>
  /** Whether it can go on with another scenario, instead of starting again. */
  canFollow(from: Scenario, to: Scenario): boolean
  dispose(): void
}

/** Starts at most `workers` workers for a scenario. */
export function startRunner(start: StartWorkers, scenario: Scenario, workers: number): Runner {
  const shards = shardsFor(scenario, workers)
  let cluster: ClusterWorkers | null = start(shards)
  let round = -1
  let pending: Promise<void> | null = null
  let abandon = (): void => undefined
  const life = new AbortController()
  const { signal } = life
  const send: ClusterWorkers['run'] = async (request) => {
    cluster ??= start(shards)
    const response = await cluster.run(request)
    if (!('shard' in response) || response.thrown !== undefined) return response
    // The workers have ended, and the next try starts new ones.
    cluster = null
    throw new Error(NOT_DOWNLOADED)
  }
  return {
    get round() {
      return round
    },
    get pending() {
      return pending
    },
    run(request, onResponse) {
      round = request.rounds
      pending = new Promise((resolve, reject) => {
        // A terminated worker never responds.
        abandon = resolve
        const handle = (response: Awaited<ReturnType<ClusterWorkers['run']>>): void => {
          pending = null
          if (!signal.aborted) onResponse('round' in response ? response : errorOf(response, scenario.nodes))
        }
        loadWithRetry(() => send(request), { kind: 'cluster', signal })
          .then(handle)
          .then(resolve, reject)
      })
      return pending
    },
    canFollow(from, to) {
      // Even the duration of a fault that has begun is already part of the nodes' state.
      const begun = ({ actions, params }: Scenario): string =>
        actions
          .flatMap((action) => (action.at < round * params.ticksPerRound ? recordKey(action) : []))
          .join()
      const setup = (one: Scenario): string =>
        [
          shardsFor(one, workers),
          supportsFastEngine(one, { faults: FAULTS }),
          ...scheduleOf(one, FAULTS).absent,
        ].join()
      return begun(from) === begun(to) && setup(from) === setup(to)
    },
    dispose() {
      life.abort()
      pending = null
      cluster?.dispose()
      abandon()
    },
  }
}

/**
 * Returns how many of the workers a scenario can use. A fault that the fast engine does not support needs a
 * single one, and so does a corrupted timestamp, which renumbers its member's stamps in all lists at once.
 */
export function shardsFor(scenario: Scenario, workers: number): number {
  const isNumbered = atScaleOf(scenario)?.lists === 'ranked'
  const needsOne = scheduleOf(scenario, FAULTS).activeFaults.some(
    (active) => !isFastEngineFault(active) || (isNumbered && active.fault.category === 'corruption'),
  )
  return needsOne ? 1 : Math.min(workers, scenario.nodes)
}

function errorOf(
  failure: Exclude<Awaited<ReturnType<ClusterWorkers['run']>>, RoundSample>,
  nodes: number,
): InputError {
  if ('fits' in failure) return { code: 'out-of-memory', values: { maximum: failure.fits } }
  const { shard, shards, thrown = '' } = failure
  const values = { worker: shard + 1, workers: shards, names: shardName(shard, nodes, shards), thrown }
  return { code: 'worker-lost', values }
}
