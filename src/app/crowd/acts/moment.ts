import { scheduleOf } from '../../../core/plan.ts'
import type { Truth } from '../../../core/truth.ts'
import { FAULTS } from '../../../faults/registry.ts'
import { DECLARATIONS } from '../../../protocols/registry.ts'
import type { CrowdState, RoundSample } from '../../../run/crowd/crowd.ts'
import type { FaultContext } from '../../break/moment.ts'

/** Returns the fault context of a large cluster at the end of the round on screen. */
export function crowdFaultContext({ scenario }: CrowdState, { round, up }: RoundSample): FaultContext {
  const { nodes, params, protocol } = scenario
  const tick = round * params.ticksPerRound
  const inForce = scheduleOf(scenario, FAULTS).activeFaults.filter(
    ({ from, until }) => from <= tick && tick < until,
  )
  const truths: Truth[] = Array.from(up, (isUp) => (isUp ? 'up' : 'down'))
  for (const { fault, action } of inForce)
    if (fault.kind === 'freeze' && truths[Number(action.node)] === 'up')
      truths[Number(action.node)] = 'frozen'
  const declaration = DECLARATIONS.find(({ name }) => name === protocol)
  return {
    // No node can join: every list has a fixed slot for each node from the start.
    pace: params,
    nodes,
    mostNodes: nodes,
    truths,
    inForce,
    streams: declaration?.streams?.(params) === true,
    removes: declaration?.removes?.(params) === true,
    names: declaration?.names?.(params) === true,
  }
}
