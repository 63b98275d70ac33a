import { createCrowdEngine } from '../../../fleet/crowd/crowd-fleet.ts'
import { LOCAL_REGISTRY } from '../../../fleet/registry.ts'
import { MAX_TRIAL_ROUNDS, type TrialRunner } from '../measure.ts'

/**
 * Uses the large-cluster engine, whose member lists fit in memory. It advances in whole, synchronous rounds.
 */
export const growing: TrialRunner = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no source node')
  let [messages, bytes] = [0, 0]
  const engine = createCrowdEngine(scenario, LOCAL_REGISTRY, (message) => {
    messages++
    bytes += message.bytes
  })
  engine.run(tick)
  messages = 0
  bytes = 0
  const stampAt = (observer: number): number =>
    engine.hosts[observer]?.glance(node).stamp ?? Number.NEGATIVE_INFINITY
  let newStamp = Number.POSITIVE_INFINITY
  for (let round = 1; round <= MAX_TRIAL_ROUNDS; round++) {
    engine.run(tick + round * scenario.params.ticksPerRound)
    if (round === 1) newStamp = stampAt(node)
    if (engine.hosts.every((_, observer) => stampAt(observer) >= newStamp))
      return { allKnow: round, messages, bytes }
  }
  return { allKnow: null, messages: null, bytes: null }
}
