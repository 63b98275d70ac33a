/** Links to an experiment's plan and to its single trials. */

import { pageUrl, type Route } from '../../../app/route.ts'
import { writeFragment, writeLink } from '../../../session/share/link.ts'
import type { Followed } from '../../../session/topic/topic-reducer.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { type BlockResult, haveOwnSeeds, prepareTrial } from '../sweep/block.ts'
import { SETTLED_ROUNDS, type SweepTrial } from '../sweep/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import type { FormName } from './form-state.ts'

/** Returns the route that runs a plan, given as JSON. Its results open on `outcome`, or else on their first. */
export function planRoute(text: string, outcome: string | null = null): Partial<Route> {
  return { page: 'experiments', at: outcome, fragment: writeLink('plan', text) }
}

/** Returns the route of a form without results. */
export function formRoute(form: FormName): Partial<Route> {
  return { page: 'experiments', at: form, fragment: '' }
}

/** Returns the route that opens a trial's link in the playground. */
export function runRoute(url: string): Partial<Route> {
  return { fragment: new URL(url).hash }
}

/**
 * Returns the link to one trial, at the tick it measures and following the update it measures. `found` are the results
 * that it belongs to, which may have ignored a seed axis.
 */
export function trialUrl(
  plan: SweepPlan,
  cell: number,
  trial: number,
  registry: Registry,
  found: readonly BlockResult[] = [],
): string {
  const one = prepareTrial(plan, cell, trial, haveOwnSeeds(plan, found) ? undefined : plan.seed)
  const { scenario, tick, node } = one
  const followed = plan.measure.name === 'spreading' ? trialUpdateOf(one, registry) : null
  const viewState = { ...(node === null ? {} : { selected: node }), ...(followed ? { followed } : {}) }
  // One tick later the update exists, and only its author has it.
  const at = followed ? tick + 1 : tick
  return new URL(writeFragment({ scenario, tick: at, viewState, digest: null }, registry), pageUrl()).href
}

/** Returns the next update of the trial's node, assuming no faults until then. */
export function trialUpdateOf({ scenario, tick, node }: SweepTrial, registry: Registry): Followed | null {
  if (node === null) return null
  const { stamp } = scenarioDeclaration(scenario, registry)
  // What a script stores cannot be predicted.
  if (stamp === 'number') return { member: node, stamp: 0, next: true, round: SETTLED_ROUNDS }
  const counts = stamp === 'heartbeat'
  return { member: node, stamp: counts ? SETTLED_ROUNDS + 1 : clockAt(tick, scenario.params), next: true }
}
