import { createCrowdFleet } from '../../../fleet/crowd/crowd-fleet.ts'
import { LOCAL_REGISTRY } from '../../../fleet/registry.ts'
import { type Find, LONGEST_ROUNDS } from '../measure.ts'

/** In the fleet of the crowds, whose lists fit; it goes by whole rounds, in which all gossip at once. */
export const growing: Find = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('nobody has anything to tell')
  let [messages, bytes] = [0, 0]
  const fleet = createCrowdFleet(scenario, LOCAL_REGISTRY, (message) => {
    messages++
    bytes += message.bytes
  })
  fleet.run(tick)
  messages = 0
  bytes = 0
  const stampOf = (observer: number): number =>
    fleet.hosts[observer]?.glance(node).stamp ?? Number.NEGATIVE_INFINITY
  let told = Number.POSITIVE_INFINITY
  for (let round = 1; round <= LONGEST_ROUNDS; round++) {
    fleet.run(tick + round * scenario.params.ticksPerRound)
    if (round === 1) told = stampOf(node)
    if (fleet.hosts.every((_, observer) => stampOf(observer) >= told))
      return { allKnow: round, messages, bytes }
  }
  return { allKnow: null, messages: null, bytes: null }
}
