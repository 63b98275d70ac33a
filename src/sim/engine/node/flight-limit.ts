/**
 * Counts a node's messages in flight against its limit. Lowering the limit, or counting more messages, would stop
 * stored runs that complete today.
 */
import type { Message } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'

/** A process's messages in flight, as plain data for checkpoints. */
export interface FlightCount {
  readonly byDueTick: Map<number, number>
  total: number
  /** The tick of the last send. */
  tick: number
  /** The longest that any message from or to the process has taken, including a wait during a pause. */
  longestTicks: number
}

export function emptyFlightCount(): FlightCount {
  return { byDueTick: new Map(), total: 0, tick: -1, longestTicks: 0 }
}

/** The nodes share this allowance equally. */
const CLUSTER_ALLOWANCE = 20_000
/** A push–pull broadcast whose requests are all duplicated sends each member three messages a round. */
const PER_MEMBER_AND_ROUND = 8

/** Returns a node's limit. Delays raise it, because they pile messages up without multiplying them. */
export function flightLimit(scenario: Scenario, longestTicks: number): number {
  const { nodes, params } = scenario
  const rounds = Math.ceil(longestTicks / params.ticksPerRound)
  return (
    Math.floor(CLUSTER_ALLOWANCE / nodes) + PER_MEMBER_AND_ROUND * nodes * broadcastsOf(scenario) * rounds
  )
}

/** Some protocols tell every member about each of several others in a separate message. */
function broadcastsOf({ protocol, nodes, params }: Scenario): number {
  if (protocol === 'ring') return Math.min(nodes, Number(params.watchers))
  return protocol === 'redis' || params.spread === 'relay' ? nodes : 1
}

export function noteDelay(count: FlightCount, ticks: number): void {
  count.longestTicks = Math.max(count.longestTicks, ticks)
}

/** Counts a message as in flight until it is due. */
export function countSent(count: FlightCount, { sentTick, dueTick }: Message): void {
  if (count.tick < sentTick) forgetBefore(count, sentTick + 1)
  count.tick = sentTick

  count.byDueTick.set(dueTick, (count.byDueTick.get(dueTick) ?? 0) + 1)
  count.total++
  noteDelay(count, dueTick - sentTick)
}

function forgetBefore(count: FlightCount, tick: number): void {
  for (const [dueTick, messages] of count.byDueTick) {
    if (dueTick >= tick) continue
    count.total -= messages
    count.byDueTick.delete(dueTick)
  }
}
