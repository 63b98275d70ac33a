/** Finds the shared runs that a corrected rule may have changed, where no digest can tell. */
import type { Scenario } from '../../sim/core/scenario.ts'

/** The edition that corrected SWIM's `paper` dialect and the central monitor. */
const CORRECTED_EDITION = 8
const MONITOR = 0

/** Whether a scenario of the edition `rules` has the faults that bring a corrected rule into play. */
export function mayDifferSince(rules: number | undefined, scenario: Scenario): boolean {
  const { protocol, params, code, actions } = scenario
  // A script that runs on every node has its own rules.
  if (rules === undefined || rules >= CORRECTED_EDITION || code?.members === '') return false
  // After kills alone, no deleted member returns.
  if (protocol === 'swim')
    return params.dialect === 'paper' && actions.some(({ kind }) => kind !== 'kill' && kind !== 'crash')
  const restartsMonitor = actions.some(({ kind, node }) => kind === 'restart' && node === MONITOR)
  return protocol === 'central' && restartsMonitor && actions.some(({ node }) => node !== MONITOR)
}
