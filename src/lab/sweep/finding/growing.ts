import { createCrowdFleet } from '../../../fleet/crowd/crowd-fleet.ts'
import { LOCAL_REGISTRY } from '../../../fleet/registry.ts'
import { type Find, LONGEST_ROUNDS } from '../measure.ts'

/**
 * Uses the large-cluster engine, whose member lists fit in memory. It advances in whole, synchronous rounds.
 */
export const growing: Find = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no source node')
  let [messages, bytes] = [0, 0]
  const fleet = createCrowdFleet(scenario, LOCAL_REGISTRY, (message) => {
    messages++
    bytes += message.bytes
  })
  fleet.run(tick)
  messages = 0
  bytes = 0
  const stampAt = (observer: number): number =>
    fleet.hosts[observer]?.glance(node).stamp ?? Number.NEGATIVE_INFINITY
  let newStamp = Number.POSITIVE_INFINITY
  for (let round = 1; round <= LONGEST_ROUNDS; round++) {
    fleet.run(tick + round * scenario.params.ticksPerRound)
    if (round === 1) newStamp = stampAt(node)
    if (fleet.hosts.every((_, observer) => stampAt(observer) >= newStamp))
      return { allKnow: round, messages, bytes }
  }
  return { allKnow: null, messages: null, bytes: null }
}
