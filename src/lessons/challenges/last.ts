/** Challenge: make n7 the last node to receive the rumour. */
import { infectionIntervalsOf } from '../../sim/trace/queries/infection.ts'
import { type Challenge, goalReachedAt } from '../challenge.ts'

const LAST = 7
const RUMOUR = { member: 0, stamp: 1 }

export const last: Challenge = {
  name: 'last',
  scenario: { protocol: 'rumour', nodes: 12, seed: 4, params: { feedback: false, k: 100 } },
  viewState: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 1,
  par: 1,
  goal({ trace }) {
    const infections = infectionIntervalsOf(
      trace,
      RUMOUR.member,
      RUMOUR.stamp,
      trace.rounds * trace.ticksPerRound,
    )
    if (infections.length < trace.nodes) return null
    const ticks = infections.map(({ infection }) => infection.tick)
    const lastTick = infections.find(({ infection }) => infection.node === LAST)?.infection.tick ?? 0
    return ticks.every((tick) => tick <= lastTick) && ticks.filter((tick) => tick === lastTick).length === 1
      ? goalReachedAt(lastTick + 1)
      : null
  },
}
