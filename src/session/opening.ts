/** The moment that a visitor sees first, and that Start over returns to. */
import { sameScenario } from '../sim/core/same-scenario.ts'
import { defaultScenario } from './default-scenario.ts'
import type { Run } from './session.ts'
import { explicitMember } from './topic/topic-reducer.ts'

/** At this tick every list is full, and the next message has rows that win and rows that lose. */
export const OPENING = { nodes: 5, tick: 40 } as const

/** Whether the graph shows the opening run, at any position, and no member has been chosen. */
export function isOpeningRun({ frame, viewState, schedule, registry }: Run): boolean {
  if (frame.nodes !== OPENING.nodes || explicitMember(viewState.get(), frame.nodes) !== null) return false
  const { view, arrange } = viewState.get()
  if ((view || 'graph') !== 'graph' || arrange !== 'links') return false
  return sameScenario(schedule.scenario, defaultScenario(registry, OPENING.nodes))
}

/** Whether that run rests at its opening moment, as opposed to passing through it. */
export function showsOpening(run: Run): boolean {
  const { playing, lastMove, cursorTick } = run.player.store.get()
  const isResting = !playing && lastMove === 'other' && cursorTick === run.frame.tick
  return isResting && cursorTick === OPENING.tick && isOpeningRun(run)
}
