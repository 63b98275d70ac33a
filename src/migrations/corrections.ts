/** Finds the shared runs that a corrected rule may have changed, where no digest can tell. */
import type { Scenario } from '../sim/core/scenario.ts'

/** The edition that corrected SWIM's `paper` dialect and the central monitor. */
const CORRECTED_EDITION = 8
const MONITOR = 0
/** Each member's first call is made in the first round, and may arrive in the second. */
const FIRST_CALL_ROUNDS = 2

/** Whether a scenario of the edition `rules` has the faults that bring a corrected rule into play. */
export function mayDifferSince(rules: number | undefined, scenario: Scenario): boolean {
  const { protocol, params, code } = scenario
  // A script that runs on every node has its own rules.
  if (rules === undefined || rules >= CORRECTED_EDITION || code?.members === '') return false
  if (protocol === 'swim') return params.dialect === 'paper' && mayReadmit(scenario)
  return protocol === 'central' && mayNeverCall(scenario)
}

/** Kills alone matter only while joins are still spreading, which takes up to a round per node, or if one node is left. */
function mayReadmit({ nodes, params, actions }: Scenario): boolean {
  const joinedTick = params.acquainted ? 0 : nodes * params.ticksPerRound
  const isLateKill = ({ kind, at }: Scenario['actions'][number]): boolean =>
    (kind === 'kill' || kind === 'crash') && at >= joinedTick
  return !actions.every(isLateKill) || actions.length >= Math.max(1, nodes - 1)
}

/** Whether a member may be silent from the monitor's start or restart. */
function mayNeverCall({ params, actions }: Scenario): boolean {
  const restartsMonitor = actions.some(({ kind, node }) => kind === 'restart' && node === MONITOR)
  if (restartsMonitor && actions.some(({ node }) => node !== MONITOR)) return true
  return actions.some(({ at }) => at < FIRST_CALL_ROUNDS * params.ticksPerRound)
}
