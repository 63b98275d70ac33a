/**
 * Applies the events that end a window: injected faults, operator commands, clock changes, the ends of pauses
 * and nodes that quit.
 */
import { NEVER } from '../../core/clock.ts'
import { reasonOf } from '../../core/event.ts'
import { clockTurnsOf, incidentsOf } from '../../core/incident.ts'
import type { Plan } from '../../core/plan.ts'
import type { Opening } from '../tick-window.ts'
import { createComing } from './coming.ts'
import type { Ledger } from './ledger.ts'
import { changeProcess } from './process-change.ts'
import type { Roster } from './roster.ts'
import { createTouching } from './touching.ts'
import type { Traffic } from './traffic.ts'

/** The events that no window may span. */
export interface Breaks {
  /** The tick of the next event, or NEVER. */
  nextTick(): number
  /**
   * Applies the events due at `now`. Stops early and returns the opening of a node that must leave or run an
   * operator command.
   */
  applyDue(now: number): Opening | null
}

/** Queues the events from `firstTick` on. */
export function createBreaks(
  plan: Plan,
  roster: Roster,
  traffic: Traffic,
  ledger: Ledger,
  firstTick: number,
): Breaks {
  const { nodes, pauses } = roster
  const injectMessageFault = createTouching(roster, traffic, ledger)
  const incidents = createComing(incidentsOf(plan), firstTick)
  const clockChanges = createComing(clockTurnsOf(plan), firstTick)
  return {
    nextTick() {
      const nextQuit = nodes.reduce(
        (first, { up, quitTick }) => (up ? Math.min(first, quitTick) : first),
        NEVER,
      )
      return Math.min(incidents.nextTick, clockChanges.nextTick, pauses.nextEnd(), nextQuit)
    },
    applyDue(now) {
      pauses.endDue(now)
      roster.quitDue(now)
      for (let turn = clockChanges.take(now); turn !== null; turn = clockChanges.take(now))
        roster.wake(turn.node, now)
      for (let incident = incidents.take(now); incident !== null; incident = incidents.take(now)) {
        const { change, touch, kind } = incident
        if (touch) injectMessageFault(touch, reasonOf(kind), now)
        const opening = change ? changeProcess(roster, change, now) : null
        if (opening !== null) return opening
      }
      return null
    },
  }
}
