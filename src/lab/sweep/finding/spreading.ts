import type { LeanFleet } from '../../../fleet/lean/lean.ts'
import { openCluster } from '../../cluster.ts'
import { type Find, LONGEST_ROUNDS } from '../measure.ts'

export const spreading: Find = ({ scenario, tick: settled, node }) => {
  if (node === null) throw new Error('nobody has anything to tell')
  const fleet = openCluster({ scenario })
  const last = settled + LONGEST_ROUNDS * scenario.params.ticksPerRound
  fleet.run(settled)
  const old = stampOf(fleet, node, node)
  let tick = settled
  while (tick < last && stampOf(fleet, node, node) <= old) fleet.run(++tick)
  const told = stampOf(fleet, node, node)
  const said = tick
  const rounds = (now: number): number => 1 + Math.floor((now - said) / scenario.params.ticksPerRound)
  let halfKnow: number | null = null
  for (; tick < last && told > old; tick++) {
    const half = Math.floor(scenario.nodes / 2)
    const missed = countMissed(fleet, node, told, halfKnow === null ? half : 0)
    if (missed <= half) halfKnow ??= rounds(tick)
    if (missed === 0) return { halfKnow, allKnow: rounds(tick) }
    fleet.run(tick + 1)
  }
  return { halfKnow, allKnow: null }
}

/** How many do not know what a member told; of more than `most` nobody asks how many they are. */
function countMissed(fleet: LeanFleet, member: number, told: number, most: number): number {
  let missed = 0
  for (let node = 0; node < fleet.hosts.length && missed <= most; node++)
    if (!(stampOf(fleet, node, member) >= told)) missed++
  return missed
}

/** What an observer knows of a member; nobody ends while this is measured. */
function stampOf({ hosts }: LeanFleet, observer: number, subject: number): number {
  return hosts[observer]?.members().stamps[subject] ?? Number.NEGATIVE_INFINITY
}
