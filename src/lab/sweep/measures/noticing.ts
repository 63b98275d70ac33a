import { withAction } from '../../../core/scenario.ts'
import { type Measure, SETTLED_ROUNDS } from '../measure.ts'

/** Detection time in ticks, after a random member is killed at a random moment. */
export const noticing: Measure = {
  name: 'noticing',
  outcomes: { firstSuspicion: 'ticks', allSuspicion: 'ticks', firstDead: 'ticks', allDead: 'ticks' },
  prepare(scenario, rng) {
    const { ticksPerRound } = scenario.params
    const node = rng.below(scenario.nodes)
    const tick = SETTLED_ROUNDS * ticksPerRound + rng.below(ticksPerRound)
    return { scenario: withAction(scenario, { at: tick, kind: 'kill', node }), tick, node }
  },
}
