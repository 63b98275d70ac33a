/** The scheduled events that the coordinator must apply itself: instantaneous faults and clock changes. */
import { NEVER } from './clock.ts'
import type { ProcessChange, Touch } from './fault.ts'
import type { Plan } from './plan.ts'
import { endOf, type Span } from './span.ts'

/** A change to a process or to an in-flight message. */
export interface Incident {
  readonly at: number
  /** The fault's kind. */
  readonly kind: string
  readonly change: ProcessChange | null
  readonly touch: Touch | null
}

/** A tick at which a node must be woken because a clock fault starts or ends. */
export interface ClockTurn {
  readonly at: number
  readonly node: number
}

/** Returns the process and message events, in action order. */
export function incidentsOf({ activeFaults }: Plan): readonly Incident[] {
  return activeFaults.flatMap(({ action, fault }): readonly Incident[] => {
    const { at, kind } = action
    if (fault.question === 'life') return [{ at, kind, change: fault.change(action), touch: null }]
    if (fault.question === 'flight') return [{ at, kind, change: null, touch: fault.touch(action) }]
    return []
  })
}

/** Returns the clock changes, in tick order. */
export function clockTurnsOf({ activeFaults }: Plan): readonly ClockTurn[] {
  return activeFaults.flatMap(changesOf).sort((a, b) => a.at - b.at)
}

/** Returns the tick at which a node that is frozen at `tick` resumes by itself, or NEVER. */
export function thawTick({ activeFaults }: Plan, node: number, tick: number): number {
  const last = activeFaults.findLast((span) => span.from < tick && isFreezeOf(span, node))
  return last ? endOf(last.action, last.fault) : NEVER
}

function changesOf({ action, fault, from, until }: Span): readonly ClockTurn[] {
  if (fault.question !== 'clock' || until <= from) return []
  const node = fault.node(action)
  return [from, until].filter((tick) => tick < NEVER).map((at) => ({ at, node }))
}

function isFreezeOf({ action, fault }: Span, node: number): boolean {
  if (fault.question !== 'life') return false
  const change = fault.change(action)
  return change.does === 'freeze' && change.node === node
}
