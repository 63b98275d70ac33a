import { ABSENT, LIVE, UNKNOWN } from '../../core/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { fill, type ProbeOrder, put } from './by-member.ts'
import { ALIVE, NOT_LISTED, type SwimState } from './state.ts'

/**
 * Lists all initial members as alive, as in a converged cluster with no pending updates. Otherwise thousands
 * of joins would fill the gossip for hundreds of periods.
 */
export function startConverged(state: SwimState, incarnation: number, env: Env): void {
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
  fillProbeOrder(state.order, env)
}

/**
 * Fills the probe order with a random start and stride. For the member waiting to be probed this is as good
 * as a shuffle, and it takes no time.
 */
function fillProbeOrder(order: ProbeOrder, { nodes, absent, rng }: Env): void {
  const random = rng('order')
  const first = random.below(nodes)
  let stride: number
  do stride = 1 + random.below(nodes)
  while (gcd(stride, nodes) > 1)
  if (order.setStrided && absent.size === 0) order.setStrided(first, stride)
  else
    for (let index = 0; index < nodes; index++) {
      const member = (first + index * stride) % nodes
      if (!absent.has(member)) order.push(member)
    }
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b)
}
