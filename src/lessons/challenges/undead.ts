/**
 * Challenge: create a zombie. A node removes a dead member and then lists it as alive again, while it is
 * still dead.
 */
import { LIVE, REMOVED } from '../../sim/core/belief.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import { type Challenge, goalReachedAt } from '../challenge.ts'

export const undead: Challenge = {
  name: 'undead',
  scenario: {
    protocol: 'heartbeats',
    nodes: 10,
    seed: 7,
    params: {
      roundMs: 1000,
      ticksPerRound: 4,
      latencyMinTicks: 1,
      latencyMaxTicks: 2,
      tFailMs: 12_000,
      tCleanupMs: 12_000,
      withhold: false,
    },
  },
  viewState: { view: 'graph' },
  roundsPerSecond: 4,
  par: 1,
  goal({ trace }) {
    const down = new Set<number>()
    const removed = new Set<number>()
    let found: number | null = null
    for (let round = 0; round < trace.rounds && found === null; round++)
      readEvents(trace.wordsOf(round), {
        down: (_tick, node) => down.add(node),
        up(_tick, node) {
          down.delete(node)
        },
        judge(tick, observer, subject, _from, to) {
          const pair = observer * trace.nodes + subject
          if (!down.has(subject)) return
          if (to === REMOVED) removed.add(pair)
          else if (to === LIVE && removed.has(pair)) found ??= tick + 1
        },
      })
    return goalReachedAt(found)
  },
}
