import { type Measure, SETTLED_ROUNDS } from '../measure.ts'

/** The round in which half and all of the nodes have a random member's update, if it is issued in round 1. */
export const spreading: Measure = {
  name: 'spreading',
  outcomes: { allKnow: 'rounds', halfKnow: 'rounds' },
  prepare: (scenario, rng) => ({
    scenario,
    tick: SETTLED_ROUNDS * scenario.params.ticksPerRound,
    node: rng.below(scenario.nodes),
  }),
}
