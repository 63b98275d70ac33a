/**
 * Applies the events that end a window: injected faults, operator commands, clock changes, the ends of pauses
 * and nodes that quit.
 */

import type { MessageOperation, ProcessChange } from '../../core/actions/fault.ts'
import type { FaultSchedule } from '../../core/actions/schedule.ts'
import { clockChangesOf, createEventQueue, scheduledEventsOf } from '../../core/actions/scheduled-events.ts'
import {
  COPIED,
  CRASHED,
  DROP,
  faultReasonCode,
  GARBLED,
  headWord,
  KILLED,
  MANUAL_COPY,
  MOVED,
  TOUCH,
} from '../../core/records/event.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { InboxChange, NodeOpening } from '../tick-window.ts'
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
  persistsState?: boolean,
): ScheduledEvents {
  const { nodes, pauses } = roster
  const injectMessageFault = createMessageFaultInjector(roster, traffic, writer)
  const events = createEventQueue(scheduledEventsOf(schedule, persistsState), firstTick)
  const clockChanges = createEventQueue(clockChangesOf(schedule), firstTick)
  return {
    nextTick() {
      const nextQuit = nodes.reduce(
        (first, { up, quitTick }) => (up ? Math.min(first, quitTick) : first),
        NEVER,
      )
      return Math.min(events.nextTick, clockChanges.nextTick, pauses.nextEnd(), nextQuit)
    },
    applyDue(now) {
      pauses.endDue(now)
      roster.quitDue(now)
      for (let due = clockChanges.take(now); due !== null; due = clockChanges.take(now))
        roster.wake(due.node, now)
      for (let event = events.take(now); event !== null; event = events.take(now)) {
        const { change, touch, kind } = event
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
  const status = roster.nodes[node] as NodeStatus
  const { up } = status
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
    case 'impersonate':
      if (up) end(node, KILLED, tick)
      status.identity = change.as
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
    case 'write':
      if (up && !isFrozen) return { node, writes: { key: change.key, value: change.value } }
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

// Drops, delays, duplicates or corrupts a single in-flight message.

/**
 * Applies a fault to one in-flight message: in the traffic table, in the trace and, through an order, in the
 * receiver's inbox. Delivered and unknown messages are ignored, and streams are never duplicated or
 * corrupted. `reason` identifies the fault.
 */
type InjectMessageFault = (touch: MessageOperation, reason: number, now: number) => void

function createMessageFaultInjector(
  roster: Roster,
  traffic: Traffic,
  writer: TraceWriter,
): InjectMessageFault {
  return (touch, reason, now) => {
    const found = traffic.take(touch.from, touch.seq)
    if (found === null) return
    const { row, dueTick } = found
    const { from, seq, to, life } = row
    const isStream = row.isStream === 1
    const editInbox = (change: InboxChange): void => {
      if (roster.isAlive(to, life)) roster.orders.edit(to, { from, seq, ...change })
    }
    const move = (tick: number): void => {
      traffic.post(tick, row)
      if (tick === dueTick) return
      writer.note(now, headWord(TOUCH, to, MOVED), from, seq, tick)
      editInbox({ does: 'move', dueTick: tick })
    }
    const copy = (tick: number): void => {
      const copySeq = seq + MANUAL_COPY
      if (isStream || seq >= MANUAL_COPY || traffic.has(from, copySeq)) return
      traffic.post(tick, { ...row, seq: copySeq })
      writer.note(now, headWord(TOUCH, to, COPIED), from, copySeq, tick)
      editInbox({ does: 'copy', dueTick: tick })
    }
    switch (touch.does) {
      case 'drop':
        writer.note(now, headWord(DROP, to, reason), from, seq)
        editInbox({ does: 'drop' })
        break
      case 'deliver':
        move(now)
        break
      case 'delay':
        move(addTicks(dueTick, touch.ticks))
        break
      case 'duplicate':
        move(dueTick)
        copy(addTicks(dueTick, touch.ticks))
        break
      case 'flip':
        move(dueTick)
        if (isStream) break
        writer.note(now, headWord(TOUCH, to, GARBLED), from, seq, dueTick)
        editInbox({ does: 'flip', subject: touch.subject, bit: touch.bit })
    }
  }
}

function addTicks(tick: number, ticks: number): number {
  return Math.min(NEVER - 1, tick + ticks)
}
