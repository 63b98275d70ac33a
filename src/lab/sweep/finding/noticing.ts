import { openCluster } from '../../cluster.ts'
import { watchDeath } from '../../detection.ts'
import { type Find, LONGEST_ROUNDS } from '../measure.ts'

export const noticing: Find = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no victim')
  const fleet = openCluster({ scenario })
  const found = watchDeath(fleet, scenario, tick, node, LONGEST_ROUNDS)
  const since = (then: number | null): number | null => (then === null ? null : then - tick)
  return {
    firstSuspicion: since(found.firstDoubt),
    allSuspicion: since(found.allDoubt),
    firstDead: since(found.firstDead),
    allDead: since(found.allDead),
  }
}
