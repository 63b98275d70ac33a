/** The moment that a visitor sees first, and that Start over returns to. */
import { sameScenario } from '../sim/core/same-scenario.ts'
import { defaultScenario, type Run } from './session.ts'
import { explicitMember } from './topic/topic-reducer.ts'

/** At this tick every list is full, and the next message has rows that win and rows that lose. */
export const OPENING = { nodes: 5, tick: 40 } as const

/** Whether the run rests at that moment as it opens, in the graph and with nothing selected, as opposed to passing through it. */
export function showsOpening({ frame, player, viewState, schedule, registry }: Run): boolean {
  if (frame.tick !== OPENING.tick || explicitMember(viewState.get(), frame.nodes) !== null) return false
  const { view, arrange } = viewState.get()
  if ((view || 'graph') !== 'graph' || arrange !== 'links') return false
  const { playing, lastMove, cursorTick } = player.store.get()
  if (playing || lastMove !== 'other' || cursorTick !== frame.tick) return false
  return sameScenario(schedule.scenario, defaultScenario(registry, OPENING.nodes))
}
