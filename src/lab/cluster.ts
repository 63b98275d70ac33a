/** Sets up the clusters that experiments run on: no failures and minimal latency. */
import type { Params } from '../core/parameter.ts'
import type { Result } from '../core/problem.ts'
import { readScenario, type Scenario } from '../core/scenario.ts'
import { createLeanFleet, isLean, type LeanFleet, type LeanOptions } from '../fleet/lean/lean.ts'
import { createLocalFleet } from '../fleet/local.ts'
import { CROWD_REGISTRY, LOCAL_REGISTRY } from '../fleet/registry.ts'
import { timestamps } from '../protocols/timestamps.ts'

/** The largest cluster that is copied for each trial. Larger ones run all their trials in one run. */
export const MOST_COPIED = 2048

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
  return readScenario(raw, CROWD_REGISTRY)
}

/** Creates an engine that records no trace: the fast engine if it supports the scenario. */
export function openCluster(options: Omit<LeanOptions, 'registry'>): LeanFleet {
  const all = { ...options, registry: LOCAL_REGISTRY }
  return isLean(options.scenario, LOCAL_REGISTRY)
    ? createLeanFleet(all)
    : createLocalFleet({ ...all, records: false })
}

/** Counts the ordered pairs in which the observer does not believe the subject to be live. */
export function countUnbelieved(fleet: Pick<LeanFleet, 'hosts'>): number {
  let unbelieved = 0
  for (const host of fleet.hosts) if (host) unbelieved += fleet.hosts.length - host.glance(0).live
  return unbelieved
}
