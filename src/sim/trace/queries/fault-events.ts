/**
 * Derives log events from the schedule for faults that leave none in the trace: slow nodes, clock faults and
 * link faults.
 */

import { type ActiveFault, actionEndTick } from '../../core/actions/active-fault.ts'
import type { Fault } from '../../core/actions/fault.ts'
import { inMemberSet } from '../../core/members/member-set.ts'
import { NEVER } from '../../core/time/clock.ts'

export interface FaultEvent {
  readonly kind: 'fault-begun' | 'fault-over'
  readonly tick: number
  readonly activeFault: ActiveFault
  /** Its index in the schedule. */
  readonly index: number
}

const TRACED_FAULTS: ReadonlySet<Fault['category']> = new Set(['process', 'message'])

/**
 * Returns the starts and ends of faults in tick order. A fault that another action ends gets no end event;
 * that action has its own.
 */
export function faultEventsOf(activeFaults: readonly ActiveFault[]): readonly FaultEvent[] {
  const events: FaultEvent[] = []
  activeFaults.forEach((activeFault, index) => {
    const { action, fault, from, until } = activeFault
    if (TRACED_FAULTS.has(fault.category)) return
    events.push({ kind: 'fault-begun', tick: from, activeFault, index })
    const ends = until > from && until < NEVER && until === actionEndTick(action, fault)
    if (ends) events.push({ kind: 'fault-over', tick: until, activeFault, index })
  })
  // The sort is stable, so an end stays before a start at the same tick.
  return events.sort((a, b) => a.tick - b.tick)
}

/** Whether a fault affects a node. One that names no node, or partitions the whole cluster, affects all. */
export function faultAffects({ action, fault }: ActiveFault, node: number): boolean {
  let named = false
  for (const field of fault.fields) {
    const value = action[field.name]
    if (field.kind === 'number' && field.unit === 'member') {
      named = true
      if (value === node) return true
    } else if (field.kind === 'members' && !field.proper) {
      named = true
      if (inMemberSet(value as string, node)) return true
    }
  }
  return !named
}

/** Merges two lists sorted by tick. Within a tick, fault events come first. */
export function mergeFaultEvents<Item extends { readonly tick: number }>(
  faults: readonly FaultEvent[],
  events: readonly Item[],
): readonly (FaultEvent | Item)[] {
  if (faults.length === 0) return events
  const all: (FaultEvent | Item)[] = []
  let next = 0
  for (const item of events) {
    for (let fault = faults[next]; fault && fault.tick <= item.tick; fault = faults[++next]) all.push(fault)
    all.push(item)
  }
  for (; next < faults.length; next++) all.push(faults[next] as FaultEvent)
  return all
}
