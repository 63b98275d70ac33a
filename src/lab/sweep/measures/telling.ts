import type { Measure } from '../measure.ts'

/** The residue, traffic and delay (in rounds) of a rumour that spreads until it dies out. */
export const telling: Measure = {
  name: 'telling',
  outcomes: { residue: 'missed', traffic: 'told', lastHeard: 'rounds' },
  prepare: (scenario) => ({ scenario, tick: 0, node: null }),
}
