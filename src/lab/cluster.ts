/** The clusters that the lab experiments on: nobody dies, and a message takes next to no time. */
import type { Params } from '../core/parameter.ts'
import type { Result } from '../core/problem.ts'
import { readScenario, type Scenario } from '../core/scenario.ts'
import { createLeanFleet, isLean, type LeanFleet, type LeanOptions } from '../fleet/lean/lean.ts'
import { createLocalFleet } from '../fleet/local.ts'
import { CROWD_REGISTRY, LOCAL_REGISTRY } from '../fleet/registry.ts'
import { timestamps } from '../protocols/timestamps.ts'

/** Larger clusters are not copied for each trial: all trials follow each other in one run. */
export const MOST_COPIED = 2048

/** A scenario in which a message takes one tick; left out, nothing is done to it. */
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

/** A cluster whose outcome is asked and not its trace, whatever is scheduled for it. */
export function openCluster(options: Omit<LeanOptions, 'registry'>): LeanFleet {
  const all = { ...options, registry: LOCAL_REGISTRY }
  return isLean(options.scenario, LOCAL_REGISTRY)
    ? createLeanFleet(all)
    : createLocalFleet({ ...all, records: false })
}

/** How many ordered pairs there are in which the one does not believe the other live. */
export function countUnbelieved(fleet: Pick<LeanFleet, 'hosts'>): number {
  let unbelieved = 0
  for (const host of fleet.hosts) if (host) unbelieved += fleet.hosts.length - host.glance(0).live
  return unbelieved
}
