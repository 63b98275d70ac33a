/**
 * The links between nodes that recently exchanged a message. They fade in whole rounds rather than with each
 * reply, so that a large cluster's background rarely needs repainting.
 */
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'

/** The number of rounds for which a link stays visible. */
export const LINK_FADE_ROUNDS = 2

export interface RecentLink {
  /** The lower node id. */
  readonly low: number
  readonly high: number
  /** 1 in the current round, falling to 0. */
  readonly freshness: number
}

/** Returns the links that are still visible. */
export function recentLinks(
  flights: readonly InFlightMessage[],
  nodes: number,
  shownTick: number,
  ticksPerRound: number,
): readonly RecentLink[] {
  const now = Math.floor(shownTick / ticksPerRound)
  const latest = new Map<number, number>()
  for (const { from, to, sentTick } of flights) {
    if (sentTick >= shownTick) continue
    const pair = Math.min(from, to) * nodes + Math.max(from, to)
    latest.set(pair, Math.max(latest.get(pair) ?? 0, Math.floor(sentTick / ticksPerRound)))
  }
  const calls: RecentLink[] = []
  for (const [pair, round] of latest) {
    const freshness = 1 - (now - round) / LINK_FADE_ROUNDS
    if (freshness > 0) calls.push({ low: Math.floor(pair / nodes), high: pair % nodes, freshness })
  }
  return calls
}
