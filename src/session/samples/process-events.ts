/**
 * What follows from the schedule alone: which writes a node takes, and the actual state of a large cluster's
 * nodes. A sample says only who is up; the schedule says since when.
 */
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { NOT_YET, QUIT } from '../../sim/core/records/event.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { type FaultEvent, faultEventsOf, mergeFaultEvents } from '../../sim/trace/queries/fault-events.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import type { SampleStore } from './sample-store.ts'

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
