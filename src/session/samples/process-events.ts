/**
 * What follows from the schedule alone: which writes a node takes, and the actual state of a large cluster's
 * nodes. A sample says only who is up; the schedule says since when.
 */
import { type ActiveFault, actionEndTick } from '../../sim/core/active-fault.ts'
import { NEVER } from '../../sim/core/clock.ts'
import { CRASHED, KILLED, LEFT, NOT_YET, QUIT } from '../../sim/core/event.ts'
import type { ProcessChange } from '../../sim/core/fault.ts'
import type { FaultSchedule } from '../../sim/core/schedule.ts'
import { type Truth, truthAfter } from '../../sim/core/truth.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { type FaultEvent, faultEventsOf, mergeFaultEvents } from '../../sim/trace/queries/fault-events.ts'
import type { SampleStore } from './sample-store.ts'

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
function transitionsOf({ activeFaults, absent }: FaultSchedule): readonly Transition[] {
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

/**
 * Returns the log's events that only the schedule knows: faults, and clients' writes and deletes. A node that
 * is down or paused takes no write, so that one is left out.
 */
export function scheduledEventsOf(schedule: FaultSchedule): readonly FaultEvent[] {
  const { activeFaults } = schedule
  const writes = transitionsOf(schedule)
    .filter(({ change, before }) => change.does === 'write' && before === 'up')
    .map(
      ({ tick, index }): FaultEvent => ({
        kind: 'fault-begun',
        tick,
        index,
        activeFault: activeFaults[index] as ActiveFault,
      }),
    )
  return mergeFaultEvents(faultEventsOf(activeFaults), writes)
}

/** Fills in a frame's per-node state as of the last whole round at its position. */
export function readNodeStates(
  frame: Frame,
  store: SampleStore,
  { absent, timeBase }: FaultSchedule,
  events: readonly ClusterEvent[],
): void {
  const round = Math.floor(frame.tick / timeBase.ticksPerRound)
  const sample = store.at(round)
  if (sample === null) return
  const { up, sinceTick, reason, frozen, frozenTick } = frame
  up.set(sample.up)
  for (const values of [sinceTick, frozen, frozenTick]) values.fill(0)
  // A node that is down without a scheduled cause has quit by itself.
  reason.fill(QUIT)
  for (const node of absent) reason[node] = NOT_YET
  for (const event of events) {
    if (event.tick >= round * timeBase.ticksPerRound || event.kind === 'agreed') break
    const { kind, node, tick } = event
    frozen[node] = Number(kind === 'froze' && up[node] === 1)
    if (kind === 'froze') frozenTick[node] = tick
    else if (kind !== 'resumed') {
      sinceTick[node] = tick
      reason[node] = event.kind === 'down' ? event.reason : QUIT
    }
  }
  for (let node = up.indexOf(0); node >= 0; node = up.indexOf(0, node + 1)) {
    if (reason[node] !== QUIT) continue
    let first = round
    while (store.at(first - 1)?.up[node] === 0) first--
    sinceTick[node] = first * timeBase.ticksPerRound
  }
}
