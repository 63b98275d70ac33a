/** Finds why a running member's news did not come in time, where the run shows it. */
import type { LateNews } from '../../locales/en/narration.ts'
import type { Run } from '../../session/session.ts'
import { GONE } from '../../sim/core/records/event.ts'
import type { BeliefChange } from '../../sim/trace/queries/failure-record.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { sampleSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { verdictsAbout } from '../../sim/trace/queries/verdicts.ts'

/** These bound the work, since the caption is read often. */
const MAX_VERDICT_AGE_ROUNDS = 40
const MAX_COUNTED_ROUNDS = 8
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
  const waitedRounds = timeoutRounds ?? MAX_COUNTED_ROUNDS
  const waitTick = verdict.tick - waitedRounds * trace.ticksPerRound
  const outages = outagesAt(trace, frame.tick).filter(
    ({ tick, endTick }) => tick <= verdict.tick && (endTick ?? Infinity) >= waitTick,
  )
  const own = outages.findLast(({ node }) => node === member || node === verdict.observer)
  if (own) return own.kind === 'pause' ? { kind: 'pause', node: own.node } : null

  const { lost, wasted } = sharesBefore(run, verdict, waitedRounds)
  if (lost >= MIN_SHARE) return { kind: 'lost', share: lost }
  // A wrong clock may leave a timestamp behind that outlasts the fault.
  const isDisturbed = schedule.activeFaults.some(
    ({ fault: { category }, from, until }) =>
      from <= verdict.tick && (category === 'clock' || (SLOWING.has(category) && until >= waitTick)),
  )
  if (timeoutRounds === null || isDisturbed) return null
  // Gossip needs about this long even in a healthy cluster.
  const isTooShort = timeoutRounds <= Math.log2(frame.nodes) + 1
  if (isTooShort || (outages.length === 0 && lost === 0)) return { kind: 'timeout', rounds: timeoutRounds }
  // Only a node that chooses a few partners wastes its turn on one that is down.
  return 'fanout' in params && wasted >= MIN_SHARE ? { kind: 'wasted' } : null
}

/** Besides loss, these faults can keep news from arriving in time. */
const SLOWING: ReadonlySet<string> = new Set(['delay', 'slowdown', 'corruption', 'message'])

/** Of the messages sent while the observer waited, the shares that the network lost, and that went to nodes that were down. */
function sharesBefore(
  { trace }: Run,
  { round }: BeliefChange,
  rounds: number,
): { lost: number; wasted: number } {
  const first = Math.max(trace.heldFrom(round + 1), round - Math.min(Math.ceil(rounds), MAX_COUNTED_ROUNDS))
  // The verdict's own round is read only for what became of the earlier messages.
  const sent = sampleSentBetween(trace, first, round).filter(
    ({ sentTick }) => sentTick < round * trace.ticksPerRound,
  )
  const failed = sent.flatMap(({ loss }) => loss ?? [])
  const wasted = failed.filter(({ reason }) => reason === GONE).length
  const total = Math.max(1, sent.length)
  return { lost: (failed.length - wasted) / total, wasted: wasted / total }
}
