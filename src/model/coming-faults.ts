/** Finds the faults that are scheduled after the cursor, as after going back in time. */

import type { UndoStep } from '../session/branches.ts'
import { isEmbedded } from '../session/page-parts.ts'
import type { Run } from '../session/session.ts'
import { isTruthHidden } from '../session/view-as.ts'
import { visitOf } from '../session/visits.ts'
import { type ActiveFault, actionEndTick } from '../sim/core/actions/active-fault.ts'
import { canAddNode } from '../sim/core/actions/schedule.ts'
import { recordKey } from '../sim/core/same-scenario.ts'
import { isRunning } from '../sim/trace/frame.ts'
import { transitionsOf } from '../sim/trace/queries/process-events.ts'
import { recentFlights } from './simulated/messages-in-flight.ts'

export interface ComingFaults {
  /** In order of time. The actions that end a fault, such as a heal, are not among them. */
  readonly faults: readonly ActiveFault[]
  /** Removes them and their ends as one undo step. Joins stay, and so do the ends of the faults in force. */
  remove(): Promise<unknown>
}

export function comingFaults(run: Run): ComingFaults {
  const coming = isTruthHidden(run) || run.isOpening ? [] : run.schedule.activeFaults.filter(isComing(run))
  const removed = coming.length > 0 ? withoutKept(run, coming).filter(isListable(run)) : []
  return {
    faults: removed.length > 0 ? withoutEnds(run, removed).filter(canHappen(run)) : [],
    remove: () => run.revise(removed.map(({ action }) => ({ old: action, next: null }))),
  }
}

function isComing({ frame }: Run): (one: ActiveFault) => boolean {
  // A client's write is no fault. The Loss slider acts without advancing, and already shows a loss that starts now.
  return ({ fault, from }) =>
    fault.table === undefined && (fault.kind === 'loss' ? from > Math.ceil(frame.tick) : from >= frame.tick)
}

/** The faults of a lesson or an embedded run are its author's story, which the list would give away. */
function isListable({ store, viewState }: Run): (one: ActiveFault) => boolean {
  const state = store.get()
  if (!visitOf(state, 'lesson') && !isEmbedded(viewState.get())) return () => true
  const opensRun = ({ change, isRerun }: UndoStep): boolean => change === null && !isRerun
  const steps = state.history.slice(state.history.findLastIndex(opensRun) + 1)
  const own = new Set(steps.flatMap(({ change }) => change?.added ?? []).map(recordKey))
  return ({ action }) => own.has(recordKey(action))
}

/** A fault does nothing if its node is down by then, or if its message's sender has stopped without sending it. */
function canHappen(run: Run): (one: ActiveFault) => boolean {
  const { schedule, frame } = run
  const transitions = transitionsOf(schedule)
  const runsUntil = (node: number, endTick: number): boolean =>
    isRunning(frame, node) ||
    transitions.some(
      ({ tick, change, after }) =>
        change.node === node && after === 'up' && frame.tick <= tick && tick <= endTick,
    )
  const idle = transitions.filter(({ before, after }) => before === 'down' && after === 'down')
  const idleFaults = new Set(idle.map(({ index }) => schedule.activeFaults[index]))
  return (one) => {
    // No node is up before the first tick.
    if (one.fault.category !== 'message' || frame.tick === 0) return !idleFaults.has(one)
    const { from, seq } = one.fault.touch(one.action)
    return (
      runsUntil(from, one.from) ||
      recentFlights(run).some((flight) => flight.from === from && flight.seq === seq)
    )
  }
}

function isRecovery({ fault, action }: ActiveFault): boolean {
  if (fault.category === 'slowdown') return fault.every(action) === 1
  return (
    fault.category === 'recovery' || (fault.category === 'process' && fault.change(action).does === 'thaw')
  )
}

/** Leaves out what only ends a fault. A restart does, unless it replaces a running process. */
function withoutEnds({ schedule }: Run, actions: readonly ActiveFault[]): ActiveFault[] {
  const restarts = transitionsOf(schedule).filter(
    ({ change, before }) => change.does === 'restart' && before !== 'up',
  )
  const repairs = new Set(restarts.map(({ index }) => schedule.activeFaults[index]))
  return actions.filter((one) => !isRecovery(one) && !repairs.has(one))
}

/** Leaves out the joins, and the first action that ends each fault in force. */
function withoutKept({ frame, schedule }: Run, coming: readonly ActiveFault[]): ActiveFault[] {
  // No node is up before the first tick.
  const down = new Set(
    frame.tick === 0 ? schedule.absent : [...frame.up.keys()].filter((node) => frame.up[node] !== 1),
  )
  let lasting = schedule.activeFaults.filter(({ from, until }) => from < frame.tick && frame.tick <= until)

  const endsLastingFault = ({ fault, action }: ActiveFault): boolean => {
    const open = lasting.filter((one) => action.at < actionEndTick(one.action, one.fault))
    lasting = open.filter((one) => !fault.ends?.(action, one.action, one.fault))
    return lasting.length < open.length
  }
  const isKept = (one: ActiveFault): boolean => {
    if (isRecovery(one)) return endsLastingFault(one)
    if (one.fault.category !== 'process') return false
    const change = one.fault.change(one.action)
    if (change.does === 'restart') return down.delete(change.node) || endsLastingFault(one)
    return canAddNode(change) && (down.delete(change.node) || change.does === 'join')
  }
  return coming.filter((one) => !isKept(one))
}
