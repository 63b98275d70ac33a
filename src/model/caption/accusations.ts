/** The caption's facts about running members that are wrongly presumed dead. */

import { range } from 'd3'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { isFailed, SUSPECT } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { presenterFor } from '../presenters/registry.ts'
import { createVerdictCheck } from '../verdicts.ts'

/** Returns the running members, other than `focus`, that some running node wrongly presumes dead. */
export function presumedDeadBesides(run: Run, focus: number | null): number[] {
  const isWrong = createWrongVerdictTest(run)
  const running = range(run.frame.nodes).filter((node) => isRunning(run.frame, node))
  return running.filter((member) => member !== focus && running.some((observer) => isWrong(observer, member)))
}

/** Whether a node wrongly presumes any member dead. */
export function presumesAnyDead(run: Run, observer: number): boolean {
  const isWrong = createWrongVerdictTest(run)
  return range(run.frame.nodes).some((member) => isWrong(observer, member))
}

/** Whether a member has raised its incarnation above that of every suspicion that is held of it. */
export function hasRefutedAll({ frame, protocol }: Run, member: number): boolean {
  const { nodes, beliefs, stamps } = frame
  const own = stamps[member * nodes + member] as number
  const suspicions = range(nodes)
    .filter((node) => isRunning(frame, node) && beliefs[node * nodes + member] === SUSPECT)
    .map((node) => stamps[node * nodes + member] as number)
  return (
    presenterFor(protocol).suspicionOf !== undefined &&
    suspicions.length > 0 &&
    suspicions.every((stamp) => stamp < own)
  )
}

/** Whether a member of Redis Cluster has resumed too recently for all to have cleared its FAIL. */
export function isHeldAfterPause({ trace, frame, protocol, schedule }: Run, member: number): boolean {
  if (!presenterFor(protocol).countsReports) return false
  const last = outagesAt(trace, frame.tick).findLast(({ node }) => node === member)
  if (last?.kind !== 'pause' || last.endTick === null) return false
  const sinceMs = clockAt(frame.tick, schedule.timeBase) - clockAt(last.endTick, schedule.timeBase)
  // The mark is kept for two timeouts, and the pong that clears it may take another.
  return sinceMs <= 3 * Number(schedule.scenario.params.nodeTimeoutMs)
}

/** Says how the latest fault that delays messages does so; null if none is in force. */
export function describeDelay({ schedule, frame }: Run, { narration, format }: Messages): string | null {
  const delay = schedule.activeFaults.findLast(
    ({ fault, from, until }) => fault.category === 'delay' && from < frame.tick && frame.tick <= until,
  )
  if (!delay) return null
  const { kind, from, to, minTicks, maxTicks } = delay.action
  if (kind !== 'latency' || from !== '' || to !== '') return narration.someDelayed
  const [minMs = 0, maxMs = 0] = [minTicks, maxTicks].map((ticks) =>
    clockAt(Number(ticks), schedule.timeBase),
  )
  const isTooLong = minMs > Number(schedule.scenario.params.tFailMs)
  return narration.delayed(format.exactSeconds(minMs), format.exactSeconds(maxMs), isTooLong)
}

function createWrongVerdictTest(run: Run): (observer: number, member: number) => boolean {
  const { frame } = run
  const checkVerdict = createVerdictCheck(run, frame)
  return (observer, member) => {
    const belief = frame.beliefs[observer * frame.nodes + member] as number
    return isFailed(belief) && checkVerdict(observer, member, belief) === 'running'
  }
}
