import { LIVE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import type { Outgoing } from '../../src/sim/core/protocol.ts'
import { NEVER } from '../../src/sim/core/time/clock.ts'
import { PONG } from '../../src/sim/protocols/redis/messages.ts'
import { redis } from '../../src/sim/protocols/redis.ts'
import { type IsolatedNode, isolatedNode } from './isolated-node.ts'

export type Master = IsolatedNode<ReturnType<typeof redis.start>, typeof redis.parameters>

/**
 * Creates node 0 of a Redis Cluster. All other nodes have replied and announced their slots at 0 ms. A tick
 * is a millisecond.
 */
export function masterOf(nodes: number, nodeTimeoutMs: number): Master {
  const others = Array.from({ length: nodes - 1 }, (_, i) => i + 1)
  const one = isolatedNode(redis, { nodes, seeds: others, params: { nodeTimeoutMs } })
  one.at(0, NEVER)
  one.tick()
  for (const member of [...others, ...others]) answer(one, member)
  return one
}

/** Delivers a member's reply to the node's ping. */
export function answer(one: Master, member: number): void {
  one.hear(member, PONG, { sender: member, epoch: member + 1, entries: [] })
}

/**
 * Runs the node's periodic link check at a given time, after any pending input. By default no round begins.
 */
export function lookAt(one: Master, clockMs: number, roundInMs = NEVER): readonly Outgoing[] {
  one.at(clockMs, roundInMs)
  const outgoing = one.tick()
  return one.state.isBehind ? one.tick() : outgoing
}

/** Builds gossip from a sender about a member. */
export const saying = (sender: number, member: number, fails: boolean, answeredMs = 0) => ({
  sender,
  epoch: sender + 1,
  entries: [{ member, belief: fails ? SUSPECT : LIVE, answeredMs }],
})
