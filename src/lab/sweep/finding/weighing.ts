import { openCluster } from '../../cluster.ts'
import { knowsDeath, watchDeath } from '../../detection.ts'
import { createCounter } from '../../tally.ts'
import { CALM_ROUNDS, type Find, LONGEST_ROUNDS, SETTLED_ROUNDS } from '../measure.ts'

export const weighing: Find = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no victim')
  const { ticksPerRound } = scenario.params
  const { recordOf, take } = createCounter(scenario.nodes, 0)
  const fleet = openCluster({ scenario, recordOf })
  fleet.run(SETTLED_ROUNDS * ticksPerRound)
  take()
  fleet.run((SETTLED_ROUNDS + CALM_ROUNDS) * ticksPerRound)
  const steady = take()
  fleet.run(tick)
  const paused = take()
  const isFinal = knowsDeath(scenario)
  const { allDead, allDoubt } = watchDeath(fleet, scenario, tick, node, LONGEST_ROUNDS)
  const end = isFinal ? allDead : allDoubt
  return {
    noticed: end === null ? null : end - tick,
    // If the protocol never declares members dead, the others act on suspicion, so count that.
    falseDeaths: isFinal ? steady.declaredDead : steady.suspected,
    pausedDeaths: Math.min(1, isFinal ? paused.declaredDead : paused.suspected),
    bytes: steady.sentBytes,
  }
}
