/**
 * A cluster that has come together before the run begins: all that are there know each other, in their first incarnation, and
 * nobody has news. Thousands that join one after another have nothing else to tell for hundreds of periods.
 */
import { ABSENT, LIVE, UNKNOWN } from '../../core/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { fill, type ProbeOrder, put } from './by-member.ts'
import { ALIVE, NOT_LISTED, type SwimState } from './state.ts'

/** Lists all that are there from the start. */
export function acquaint(state: SwimState, incarnation: number, env: Env): void {
  const { statuses, incarnations, changedTicks, beliefs, stamps } = state
  fill(statuses, ALIVE)
  fill(beliefs, LIVE)
  fill(changedTicks, env.tick)
  fill(incarnations, incarnation)
  fill(stamps, incarnation)
  for (const member of env.absent) {
    put(statuses, member, NOT_LISTED)
    put(beliefs, member, UNKNOWN)
    put(changedTicks, member, ABSENT)
    put(incarnations, member, 0)
    put(stamps, member, ABSENT)
  }
  list(state.order, env)
}

/**
 * Lists those that are there, in another order for each member. It goes on by the same stride from one to the next, which is
 * as good as a shuffled one for whoever waits to be probed by all the others, and is had in no time.
 */
function list(order: ProbeOrder, { nodes, absent, dice }: Env): void {
  const thrown = dice('order')
  const first = thrown.below(nodes)
  let stride: number
  do stride = 1 + thrown.below(nodes)
  while (divisor(stride, nodes) > 1)
  if (order.goRound && absent.size === 0) order.goRound(first, stride)
  else
    for (let place = 0; place < nodes; place++) {
      const member = (first + place * stride) % nodes
      if (!absent.has(member)) order.push(member)
    }
}

/** The greatest that two numbers have in common. */
function divisor(a: number, b: number): number {
  return b === 0 ? a : divisor(b, a % b)
}
