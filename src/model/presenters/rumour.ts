/**
 * The presenter for rumour mongering. There is a single rumour, which starts at node 0, so each node's list
 * has a single row. It shows the node's phase: susceptible, infected or removed.
 */

import type { Run } from '../../session/session.ts'
import { RUMOUR } from '../../session/topic/followed.ts'
import { ABSENT, LIVE, REMOVED, UNKNOWN } from '../../sim/core/members/belief.ts'
import { idsUpTo, NOT_LISTED } from '../lists/member-lists.ts'
import { stateMetric } from './metrics.ts'
import { noteOf } from './notes.ts'
import type { Presenter } from './presenter.ts'

const ORIGIN = RUMOUR.member
/** Maps the phases susceptible, infected and removed to the beliefs whose symbols are drawn for them. */
const PHASE_BELIEFS = [UNKNOWN, LIVE, REMOVED]
const SHADES: Readonly<Record<number, number>> = { [LIVE]: 1, [REMOVED]: 0.3 }

/** Before the first tick, only the origin has the rumour. */
export function isSpreadingRumour(run: Run, node: number, frame = run.frame): boolean {
  if (frame.tick === 0) return node === ORIGIN
  return PHASE_BELIEFS[noteOf({ run, frame }, 'phase', node, node) ?? 0] === LIVE
}

export const rumour: Partial<Presenter> = {
  purposeOf: (kind) => (kind === 'request' ? 'rumour-request' : kind),

  describeHealth({ run, frame, t: { lists } }, node) {
    const note = (name: string): number | null => noteOf({ run, frame }, name, node, node)
    const phase = note('phase')
    return phase === null ? null : `${lists.phaseMeanings[phase]} · ${lists.misses(note('misses') ?? 0)}`
  },

  columns: ({ run, frame, t }) => ({
    headings: { value: t.lists.stamps.rumour, detail: t.lists.sent, state: t.lists.state },
    members: [ORIGIN],
    title: t.members.held,
    cells(observer) {
      const note = (name: string): number => noteOf({ run, frame }, name, observer, observer) ?? 0
      const state = t.lists.phases[note('phase')] ?? ''
      const belief = PHASE_BELIEFS[note('phase')] ?? UNKNOWN
      return { belief, detail: String(note('told')), state, brief: state }
    },
  }),

  sampledCells(stamp, { legend: { dots } }) {
    if (stamp === ABSENT) return { belief: UNKNOWN, state: dots.uninformed, brief: NOT_LISTED }
    return { belief: LIVE, state: dots.informed }
  },

  metric(source, entries) {
    const { lists } = entries
    const { shades } = source.t.picture
    const hasStopped = (node: number): boolean => lists.row(node, ORIGIN).belief === REMOVED
    const showsStopped = lists.hasNotes && idsUpTo(lists.frame.nodes).some(hasStopped)
    return {
      ...stateMetric(source, entries),
      shade: (node) => SHADES[lists.row(node, ORIGIN).belief] ?? 0,
      text: (node) => lists.row(node, ORIGIN).state,
      shadeKey: showsStopped ? shades.rumour : shades.informed,
    }
  },
}
