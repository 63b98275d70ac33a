import { type Measure, SETTLED_ROUNDS } from '../measure.ts'

/** The rounds, messages and bytes until every node has one new stamp. Works for thousands of nodes. */
export const growing: Measure = {
  name: 'growing',
  outcomes: { allKnow: 'rounds', messages: 'told', bytes: 'weight' },
  prepare: (scenario, rng) => ({
    scenario,
    tick: SETTLED_ROUNDS * scenario.params.ticksPerRound,
    node: rng.below(scenario.nodes),
  }),
}
