/** The link that shows two candidates side by side. */

import { comparisonOf, differenceOf } from '../../../../session/comparison/comparison.ts'
import { writeFragment } from '../../../../session/share/link.ts'
import { COMPARE } from '../../../../session/view-state.ts'
import { type Registry, type Scenario, withAction } from '../../../../sim/core/scenario.ts'
import type { Candidate } from '../../advisor/plan.ts'

/** A cluster that does not start converged needs this many rounds to form and to learn its intervals. */
const WARM_UP_ROUNDS = 30
/** From the end of the pause to the kill. */
const RECOVERY_ROUNDS = 15

/**
 * Returns a fragment with the candidates' own parameters and network. A trial waits minutes for its pause, so
 * here the last node pauses early, and then the one before it is killed.
 */
export function compareFragment(current: Candidate, other: Candidate, registry: Registry): string {
  const { nodes, params, actions } = current.scenario
  const pauseAtMs = (params.acquainted ? 2 : WARM_UP_ROUNDS) * params.roundMs
  const pauseTicks = Number(actions.find(({ kind }) => kind === 'freeze')?.forTicks ?? 0)
  const pauseMs = (pauseTicks * params.roundMs) / params.ticksPerRound
  const killAtMs = pauseAtMs + (pauseMs > 0 ? pauseMs + RECOVERY_ROUNDS * params.roundMs : 0)
  const tickAt = (ms: number, { params: own }: Scenario): number =>
    Math.round((ms * own.ticksPerRound) / own.roundMs)
  const shortened = ({ scenario }: Candidate): Scenario => {
    const early = scenario.actions.map((action) =>
      action.kind === 'freeze' ? { ...action, at: tickAt(pauseAtMs, scenario), node: nodes - 1 } : action,
    )
    return withAction(
      { ...scenario, actions: early },
      { at: tickAt(killAtMs, scenario), kind: 'kill', node: nodes - 2 },
    )
  }
  const scenario = shortened(current)
  const twin = comparisonOf(differenceOf(scenario, shortened(other), registry))
  const viewState = { view: COMPARE, twin, focus: pauseMs > 0 ? nodes - 1 : nodes - 2 }
  return writeFragment({ scenario, tick: tickAt(pauseAtMs, scenario), viewState, digest: null }, registry)
}
