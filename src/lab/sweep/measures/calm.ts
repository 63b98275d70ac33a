import { type Measure, SETTLED_ROUNDS } from '../measure.ts'

/** False positives and traffic, summed over all nodes, in a cluster without failures. */
export const calm: Measure = {
  name: 'calm',
  outcomes: {
    falseAlarms: 'alarms',
    falseDeaths: 'alarms',
    falsePairs: 'pairs',
    messages: 'messages',
    bytes: 'bytes',
  },
  prepare: (scenario) => ({ scenario, tick: SETTLED_ROUNDS * scenario.params.ticksPerRound, node: null }),
}
