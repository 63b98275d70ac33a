/**
 * Applies the events that end a window: injected faults, operator commands, clock changes, the ends of pauses
 * and nodes that quit.
 */
import { NEVER } from '../../core/clock.ts'
import { CRASHED, faultReasonCode, KILLED } from '../../core/event.ts'
import type { ProcessChange } from '../../core/fault.ts'
import type { FaultSchedule } from '../../core/schedule.ts'
import { clockChangesOf, scheduledEventsOf } from '../../core/scheduled-events.ts'
import { createEventQueue } from '../event-queue.ts'
import type { NodeOpening } from '../tick-window.ts'
import { createMessageFaultInjector } from './message-faults.ts'
import type { NodeStatus, Roster } from './roster.ts'
import type { TraceWriter } from './trace-writer.ts'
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
  schedule: FaultSchedule,
  roster: Roster,
  traffic: Traffic,
  writer: TraceWriter,
  firstTick: number,
): ScheduledEvents {
  const { nodes, pauses } = roster
  const injectMessageFault = createMessageFaultInjector(roster, traffic, writer)
  const incidents = createEventQueue(scheduledEventsOf(schedule), firstTick)
  const clockChanges = createEventQueue(clockChangesOf(schedule), firstTick)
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

/**
 * Applies a process change. Returns an opening if the node must run in order to leave or execute a command.
 */
export function applyProcessChange(roster: Roster, change: ProcessChange, tick: number): NodeOpening | null {
  const { pauses, end, startProcess } = roster
  const { node } = change
  const account = roster.nodes[node] as NodeStatus
  const { up } = account
  const isFrozen = pauses.isFrozen(node)
  switch (change.does) {
    case 'kill':
    case 'crash':
      if (up) end(node, change.does === 'crash' ? CRASHED : KILLED, tick)
      break
    case 'restart':
      if (up) end(node, KILLED, tick)
      startProcess(node, tick, change.memory ? { memory: true } : {})
      break
    case 'pose':
      if (up) end(node, KILLED, tick)
      account.identity = change.as
      startProcess(node, tick)
      break
    case 'join':
      if (!up) startProcess(node, tick, { through: change.through })
      // Pending inbox edits wait for the window in which the node reads.
      else if (!isFrozen) return { node, joins: change.through }
      break
    case 'remove':
      if (up && !isFrozen) return { node, removes: change.member }
      break
    case 'freeze':
      if (up) pauses.freeze(node, freezeEnd(tick, change.forTicks), tick)
      break
    case 'thaw':
      if (up && isFrozen) pauses.resume(node, tick)
      break
    case 'leave':
      // A paused or stopped process cannot announce that it leaves.
      if (up && !isFrozen) return { ...roster.opening(node), leaves: true }
  }
  return null
}

function freezeEnd(tick: number, forTicks: number): number {
  return forTicks === 0 ? NEVER : Math.min(NEVER, tick + forTicks)
}
