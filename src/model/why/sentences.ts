/** Turns the causes of one node's belief into numbered sentences, and gives their messages the same numbers. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { isFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import type { Hop, NumberedHop } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { presenterFor } from '../presenters/registry.ts'
import { isTimestamp, stampName } from '../presenters/stamps.ts'
import { type Cause, causesOf, watches } from './path.ts'

export interface Sentence {
  readonly text: string
  /** When the cause happened; null for a closing sentence about the present. */
  readonly time: string | null
  /** The message that is labelled with this sentence's number; null if the sentence mentions none. */
  readonly hop: NumberedHop | null
}

export interface Why {
  /** Names the observer, the member and the belief. */
  readonly heading: string
  /** In order of time. The last one gives the deciding cause, or says what the observer is waiting for. */
  readonly sentences: readonly Sentence[]
}

interface Source {
  readonly run: Run
  readonly t: Messages
  readonly observer: number
  readonly member: number
}

/** Returns each cause's hops. The causes that have hops are numbered from 1, and the number goes on their last hop. */
export function numberedHops(causes: readonly Cause[]): NumberedHop[][] {
  let count = 0
  return causes.map(({ hops }) => {
    if (hops.length > 0) count++
    return hops.map((hop) => ({ ...hop, number: hop === hops.at(-1) ? count : null }))
  })
}

/** Returns the explanation of an observer's belief about a member at the drawn position. */
export function readWhy(run: Run, lists: MemberLists, observer: number, member: number, t: Messages): Why {
  const source = { run, t, observer, member }
  const belief = lists.belief(observer, member)
  const causes = causesOf(run, observer, member)
  const hops = numberedHops(causes)
  const sentences: Sentence[] = causes.map((cause, index) => ({
    text: describeCause(source, cause, isFailed(belief) && index === causes.length - 1),
    time: t.format.seconds(clockAt(cause.tick, run.schedule.timeBase)),
    hop: hops[index]?.at(-1) ?? null,
  }))
  if (!isFailed(belief) || causes.length === 0)
    sentences.push({ text: describePresent(source, lists), time: null, hop: null })
  return { heading: headingOf(source, lists, causes.at(-1)), sentences }
}

function headingOf({ run, t, observer, member }: Source, lists: MemberLists, last?: Cause): string {
  const { headings } = t.why
  const belief = lists.belief(observer, member)
  if (belief === LIVE) return headings[run.frame.up[member] === 1 ? 'alive' : 'stillAlive'](observer, member)
  if (belief === SUSPECT) return headings.suspects(observer, member)
  if (!isFailed(belief)) return headings.unknown(observer, member)
  if (lists.checkVerdict(observer, member, belief)) return headings.wronglyDead(observer, member)
  const isGoodbye = last?.kind === 'reached' && last.content === 'gone'
  return headings[isGoodbye ? 'gone' : 'dead'](observer, member)
}

