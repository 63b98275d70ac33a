/**
 * Challenge: with one slow link, make plain SWIM declare healthy members dead on the word of a node whose
 * acks all arrive late. With Lifeguard (Dadgar, Phillips and Currey 2018), that node lengthens its own
 * timeouts first.
 */
import { clusterEventsOf } from '../../sim/trace/queries/event-log.ts'
import { type Challenge, goalReachedAt } from '../challenge.ts'

const MIN_DECLARED_DEAD = 5
const lifeguardParams = (on: boolean) => ({ awareness: on, dynamicSuspicion: on, buddy: on })

export const lifeguard: Challenge = {
  name: 'lifeguard',
  scenario: {
    protocol: 'swim',
    nodes: 12,
    seed: 7,
    params: { dialect: 'memberlist', ...lifeguardParams(false) },
  },
  viewState: { view: 'graph' },
  roundsPerSecond: 2,
  par: 1,
  controlParams: lifeguardParams(true),
  goal({ scenario, trace }) {
    if (scenario.actions.length !== 1) return null
    const declaredDead = new Set<number>()
    for (const item of clusterEventsOf(trace)) {
      if (item.kind === 'declared' && item.wrongly) declaredDead.add(item.node)
      if (declaredDead.size >= MIN_DECLARED_DEAD) return goalReachedAt(item.tick + 1)
    }
    return null
  },
}
