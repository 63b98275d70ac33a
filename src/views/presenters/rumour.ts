/** Rumour mongering. There is one rumour, which starts at node 0, so a list has one row: what the node does with it. */
import { LIVE, REMOVED, UNKNOWN } from '../../sim/core/belief.ts'
import { noteOf } from '../panel/notes.ts'
import { stateGauge } from './gauges.ts'
import type { Presenter } from './presenter.ts'

const ORIGIN = 0
/** Susceptible, infected and removed are drawn like a member that is unknown, live and removed. */
const PHASE_BELIEFS = [UNKNOWN, LIVE, REMOVED]
const SHADES: Readonly<Record<number, number>> = { [LIVE]: 1, [REMOVED]: 0.3 }

export const rumour: Partial<Presenter> = {
  follows: { member: ORIGIN, stamp: 1 },

  columns: ({ run, frame, t }) => ({
    headings: { value: t.lists.stamps.rumour, detail: t.lists.sent, state: t.lists.state },
    members: [ORIGIN],
    cells(observer) {
      const note = (name: string): number => noteOf(run.protocol, frame, name, observer, observer) ?? 0
      const state = t.lists.phases[note('phase')] ?? ''
      const belief = PHASE_BELIEFS[note('phase')] ?? UNKNOWN
      return { belief, detail: String(note('told')), state, brief: state }
    },
  }),

  gauge(source, entries) {
    const { lists } = entries
    const { shades } = source.t.picture
    return {
      ...stateGauge(source, entries),
      shade: (node) => SHADES[lists.row(node, ORIGIN).belief] ?? 0,
      text: (node) => lists.row(node, ORIGIN).state,
      // A large cluster's samples do not record who has lost interest.
      shadeKey: source.run.samples ? shades.informed : shades.rumour,
    }
  },
}
