import { createUntracedEngine } from '../../cluster.ts'
import { declaresDead, runUntilDetected } from '../../detection.ts'
import { createCounter } from '../../tally.ts'
import { MAX_TRIAL_ROUNDS, SETTLED_ROUNDS, STEADY_ROUNDS, type TrialRunner } from '../measure.ts'

export const weighing: TrialRunner = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no victim')
  const { ticksPerRound } = scenario.params
  const { recordOf, take } = createCounter(scenario.nodes, 0)
  const engine = createUntracedEngine({ scenario, recordOf })
  engine.run(SETTLED_ROUNDS * ticksPerRound)
  take()
  engine.run((SETTLED_ROUNDS + STEADY_ROUNDS) * ticksPerRound)
  const steady = take()
  engine.run(tick)
  const paused = take()
  const isFinal = declaresDead(scenario)
  const { allDead, allDoubt } = runUntilDetected(engine, scenario, tick, node, MAX_TRIAL_ROUNDS)
  const end = isFinal ? allDead : allDoubt
  return {
    noticed: end === null ? null : end - tick,
    // If the protocol never declares members dead, the others act on suspicion, so count that.
    falseDeaths: isFinal ? steady.declaredDead : steady.suspected,
    pausedDeaths: Math.min(1, isFinal ? paused.declaredDead : paused.suspected),
    bytes: steady.sentBytes,
  }
}
