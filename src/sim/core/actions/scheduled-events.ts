/** The scheduled events that the coordinator must apply itself: instantaneous faults and clock changes. */

import { NEVER } from '../time/clock.ts'
import { type ActiveFault, actionEndTick } from './active-fault.ts'
import type { MessageOperation, ProcessChange } from './fault.ts'
import type { FaultSchedule } from './schedule.ts'

/** A change to a process or to an in-flight message. */
export interface ScheduledEvent {
  readonly at: number
  /** The fault's kind. */
  readonly kind: string
  readonly change: ProcessChange | null
  readonly touch: MessageOperation | null
}

/** A tick at which a node must be woken because a clock fault starts or ends. */
export interface ClockChange {
  readonly at: number
  readonly node: number
}

/** Returns the process and message events, in action order. `persistsState` is the protocol's. */
export function scheduledEventsOf(
  { activeFaults }: FaultSchedule,
  persistsState = false,
): readonly ScheduledEvent[] {
  const applied = (change: ProcessChange): ProcessChange =>
    persistsState && change.does === 'restart' ? { ...change, memory: true } : change
  return activeFaults.flatMap(({ action, fault }): readonly ScheduledEvent[] => {
    const { at, kind } = action
    if (fault.category === 'process')
      return [{ at, kind, change: applied(fault.change(action)), touch: null }]
    if (fault.category === 'message') return [{ at, kind, change: null, touch: fault.touch(action) }]
    return []
  })
}

/** Returns the clock changes, in tick order. */
export function clockChangesOf({ activeFaults }: FaultSchedule): readonly ClockChange[] {
  return activeFaults.flatMap(changesOf).sort((a, b) => a.at - b.at)
}

/** Returns the tick at which a node that is frozen at `tick` resumes by itself, or NEVER. */
export function thawTick({ activeFaults }: FaultSchedule, node: number, tick: number): number {
  const last = activeFaults.findLast(
    (activeFault) => activeFault.from < tick && isFreezeOf(activeFault, node),
  )
  return last ? actionEndTick(last.action, last.fault) : NEVER
}

function changesOf({ action, fault, from, until }: ActiveFault): readonly ClockChange[] {
  if (fault.category !== 'clock' || until <= from) return []
  const node = fault.node(action)
  return [from, until].filter((tick) => tick < NEVER).map((at) => ({ at, node }))
}

function isFreezeOf({ action, fault }: ActiveFault, node: number): boolean {
  if (fault.category !== 'process') return false
  const change = fault.change(action)
  return change.does === 'freeze' && change.node === node
}

// A read-once queue of events sorted by tick.

export interface EventQueue<Item> {
  /** The tick of the next event, or NEVER. */
  readonly nextTick: number
  /** Removes and returns the next event if it is due by `tick`. */
  take(tick: number): Item | null
}

/** Creates a queue of the items at or after `now`. `items` must be sorted by tick. */
export function createEventQueue<Item extends { readonly at: number }>(
  items: readonly Item[],
  now: number,
): EventQueue<Item> {
  let next = 0
  while ((items[next]?.at ?? NEVER) < now) next++
  return {
    get nextTick() {
      return items[next]?.at ?? NEVER
    },
    take(tick) {
      const item = items[next]
      if (item === undefined || item.at > tick) return null
      next++
      return item
    },
  }
}
