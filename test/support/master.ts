import { LIVE, SUSPECT } from '../../src/sim/core/belief.ts'
import { NEVER } from '../../src/sim/core/clock.ts'
import type { Outgoing } from '../../src/sim/core/protocol.ts'
import { PONG } from '../../src/sim/protocols/redis/messages.ts'
import { redis } from '../../src/sim/protocols/redis.ts'
import { type Alone, alone } from './alone.ts'

export type Master = Alone<ReturnType<typeof redis.start>, typeof redis.parameters>

/** Node 0 of a Redis Cluster, which all the others have answered at 0 ms, and have told which slots they serve. A tick is a millisecond. */
export function masterOf(nodes: number, nodeTimeoutMs: number): Master {
  const others = Array.from({ length: nodes - 1 }, (_, i) => i + 1)
  const one = alone(redis, { nodes, seeds: others, params: { nodeTimeoutMs } })
  one.at(0, NEVER)
  one.tick()
  for (const member of [...others, ...others]) answer(one, member)
  return one
}

/** Lets a member answer the node's ping. */
export function answer(one: Master, member: number): void {
  one.hear(member, PONG, { sender: member, epoch: member + 1, entries: [] })
}

/** Lets the node look after its links at a time, whatever it has to read before. No round begins then, unless it is said. */
export function lookAt(one: Master, clockMs: number, roundInMs = NEVER): readonly Outgoing[] {
  one.at(clockMs, roundInMs)
  const outgoing = one.tick()
  return one.state.isBehind ? one.tick() : outgoing
}

/** What somebody says of a member. */
export const saying = (sender: number, member: number, fails: boolean, answeredMs = 0) => ({
  sender,
  epoch: sender + 1,
  entries: [{ member, belief: fails ? SUSPECT : LIVE, answeredMs }],
})
