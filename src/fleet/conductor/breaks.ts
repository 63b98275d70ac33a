/**
 * Applies the events that end a window: injected faults, operator commands, clock changes, the ends of pauses
 * and nodes that quit.
 */
import { NEVER } from '../../core/clock.ts'
import { faultReasonCode } from '../../core/event.ts'
import { clockChangesOf, scheduledEventsOf } from '../../core/incident.ts'
import type { FaultSchedule } from '../../core/plan.ts'
import type { NodeOpening } from '../tick-window.ts'
import { createEventQueue } from './coming.ts'
import type { TraceWriter } from './ledger.ts'
import { applyProcessChange } from './process-change.ts'
import type { Roster } from './roster.ts'
import { createMessageFaultInjector } from './touching.ts'
import type { Traffic } from './traffic.ts'

/** The events that no window may span. */
export interface ScheduledEvents {
  /** The tick of the next event, or NEVER. */
  nextTick(): number
  /**
   * Applies the events due at `now`. Stops early and returns the opening of a node that must leave or run an
   * operator command.
   */
  applyDue(now: number): NodeOpening | null
}

/** Queues the events from `firstTick` on. */
export function createScheduledEvents(
  plan: FaultSchedule,
  roster: Roster,
  traffic: Traffic,
  ledger: TraceWriter,
  firstTick: number,
): ScheduledEvents {
  const { nodes, pauses } = roster
  const injectMessageFault = createMessageFaultInjector(roster, traffic, ledger)
  const incidents = createEventQueue(scheduledEventsOf(plan), firstTick)
  const clockChanges = createEventQueue(clockChangesOf(plan), firstTick)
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
        if (touch) injectMessageFault(touch, faultReasonCode(kind), now)
        const opening = change ? applyProcessChange(roster, change, now) : null
        if (opening !== null) return opening
      }
      return null
    },
  }
}
