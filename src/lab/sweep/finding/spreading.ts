import type { LeanFleet } from '../../../fleet/lean/lean.ts'
import { openCluster } from '../../cluster.ts'
import { type Find, LONGEST_ROUNDS } from '../measure.ts'

export const spreading: Find = ({ scenario, tick: settled, node }) => {
  if (node === null) throw new Error('the trial has no source node')
  const fleet = openCluster({ scenario })
  const last = settled + LONGEST_ROUNDS * scenario.params.ticksPerRound
  fleet.run(settled)
  const old = stampOf(fleet, node, node)
  let tick = settled
  while (tick < last && stampOf(fleet, node, node) <= old) fleet.run(++tick)
  const newStamp = stampOf(fleet, node, node)
  const issuedTick = tick
  const rounds = (now: number): number => 1 + Math.floor((now - issuedTick) / scenario.params.ticksPerRound)
  let halfKnow: number | null = null
  for (; tick < last && newStamp > old; tick++) {
    const half = Math.floor(scenario.nodes / 2)
    const missed = countMissed(fleet, node, newStamp, halfKnow === null ? half : 0)
    if (missed <= half) halfKnow ??= rounds(tick)
    if (missed === 0) return { halfKnow, allKnow: rounds(tick) }
    fleet.run(tick + 1)
  }
  return { halfKnow, allKnow: null }
}

/** Counts the nodes that lack a member's stamp. Stops counting once the limit is exceeded. */
function countMissed(fleet: LeanFleet, member: number, newStamp: number, limit: number): number {
  let missed = 0
  for (let node = 0; node < fleet.hosts.length && missed <= limit; node++)
    if (!(stampOf(fleet, node, member) >= newStamp)) missed++
  return missed
}

/** Returns the observer's stamp for a member. No node stops during this measurement. */
function stampOf({ hosts }: LeanFleet, observer: number, subject: number): number {
  return hosts[observer]?.members().stamps[subject] ?? Number.NEGATIVE_INFINITY
}
