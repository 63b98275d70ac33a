/** Finds why a running member's news did not come in time, where the run shows it. */
import { sum } from 'd3'
import type { LateNews } from '../../locales/en/narration.ts'
import type { Run } from '../../session/session.ts'
import { faultReasonCode, GONE } from '../../sim/core/records/event.ts'
import { createRoundIndex, perTrace } from '../../sim/trace/derived.ts'
import type { BeliefChange } from '../../sim/trace/queries/failure-record.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import { verdictsAbout } from '../../sim/trace/queries/verdicts.ts'
import { readEvents } from '../../sim/trace/reader.ts'

/** Bounds the work, since the caption is read often. */
const MAX_VERDICT_AGE_ROUNDS = 40
/** How long a node is taken to have waited, if the protocol has no fixed timeout. */
const WAITED_ROUNDS = 8
/** A smaller share of messages that did not arrive hardly slows gossip down. */
const MIN_SHARE = 0.15

/** Explains the latest false positive that still holds about a member. */
export function readLateNews(run: Run, member: number): LateNews | null {
  const { trace, frame, schedule, protocol } = run
  const { params, code } = schedule.scenario
  const fromTick = frame.tick - MAX_VERDICT_AGE_ROUNDS * trace.ticksPerRound
  const verdict = verdictsAbout(trace, member, fromTick, frame.tick).findLast(
    ({ kind, endTick }) => kind === 'false-positive' && endTick === null,
  )
  // A script may give a member up for any reason.
  if (!verdict || code) return null
  const timeoutRounds =
    protocol.bySilence && typeof params.tFailMs === 'number' ? params.tFailMs / params.roundMs : null
  const waitTick = verdict.tick - (timeoutRounds ?? WAITED_ROUNDS) * trace.ticksPerRound
  if (mayFollowRestart(run, verdict, waitTick))
    return holdsOldCounter(run, verdict) ? { kind: 'old-counter' } : null

  const outages = outagesAt(trace, frame.tick)
    .map(({ node, kind, tick, endTick }) => {
      const ticksInWait = Math.min(endTick ?? Infinity, verdict.tick) - Math.max(tick, waitTick)
      return { node, kind, share: ticksInWait / (verdict.tick - waitTick) }
    })
    .filter(({ share }) => share > 0)
  const pause = outages.findLast(
    ({ node, kind, share }) =>
      kind === 'pause' && share >= 0.5 && (node === member || node === verdict.observer),
  )
  if (pause) return { kind: 'pause', node: pause.node }

  const { lost, wasted } = sharesBetween(run, waitTick, verdict.tick)
  if (lost >= MIN_SHARE) return { kind: 'lost', share: lost }
  if (timeoutRounds === null || hasOtherFault(run, waitTick, verdict.tick)) return null
  const isGossip = params.fanout !== undefined && params.spread !== 'broadcast'
  // Gossip needs about this long even in a healthy cluster.
  const isTooShort = isGossip && timeoutRounds <= Math.log2(frame.nodes) + 1
  if (isTooShort || (outages.length === 0 && lost === 0)) return { kind: 'timeout', rounds: timeoutRounds }
  return isGossip && wasted >= MIN_SHARE ? { kind: 'wasted' } : null
}

/** Whether either node restarted during the wait. A heartbeat counter takes longer than that to catch up. */
function mayFollowRestart({ schedule, protocol }: Run, verdict: BeliefChange, waitTick: number): boolean {
  return transitionsOf(schedule).some(({ tick, change: { does, node } }) => {
    if (does !== 'restart' || tick > verdict.tick) return false
    if (node === verdict.member && protocol.stamp === 'heartbeat') return true
    return tick >= waitTick && (node === verdict.member || node === verdict.observer)
  })
}

function holdsOldCounter(
  { frame: { stamps, nodes }, protocol }: Run,
  { observer, member }: BeliefChange,
): boolean {
  const stampAt = (node: number): number => stamps[node * nodes + member] as number
  return protocol.stamp === 'heartbeat' && stampAt(observer) > stampAt(member)
}

/** Besides random loss, these faults can keep news from arriving in time. */
const SLOWING: ReadonlySet<string> = new Set(['omission', 'delay', 'slowdown', 'corruption', 'message'])

/** A wrong clock counts even after its end, because it may have left a timestamp behind. */
function hasOtherFault({ schedule }: Run, fromTick: number, toTick: number): boolean {
  return schedule.activeFaults.some(({ fault: { category, kind }, from, until }) => {
    const isSlowing = SLOWING.has(category) && kind !== 'loss' && until >= fromTick
    return from <= toTick && (isSlowing || category === 'clock')
  })
}

/** Returns the shares of messages that random loss took, and that went to nodes that were down, in whole rounds. */
function sharesBetween({ trace }: Run, fromTick: number, toTick: number): { lost: number; wasted: number } {
  const end = Math.floor(toTick / trace.ticksPerRound)
  const first = Math.max(trace.heldFrom(end), Math.floor(fromTick / trace.ticksPerRound))
  const rounds = fates(trace).between(first, end - 1)
  const sent = Math.max(
    1,
    sum(rounds, (round) => round.sent),
  )
  return {
    lost: Math.min(1, sum(rounds, ({ lost }) => lost) / sent),
    wasted: sum(rounds, ({ gone }) => gone) / sent,
  }
}

const LOSS_REASON = faultReasonCode('loss')

const fates = perTrace((trace) =>
  createRoundIndex(trace, (words) => {
    const counts = { sent: 0, lost: 0, gone: 0 }
    readEvents(words, {
      send: () => void counts.sent++,
      drop(_tick, _from, _seq, _to, reason) {
        if (reason === LOSS_REASON) counts.lost++
        if (reason === GONE) counts.gone++
      },
    })
    return counts
  }),
)
