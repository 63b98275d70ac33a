/** Sets up the clusters that experiments run on: no failures and minimal latency. */
import { isFailed } from '../sim/core/members/belief.ts'
import type { Params } from '../sim/core/parameters/parameter.ts'
import type { Result } from '../sim/core/result.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import {
  createFastEngine,
  type FastEngine,
  type FastEngineOptions,
  supportsFastEngine,
} from '../sim/engine/fast/fast-engine.ts'
import { LARGE_CLUSTER_REGISTRY, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import { timestamps } from '../sim/protocols/timestamps.ts'

/** The largest cluster that is copied for each trial. Larger ones run all their trials in one run. */
export const MAX_COPIED_NODES = 2048

/** Returns a timestamps scenario with a latency of one tick and, by default, no actions. */
export function quietScenario(
  nodes: number,
  seed: number,
  params: Params,
  actions: readonly object[] = [],
): Result<Scenario> {
  const raw = {
    protocol: timestamps.name,
    nodes,
    seed,
    params: { ...params, latencyMinTicks: 1, latencyMaxTicks: 1 },
    actions,
  }
  return readScenario(raw, LARGE_CLUSTER_REGISTRY)
}

/** Creates an engine that records no trace: the fast engine if it supports the scenario. */
export function createUntracedEngine(options: Omit<FastEngineOptions, 'registry'>): FastEngine {
  const all = { ...options, registry: LOCAL_REGISTRY }
  return supportsFastEngine(options.scenario, LOCAL_REGISTRY)
    ? createFastEngine(all)
    : createLocalEngine({ ...all, records: false })
}

/** Counts the ordered pairs in which the observer does not believe the subject to be live. */
export function countNonLivePairs(engine: Pick<FastEngine, 'hosts'>): number {
  let unbelieved = 0
  for (const host of engine.hosts) {
    if (!host) continue
    const { live } = host.summarize(0)
    // A node with a table instead of a member list has no beliefs that could be wrong.
    if (live > 0 || !host.members().cells) unbelieved += engine.hosts.length - live
  }
  return unbelieved
}

/** Whether some node presumes a member dead. In a cluster without failures, that is a false positive. */
export function holdsVerdict({ hosts }: Pick<FastEngine, 'hosts'>): boolean {
  // A full list is expensive to build in a large cluster, so the summary is asked first.
  return hosts.some(
    (host) => host && host.summarize(0).live < hosts.length && host.members().beliefs.some(isFailed),
  )
}
