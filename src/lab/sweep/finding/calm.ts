import { countNonLivePairs, createUntracedEngine } from '../../cluster.ts'
import { createCounter } from '../../tally.ts'
import { SETTLED_ROUNDS, STEADY_ROUNDS, type TrialRunner } from '../measure.ts'

export const calm: TrialRunner = ({ scenario }) => {
  const { ticksPerRound } = scenario.params
  const { recordOf, take } = createCounter(scenario.nodes, 0)
  const cluster = createUntracedEngine({ scenario, recordOf })
  const end = SETTLED_ROUNDS + STEADY_ROUNDS
  cluster.run(SETTLED_ROUNDS * ticksPerRound)
  take()
  let falsePairs = 0
  for (let round = SETTLED_ROUNDS; round < end; round++) {
    // Sample after the round's first tick, in which nodes check their timeouts before any message arrives.
    cluster.run(round * ticksPerRound + 1)
    falsePairs += countNonLivePairs(cluster)
  }
  cluster.run(end * ticksPerRound)
  const { suspected, declaredDead, sent, sentBytes } = take()
  return { falseAlarms: suspected, falseDeaths: declaredDead, falsePairs, messages: sent, bytes: sentBytes }
}
