/**
 * The presenter for SWIM. An entry has a state and an incarnation number, and a timer only while it is
 * suspect.
 */

import type { Happening } from '../../session/steps/happenings.ts'
import { wasPausedDuring } from '../../session/steps/probes.ts'
import {
  ABSENT,
  DEAD,
  isFailed,
  isSuspectedOrFailed,
  LIVE,
  REMOVED,
  SUSPECT,
} from '../../sim/core/members/belief.ts'
import { LEFT } from '../../sim/core/records/event.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { BeliefChange } from '../../sim/trace/queries/acts.ts'
import { accusationOnset, entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import { type EntrySummary, idsUpTo, NOT_LISTED } from '../lists/member-lists.ts'
import { lastAcked } from './last-acked.ts'
import { stateMetric } from './metrics.ts'
import { noteOf } from './notes.ts'
import { NO_TIMEOUT, type Presenter, type Reason, type Source } from './presenter.ts'
import { formatStamp } from './stamps.ts'
import { timeInBelief, timeLeft } from './timers.ts'

export const swim: Partial<Presenter> = {
  figure: lastAcked,
  // A node raises its own incarnation number only to refute a suspicion, so that change is worth
  // highlighting.
  marksOwnRow: true,
  rival: 'timestamps',

  columns(source) {
    const { run, frame, t } = source
    const { code, params } = run.schedule.scenario
    return {
      explanation: t.sentences.rules[params.suspicion ? 'suspicion' : 'probe'],
      namesInformants: !code && params.suspicion === true,
      headings: { value: t.lists.stamps.incarnation, detail: t.lists.timer, state: t.lists.state },
      timeout(observer, member) {
        if (frame.beliefs[observer * frame.nodes + member] !== SUSPECT) return NO_TIMEOUT
        const timer = run.details.timerOf(observer, member, frame.tick)
        // Without the next round's timers at hand, they would vanish for a moment when it begins.
        const nextRound = Math.ceil(frame.tick / run.trace.ticksPerRound)
        if (!code && nextRound <= run.trace.rounds) run.details.prefetch(nextRound)
        return timeLeft({ run, frame }, timer)
      },
      cells: (_observer, _member, { leftMs, state }) => ({
        detail: leftMs === null ? '' : t.format.countdown(leftMs),
        brief: state,
      }),
      summary(observer, { member, belief, value, leftMs }, held, isInTrouble) {
        const { hasLeft, suspicion, reasons } = t.sentences
        const isGone = frame.up[member] !== 1 && frame.reason[member] === LEFT
        if (isFailed(belief) && isGone) return { evidence: hasLeft(member) }
        if (isFailed(belief)) return { reason: reasons[params.suspicion ? 'unrefuted' : 'failedProbe'] }
        // An incarnation number says nothing until the member has refuted a suspicion, unless a lesson asks about it.
        const hasRefuted = idsUpTo(frame.nodes).some(
          (node) => (frame.stamps[node * frame.nodes + member] as number) > 0,
        )
        const isAsked = run.viewState.get().oneRow
        const number = value !== NOT_LISTED && (hasRefuted || isAsked) ? t.picture.counter(value) : ''
        const onset = belief === SUSPECT && isInTrouble && !code && onsetOf(source, observer, member)
        if (onset) {
          const { informant } = onset
          const reason =
            informant === null ? reasons.ownProbe(params.indirectChecks !== 0) : reasons.toldBy(informant)
          return { number, onset, reason, evidence: suspicion(informant, leftMs) }
        }
        if (leftMs !== null) return { number, evidence: t.sentences.timeLeft(leftMs) }
        return { number, evidence: number !== '' && (isAsked || !isInTrouble) ? held : [] }
      },
      remark(observer, member) {
        const note = (name: string): number => noteOf({ run, frame }, name, observer, member) ?? 0
        const remarks: string[] = []
        if (note('confirmations') > 0) remarks.push(t.swim.confirmed(note('confirmations')))
        if (note('conflicts') > 0) remarks.push(t.swim.conflict)
        return remarks.join(' · ')
      },
    }
  },

  metric(source, entries) {
    const { lists, stamp, newest } = entries
    const metric = stateMetric(source, entries)
    // Incarnation numbers are all 0 until a refutation, so hide them until then.
    if (newest() <= 0) return metric
    const { picture } = source.t
    return {
      ...metric,
      text: (node) =>
        stamp(node) === ABSENT
          ? metric.text(node)
          : picture.incarnation(metric.text(node), lists.stampText(stamp(node))),
    }
  },

  suspicionOf(source, observer, member) {
    const { details, schedule } = source.run
    const timer = details.timerOf(observer, member, source.frame.tick)
    const canShrink = schedule.scenario.params.dynamicSuspicion === true
    const confirmations = canShrink ? noteOf(source, 'confirmations', observer, member) : null
    return timer && { ...timer, confirmations }
  },

  whyStillCalled(belief, { dialect }) {
    if (!isFailed(belief)) return null
    return dialect === 'serf' ? 'reconnect' : 'seed'
  },

  explain(source, happening, change, after) {
    if (happening.kind !== 'wake') return explainUpdate(source, happening, change, after)
    const { run, frame, t } = source
    const { node, tick, failedProbe } = happening
    const { member, from, to } = change
    const { params } = run.schedule.scenario
    const { reasons } = t.steps
    const between = (startTick: number, endTick: number): string =>
      t.format.exactSeconds(clockAt(endTick, params) - clockAt(startTick, params))
    if (failedProbe?.target === member) {
      const reason = wasPausedDuring(frame, failedProbe) ? reasons.pausedProbe : reasons.probe
      const timer = to === SUSPECT ? run.details.timerOf(node, member, tick + 1) : null
      const timeToRefute = params.dynamicSuspicion ? t.steps.maxTimeToRefute : t.steps.timeToRefute
      return {
        text: (observers, members) => reason(observers, members, between(failedProbe.startTick, tick)),
        measured: { sinceTick: failedProbe.startTick, clock: 'monotonic' },
        ...(timer && { sequel: timeToRefute(member, between(tick, timer.deadlineTick)) }),
      }
    }
    if (from === SUSPECT) {
      const timer = run.details.timerOf(node, member, tick)
      return {
        text: (observers, members) =>
          reasons.unrefuted(observers, members, timer && between(timer.startTick, tick)),
        measured: timer ? { sinceTick: timer.startTick, clock: 'monotonic' } : undefined,
      }
    }
    if (from !== DEAD || to !== REMOVED) return null
    if (params.dialect === 'paper') return { text: reasons.startsAfresh }
    const keptMs = Number(params.dialect === 'serf' ? params.reconnectTimeoutMs : params.gossipToDeadMs)
    return {
      text: (observers, members) => reasons.expired(observers, members, t.format.longDuration(keptMs)),
      measured: timeInBelief(source, node, member),
    }
  },

  /** Describes the node's local health score (from Lifeguard), if that option is on. */
  describeHealth({ run, frame, t }, node) {
    const score = noteOf({ run, frame }, 'health', node, node)
    if (score === null || run.schedule.scenario.params.awareness !== true) return null
    return score === 0 ? t.swim.healthy : t.swim.slow(score)
  },

  ignoresDead: ({ dialect, rejoinMs }) => dialect === 'paper' || (dialect === 'memberlist' && rejoinMs === 0),

  describeApart({ params }, { largeCluster }) {
    if (params.dialect === 'serf') return params.reconnectAll ? null : largeCluster.apartSeldom
    if (params.dialect !== 'memberlist') return largeCluster.apartForGood
    return params.rejoinMs === 0 ? largeCluster.apartAWhile(Number(params.gossipToDeadMs)) : null
  },
}

/** Returns when and how an observer came to suspect a member; undefined if that is not known. */
function onsetOf({ run, frame }: Source, observer: number, member: number): EntrySummary['onset'] {
  const entry = entriesAt(run.trace, member, frame.tick)[observer]
  const onset = accusationOnset(entry)
  if (!onset?.message) return onset && { tick: onset.tick, informant: null }
  // A suspicion of a later incarnation replaces the first, and the graph's arrow comes from its sender.
  const renewal = findChange(entry, (change, previous) => change === onset || change.stamp !== previous.stamp)
  return { tick: onset.tick, informant: (renewal?.message ?? onset.message).from }
}

/** Explains a belief that a message changed. */
function explainUpdate(
  { run, frame, t }: Source,
  { node, part, flight, from: sender }: Happening,
  { member, from, to }: BeliefChange,
  after: Frame,
): Reason | null {
  const { reasons, piggyback } = t.steps
  const isPaper = run.schedule.scenario.params.dialect === 'paper'
  // In the paper's dialect, a ping is enough to add its sender. Nothing else in a probe changes a belief by itself.
  const isOwnPing =
    isPaper && member === sender && run.protocol.messageKinds[flight?.kind ?? -1]?.name === 'ping'
  if (to !== LIVE || !isSuspectedOrFailed(from))
    return part && !isOwnPing ? { text: piggyback, isVague: true } : null
  const pair = node * frame.nodes + member
  const [old, now] = [frame.stamps[pair] as number, after.stamps[pair] as number]
  // A removed member has no incarnation in the list to compare with.
  if (from !== REMOVED && now > old) {
    const text = (stamp: number): string => formatStamp(run.protocol, stamp, t)
    return {
      text: (_observers, members) => reasons.incarnation(members, text(now), text(old)),
      isVague: true,
    }
  }
  if (from === SUSPECT) return null
  return { text: isOwnPing ? reasons.rejoinByPing : reasons.rejoin, isVague: true }
}
