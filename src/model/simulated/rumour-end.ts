import type { Run } from '../../session/session.ts'
import { RUMOUR, spreadsRumour } from '../../session/topic/followed.ts'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { isSpreadingRumour } from '../presenters/rumour.ts'

/**
 * Whether a rumour has died out by the start of a round: no node has been spreading it for as long as a message can be
 * in flight. Waiting for the messages to stop would not work, because in pull mode the requests never do.
 */
export function isRumourOver(
  maySpreadAt: (round: number) => boolean,
  round: number,
  schedule: FaultSchedule,
): boolean {
  const { activeFaults, flightRounds, timeBase } = schedule
  const first = round - flightRounds
  for (let each = first; each <= round; each++) if (maySpreadAt(each)) return false
  const quietTick = first * timeBase.ticksPerRound
  if (activeFaults.some((one) => one.from >= quietTick && mayBringItBack(one))) return false
  // A paused or slow node may have the rumour in its inbox, unless that had died out before.
  const held = activeFaults.find(
    ({ fault, from, until }) =>
      (fault.kind === 'freeze' || fault.category === 'slowdown') &&
      from < round * timeBase.ticksPerRound &&
      until >= quietTick,
  )
  return !held || isRumourOver(maySpreadAt, Math.floor(held.from / timeBase.ticksPerRound), schedule)
}

/** A process starts with the rumour if it is the origin, or resumes from its old state. */
function mayBringItBack({ fault, action }: ActiveFault): boolean {
  if (fault.category !== 'process') return false
  const change = fault.change(action)
  if (change.does === 'restart') return change.memory || change.node === RUMOUR.member
  return change.does === 'join' || change.does === 'impersonate'
}

/** By schedule: a round by which the rumour had died out. The page asks on every frame, and the answer takes seeks. */
const deadRounds = new WeakMap<FaultSchedule, number>()

/** Whether the rumour has died out at a position of a full trace. */
export function hasDiedOutAt(run: Run, position: number): boolean {
  const { trace, protocol, schedule } = run
  if (!spreadsRumour(protocol)) return false
  const now = Math.floor(position / trace.ticksPerRound)
  if (now >= (deadRounds.get(schedule) ?? Infinity)) return true
  const isSpreadIn = (frame: Frame): boolean =>
    frame.up.some((up, node) => up === 1 && isSpreadingRumour(run, node, frame))
  if (position === run.frame.tick && isSpreadIn(run.frame)) return false
  const maySpreadAt = (round: number): boolean =>
    round < 0 ||
    trace.missing({ from: round, to: round }) !== null ||
    isSpreadIn(frameAt(trace, round * trace.ticksPerRound))
  const isOver = isRumourOver(maySpreadAt, now, schedule)
  if (isOver) deadRounds.set(schedule, now)
  return isOver
}