function describeCause(source: Source, cause: Cause, isDecisive: boolean): string {
  const { run, t, member } = source
  const { why, format } = t
  const { protocol, schedule } = run
  const { node, hops } = cause
  const receiver = (): number => (hops[0] as Hop).to
  const stamp = stampName(protocol, t)
  const msAt = (tick: number): number => clockAt(tick, schedule.timeBase)
  switch (cause.kind) {
    case 'wrote':
      return why.wrote(member, stamp, receiver())
    case 'refuted':
      return why.refuted(member, receiver())
    case 'said-goodbye':
      return why.saidGoodbye(member, receiver())
    case 'resumed':
    case 'restarted':
      return why[cause.kind](node)
    case 'remembered':
      return why.remembered(node, cause.belief === SUSPECT)
    case 'lost':
      return why.lost(node, receiver(), stamp)
    case 'stopped': {
      const { kind, tick, endTick } = cause.outage
      const isKill = schedule.scenario.actions.some(
        (one) => one.kind === 'kill' && one.node === member && one.at === tick,
      )
      const crash = isKill ? 'kill' : 'crash'
      const how = kind === 'pause' || kind === 'leave' ? kind : crash
      if (endTick !== null) return why.stoppedUntil[how](member, format.seconds(msAt(endTick)))
      const age = cause.sinceTick === null ? null : format.exactSeconds(msAt(tick) - msAt(cause.sinceTick))
      return why.stopped[how](member, age)
    }
    case 'reached': {
      const update =
        cause.content === 'stamp' ? why.stampOf(member, stamp) : why.updates[cause.content](member)
      const clause = cause.hasReturned
        ? why.returned(update, node, cause.through)
        : why.reached(update, node, cause.through, cause.from)
      if (!isDecisive) return why.end(clause)
      return cause.content === 'gone' ? why.soGone(clause, node, member) : why.so(clause, node, member, false)
    }
    case 'pinged':
      return why.pinged[cause.lost ?? 'unanswered'](node, member)
    case 'probe-failed': {
      const helper = hops[0]?.to
      const { paused, helped, unanswered } = why.probeFailed
      const unpaused = helper === undefined ? unanswered : helped(helper, cause.helpers - 1)
      return why.so(cause.wasPaused ? paused(node) : unpaused, node, member, cause.belief === SUSPECT)
    }
    case 'timed-out':
      return why.so(describeTimeout(source, cause), node, member, cause.belief === SUSPECT)
    case 'unrefuted':
    case 'counted':
      return why.so(why.reasons[cause.kind], node, member, false)
    case 'ran-script':
      return why.ranScript(node, member, cause.belief === SUSPECT)
  }
}

function describeTimeout({ run, t, member }: Source, cause: Cause & { kind: 'timed-out' }): string {
  const { reasons } = t.why
  const { protocol, schedule } = run
  const { node, tick, wasPaused, isSinceStamp } = cause
  const { tFailMs, nodeTimeoutMs, threshold } = schedule.scenario.params
  if (typeof threshold === 'number') return reasons.phi(t.format.number(threshold))
  const timeout = t.format.exactSeconds(Number(nodeTimeoutMs ?? tFailMs))
  const trueMs = clockAt(tick, schedule.timeBase)
  const hasWrongClock = (owner: number): boolean => schedule.clockOf(owner).at(tick) !== trueMs
  if (isTimestamp(protocol)) {
    const wrongClock = [node, member].find(hasWrongClock)
    if (wrongClock !== undefined) return reasons.wrongClock(wrongClock, timeout)
    // Something newer may have come while the node was paused or down.
    return reasons[wasPaused || !isSinceStamp ? 'tooOldUnread' : 'tooOld'](timeout)
  }
  const hasDrifted = hasWrongClock(node) || schedule.monotonicOf(node).at(tick) !== trueMs
  const wait = hasDrifted ? reasons.onClock(timeout, node) : timeout
  if (nodeTimeoutMs !== undefined) return reasons.noPong(wait)
  return isSinceStamp ? reasons.noHeartbeat(wait) : reasons.waited(node, wait)
}

/** A shorter time would be rounded to "0.00 s". */
const MIN_SHOWN_MS = 5

/** Says what the observer is waiting for, or that the trace does not show the cause of its verdict. */
function describePresent({ run, t, observer, member }: Source, lists: MemberLists): string {
  const { open } = t.why
  const { protocol, schedule } = run
  const { code } = schedule.scenario
  const { belief, leftMs } = lists.row(observer, member)
  if (belief !== LIVE && belief !== SUSPECT)
    return isFailed(belief) ? open.noCause : open.unheard(observer, member)
  if (code) return open.script(observer)
  const { suspicionOf, countsReports } = presenterFor(protocol)
  // A timer that has run out fires in the next tick, and "in 0.00 s" would be wrong.
  const left = leftMs === null || leftMs < MIN_SHOWN_MS ? null : t.format.seconds(leftMs)
  if (belief === SUSPECT) {
    if (countsReports) return open.majority(observer, member)
    return open.refutation(observer, member, left)
  }
  if (watches(run, observer, member)) return open.newer(stampName(protocol, t), observer, member, left)
  if (countsReports) return open.pong(observer, member, left)
  return suspicionOf ? open.probe(observer, member) : open.told(observer, member)
}
