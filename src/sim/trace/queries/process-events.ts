/** The starts, ends and pauses of processes, as far as they follow from the schedule. */
import { actionEndTick } from '../../core/actions/active-fault.ts'
import type { ProcessChange } from '../../core/actions/fault.ts'
import type { FaultSchedule } from '../../core/actions/schedule.ts'
import { type Truth, truthAfter } from '../../core/members/truth.ts'
import { CRASHED, KILLED, LEFT } from '../../core/records/event.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { ClusterEvent } from './cluster-event.ts'

const REASONS: Readonly<Record<string, number>> = { crash: CRASHED, leave: LEFT }

interface Transition {
  readonly tick: number
  readonly change: ProcessChange
  /** The index of the action that causes it. */
  readonly index: number
  readonly before: Truth
  readonly after: Truth
}

/** Returns a schedule's process changes in the order in which they apply, with their effect on the node. */
export function transitionsOf({ activeFaults, absent }: FaultSchedule): readonly Transition[] {
  type Scheduled = Omit<Transition, 'before' | 'after'>
  const pauseEnds: Scheduled[] = []
  const injected: Scheduled[] = []
  for (const [index, { fault, action, from, until }] of activeFaults.entries()) {
    if (fault.category !== 'process') continue
    const change = fault.change(action)
    injected.push({ tick: from, change, index })
    if (change.does === 'freeze' && until < NEVER && until === actionEndTick(action, fault))
      pauseEnds.push({ tick: until, change: { does: 'thaw', node: change.node }, index })
  }
  const truths = new Map<number, Truth>([...absent].map((node) => [node, 'down']))
  // As in the engines, a pause ends before the actions of the same tick.
  const ordered = [...pauseEnds, ...injected].sort((a, b) => a.tick - b.tick)
  return ordered.map((one) => {
    const before = truths.get(one.change.node) ?? 'up'
    const after = truthAfter(before, one.change)
    truths.set(one.change.node, after)
    return { ...one, before, after }
  })
}

/** Returns the starts, ends and pauses of processes that a schedule causes, in tick order. */
export function processEventsOf(schedule: FaultSchedule): readonly ClusterEvent[] {
  const events: ClusterEvent[] = []
  for (const { tick, change, before, after } of transitionsOf(schedule)) {
    const { node, does } = change
    const isReplaced = does === 'restart' || does === 'impersonate'
    if (before !== 'down' && (after === 'down' || isReplaced))
      events.push({ kind: 'down', tick, node, reason: REASONS[does] ?? KILLED, stages: 0 })
    if (after === 'up' && (before === 'down' || isReplaced)) events.push({ kind: 'up', tick, node })
    else if (after === 'up' && before === 'frozen') events.push({ kind: 'resumed', tick, node })
    else if (after === 'frozen' && before === 'up') events.push({ kind: 'froze', tick, node, stages: 0 })
  }
  return events
}
