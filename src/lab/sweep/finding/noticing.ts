import { createUntracedEngine } from '../../cluster.ts'
import { runUntilDetected } from '../../detection.ts'
import { MAX_TRIAL_ROUNDS, type TrialRunner } from '../measure.ts'

export const noticing: TrialRunner = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no victim')
  const engine = createUntracedEngine({ scenario })
  const found = runUntilDetected(engine, scenario, tick, node, MAX_TRIAL_ROUNDS)
  const since = (then: number | null): number | null => (then === null ? null : then - tick)
  return {
    firstSuspicion: since(found.firstDoubt),
    allSuspicion: since(found.allDoubt),
    firstDead: since(found.firstDead),
    allDead: since(found.allDead),
  }
}
