/** Leads from a figure, a mark or an event to the step in which it happened. */

import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { Cursor } from '../player/cursor.ts'
import type { ViewStateStore } from '../view-state.ts'
import type { StepSource } from './happenings.ts'
import { type BeliefMoment, type Step, stepAt, stepOfChange, stepsOf, topicAbout } from './steps.ts'

/** A change of belief, or an event from the log. */
export interface Moment extends BeliefMoment {
  readonly kind?: string
  /** The end of an act, which need not change a belief. The first step that ends there or later is shown. */
  readonly position?: number
}

const BELIEF_EVENTS: ReadonlySet<string> = new Set<ClusterEvent['kind']>([
  'first-noticed',
  'declared',
  'all-noticed',
  'all-declared',
  'false-alarm',
  'recovered',
  'agreed',
])

function stepOf(source: StepSource, moment: Moment): Step | null {
  const { tick, node, kind, position } = moment
  if (position !== undefined) {
    const exact = node === undefined || kind === 'refuted' ? stepAt(source, position, topicAbout(node)) : null
    const steps = stepsOf(source, Math.floor(tick / source.trace.ticksPerRound), topicAbout(node))
    return exact ?? steps.find(({ after }) => after >= position) ?? null
  }
  return kind === undefined || BELIEF_EVENTS.has(kind) ? stepOfChange(source, moment) : null
}

/** Moves the cursor of a full trace to a moment's step, or to the end of its tick if it has none (a kill, for example). */
export async function goToStep(
  { cursor, viewState }: { readonly cursor: Cursor; readonly viewState: ViewStateStore },
  source: StepSource,
  moment: Moment,
  isWanted: () => boolean,
): Promise<void> {
  const { tick, node } = moment
  await cursor.reach(tick + 1, isWanted, (reached) => {
    if (!isWanted()) return
    // A lesson may hold the cursor before the moment.
    if (reached <= tick) return cursor.arrive(reached, 'other')
    if (node !== undefined) viewState.dispatch({ type: 'highlight', member: node })
    const step = stepOf(source, moment)
    if (step === null) return cursor.arrive(reached, 'other')
    if (node !== undefined) {
      viewState.dispatch({ type: 'follow', update: null })
      cursor.store.set({ followsFocus: true })
    }
    cursor.arrive(step.after, 'message')
  })
}
