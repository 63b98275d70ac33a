/**
 * Builds the caption of a single step: the purpose of its messages or the cause of its timeouts, then their
 * effects.
 */

import { groups, sort } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import { route } from '../../locales/route.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import type { Run } from '../../session/session.ts'
import { type Happening, isMessage, revives } from '../../session/steps/happenings.ts'
import { faultEffectOn } from '../../session/steps/network-faults.ts'
import { replyTo } from '../../session/steps/reply.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { distinct } from '../../sim/core/lists.ts'
import { LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { GONE, LEFT } from '../../sim/core/records/event.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { believedSidesOf } from '../../sim/trace/queries/sides.ts'
import { originalSeq } from '../../sim/trace/reader.ts'
import { describeHarmlessStep } from '../caption/harmless.ts'
import type { Merge } from '../lists/member-lists.ts'
import { presenterFor } from '../presenters/registry.ts'
import { stampName } from '../presenters/stamps.ts'
import { silenceOf } from '../presenters/timers.ts'
import { relaySourceOf, relays, sendingFunctionOf } from '../simulated/relay.ts'
import { whyStillCalled } from './seed-retries.ts'
import { fateOf, quietReceivers, type StepReading, waitingIn } from './step.ts'
import { describeClocks } from './step-clocks.ts'
import { type Context, describeChanges, describeRetries, runsScript } from './step-decisions.ts'

export function stepCaption(run: Run, t: Messages, reading: StepReading): string {
  const context = { ...reading, run, t }
  const { step, merge } = reading
  if (merge?.caption && !merge.isLost) return [merge.caption, ...announceReply(context)].join(t.steps.space)
  const [first] = step.happenings
  const receivers = quietReceivers(run, first)
  if (receivers) return t.steps.wakes(first.node, distinct(receivers))
  const sentences = isMessage(first)
    ? [
        describeMessages,
        describeFault,
        explainDeadSender,
        explainRestart,
        explainCall,
        describeWaiting,
        describeMerge,
        describeChanges,
        explainAck,
        describeHarmless,
        explainFailedProbeOfSuspect,
        explainRelay,
        announceReply,
        describeReunion,
      ].flatMap((describe) => describe(context))
    : [...describeRetries(context, first), ...explainLateAck(context), ...describeChanges(context)]
  return sentences.join(t.steps.space)
}

/** Whether the run is the original system, whose captions use the names of its Go functions. */
function isOriginal({ schedule }: Run): boolean {
  return isOriginalSystem(schedule.scenario)
}

/**
 * Describes the step's messages, with one sentence for each group that has the same outcome and the same
 * probe.
 */
function describeMessages(context: Context): string[] {
  const { run, t, step, after } = context
  const { happenings } = step
  const focus = topicOf(run).member
  const onlyBringsStamp = ({ learned, changes, part }: Happening): boolean =>
    learned.includes(focus) && changes.every(({ member }) => member !== focus) && part?.probe.target !== focus
  const isBuiltIn = !happenings.some(({ node }) => runsScript(run, node))
  if (isBuiltIn && !isOriginal(run) && happenings.length > 1 && happenings.every(onlyBringsStamp)) {
    const [from, to] = [happenings.map(({ from }) => from), happenings.map(({ node }) => node)]
    return [t.steps.newerStamp(distinct(from), distinct(to), focus, stampName(run.protocol, t))]
  }
  const alike = groups(happenings, (message) => {
    const { prober, target } = message.part?.probe ?? {}
    return `${fateOf(message, after)} ${prober} ${target} ${sendingFunctionOf(run, message.flight)}`
  })
  const sentences = alike.map(([, messages]) => {
    const to = distinct(messages.map(({ node }) => node))
    const fate = fateOf(messages[0] as Happening, after)
    // Lists of the senders and of the receivers would not say who wrote to whom.
    if (fate !== 'read' && to.length > 1 && distinct(messages.map(({ from }) => from)).length > 1) {
      const describe = { lost: t.steps.losses, down: t.steps.toDownNodes, paused: t.steps.toPausedNodes }[
        fate
      ]
      return describe(messages.map(({ from, node }) => route(from, node)))
    }
    return t.steps.fates[fate](describePurpose(context, messages), to, messages.length)
  })
  const areDuplicates = happenings.every(({ seq }) => seq !== originalSeq(seq))
  return areDuplicates ? [...sentences, t.steps.duplicate] : sentences
}

/** Returns a clause that says who sends the messages to whom, and why. They must all be of the same kind. */
function describePurpose({ run, t, merge }: Context, messages: readonly Happening[]): string {
  const { protocol, schedule } = run
  const from = distinct(messages.map((message) => message.from))
  const to = distinct(messages.map((message) => message.node))
  const { part, flight, changes } = messages[0] as Happening
  if (part) return t.steps.roles[part.role](from, to, part.probe.prober, part.probe.target)
  const sources = messages.flatMap(({ flight }) => (flight && relaySourceOf(run, flight)) ?? [])
  const wording = isOriginal(run) ? t.steps.original : t.steps.relay
  if (sources.length === messages.length) return wording.purpose(from, to, distinct(sources))
  if (sendingFunctionOf(run, flight) === 'Gossip') return t.steps.original.gossip(from, to)
  const kind = protocol.messageKinds[flight?.kind ?? -1]
  const name =
    kind && !kind.isOwn ? presenterFor(protocol).purposeOf(kind.name, schedule.scenario.params) : ''
  const about = (merge?.rows ?? changes).map(({ member }) => member)
  return t.steps.purposes[name]?.(from, to, about) ?? t.steps.sends(from, to, kindName(t.messageKinds, kind))
}

/** Says how a fault garbled or delayed a message that still arrived. */
function describeFault({ run, t, step }: Context): string[] {
  const [{ kind, flight }, another] = step.happenings
  if (kind !== 'deliver' || !flight || another) return []
  const effect = faultEffectOn(run, flight)
  if (effect === 'garbled') return [t.steps.garbled]
  if (effect !== 'retimed' || flight.moves.length > 0) return []
  return [t.steps.retimed(t.format.seconds(clockAt(flight.dueTick - flight.sentTick, run.schedule.timeBase)))]
}

/**
 * Says that a fault delayed the probe. The timeout's step comes before the late message's, so the cause is not yet
 * visible.
 */
function explainLateAck({ run, t, step: { probe, happenings } }: Context): string[] {
  const [{ tick, retries }] = happenings
  const effects = probe?.flights
    .filter(({ sentTick }) => sentTick < tick)
    .map((flight) => faultEffectOn(run, flight))
  return retries.length > 0 && effects?.includes('retimed') && !effects.includes('lost')
    ? [t.steps.lateAck]
    : []
}

/**
 * Says at a probe's last message that the probe failed, if the prober already suspects the target. Such a failure
 * changes no belief, so it has no step of its own.
 */
function explainFailedProbeOfSuspect({ t, step, after: { frame } }: Context): string[] {
  const { probe, after } = step
  if (!probe || Number.isFinite(probe.ackedAt)) return []
  const { prober, target, flights, arrivals } = probe
  const hasAsked = flights.some(({ from, to }) => from === prober && to !== target)
  const isLast = arrivals.length === flights.length && arrivals.at(-1)?.after === after
  const isSuspected = frame.beliefs[prober * frame.nodes + target] === SUSPECT
  return hasAsked && isLast && isSuspected ? [t.steps.stillSuspects(prober, target)] : []
}

function describeHarmless({ run, t, step, after }: Context): string[] {
  return describeHarmlessStep(run, t, step, after.frame)
}

/** Says why a node calls a member that it believes failed. */
function explainCall({ run, t, merge }: Context): string[] {
  const reason = merge?.sent && whyStillCalled(run, merge.flight, merge.sent.frame)
  return reason ? [t.steps.stillCalled[reason](merge.flight.to)] : []
}

/** Says that a message was sent before its sender crashed. The sender would otherwise seem to be running. */
function explainDeadSender({ t, step, after }: Context): string[] {
  const senders = distinct(step.happenings.map(({ from }) => from))
  return senders
    .filter((from) => after.frame.up[from] !== 1 && after.frame.reason[from] !== LEFT)
    .slice(0, 1)
    .map(t.steps.sentEarlier)
}

/** Says that a message was meant for the receiver's old process. It would otherwise look like a network loss. */
function explainRestart({ t, step, after }: Context): string[] {
  const missed = step.happenings.find(
    ({ node, flight }) => flight?.loss?.reason === GONE && after.frame.up[node] === 1,
  )
  return missed ? [t.steps.sentWhileDown(missed.node)] : []
}

function describeWaiting(context: Context): string[] {
  const { run, t, step } = context
  const waiting = waitingIn(context)
  if (!waiting) return []
  const { observer, member, leftMs } = waiting
  const [{ tick }] = step.happenings
  const silence = silenceOf(run, observer, member, tick)
  const clocks = silence && describeClocks(run, t, { node: observer, tick }, silence)
  return [t.steps.waits(observer, member, t.format.seconds(leftMs)), ...(clocks ? [clocks.text] : [])]
}

/** Says that the receivers pass on what they have learned. */
function explainRelay({ run, t, step }: Context): string[] {
  const informed = step.happenings.filter(({ node, learned }) => learned.length > 0 && relays(run, node))
  const { onward } = isOriginal(run) ? t.steps.original : t.steps.relay
  return informed.length === 0 ? [] : [onward(distinct(informed.map(({ node }) => node)))]
}

/** Says why an ack from a suspect does not clear the suspicion, as a reader would expect it to. */
function explainAck({ t, step, after: { frame } }: Context): string[] {
  const leavesSuspicion = ({ kind, node, part }: Happening): boolean =>
    kind === 'deliver' &&
    (part?.role === 'ack' || part?.role === 'indirect-ack') &&
    frame.beliefs[node * frame.nodes + part.probe.target] === SUSPECT
  const isUneventful = step.happenings.every(({ changes, learned }) => changes.length + learned.length === 0)
  const ack = step.happenings.find(leavesSuspicion)
  if (!isUneventful || !ack?.part) return []
  const { target } = ack.part.probe
  const incarnationAt = (node: number): number => frame.stamps[node * frame.nodes + target] as number
  const hasRefuted = incarnationAt(target) > incarnationAt(ack.node)
  return [hasRefuted ? t.steps.ackLacksRefutation(target) : t.steps.ackIsNotEnough]
}

function announceReply(context: Context): string[] {
  const { run, t, step } = context
  // A sentence on a wrong clock leaves no room for this one.
  return replyTo(run, step) && checkTimestamps(context).clocks.length === 0 ? [t.steps.replyOnItsWay] : []
}

/** Says so if the step reconnects two sides that had declared each other failed during a partition. */
function describeReunion({ run, t, step, before, after }: Context): string[] {
  const wasPartitioned = run.schedule.scenario.actions.some(
    ({ kind, at }) => kind === 'partition' && at < step.after,
  )
  if (!wasPartitioned || !step.happenings.some(revives)) return []
  const [old, now] = [believedSidesOf(before.frame), believedSidesOf(after.frame)]
  const joinsSides = ({ from, node }: Happening): boolean =>
    old[from] !== old[node] && now[from] === now[node]
  return step.happenings.some(joinsSides) ? [t.steps.reunion] : []
}

/**
 * Describes the entries that the receiver took from a message. Belief changes are left to `describeChanges`.
 */
function describeMerge(context: Context): string[] {
  const { run, t, merge, step } = context
  if (!merge || merge.isLost || merge.rows === null) return []
  const { flight, rows, merged, changed, changes } = merge
  const { to } = flight
  const took = (count: number): string => {
    if (isOriginal(run)) return t.steps.original.took(count)
    return t.steps[runsScript(run, to) && count > 0 ? 'changed' : 'took'](to, count)
  }
  if (merged.drains) {
    // A receiver may ignore a newer entry: one in a pull request, or one that is too old or too far ahead.
    const newer = rows.filter(({ isNew }) => isNew)
    const ignored = ignoredIn(merge)
    const { expired, clocks } = checkTimestamps(context)
    if (!ignored.every((member) => expired.includes(member)))
      return [t.steps.ignored(to, newer.length, ignored.length), ...clocks]
    if (expired.length > 0) return [t.steps.expired(to, expired, newer.length - ignored.length), ...clocks]
    // A revived member gets its own sentence, and a count of the other entries would distract from it.
    if (step.happenings.some(revives)) return []
    const taken = changed.filter((member) => member !== to).length
    return taken === 0 && rows.length === 0 ? [] : [took(taken)]
  }
  if (run.protocol.stamp === 'incarnation' && step.happenings[0].learned.includes(to))
    return [describeRefutation(context, merge)]
  const hasBeliefChanges = detectsFailures(run.protocol) && step.happenings[0].changes.length > 0
  const [member] = changed
  const old = member === undefined ? null : changes(to, member)
  const isPing = flight.kind === run.protocol.probeKinds?.ping
  const isAllAgreed = rows.length > 0 && rows.every(({ isAgreed }) => isAgreed)
  if (isPing && isAllAgreed && old === null) return [t.steps.agreed(to)]
  if (hasBeliefChanges || old === null) return []
  if (changed.length > 1) return [took(changed.length)]
  const row = merged.row(to, old.member)
  const column = old.state === row.state ? 'value' : 'state'
  return [t.steps.updated(to, old.member, merged.headings[column], old[column], row[column])]
}

/** Returns the members whose newer entries the receiver did not take. */
function ignoredIn({ rows, changed }: Merge): number[] {
  return (rows ?? [])
    .filter(({ member, isNew }) => isNew && !changed.includes(member))
    .map(({ member }) => member)
}

/**
 * Returns the ignored timestamps that are older than the timeout by the receiver's clock, and the sentences on the wrong
 * clocks behind any that it refuses. A sender that stays failed counts as ignored even if its timestamp is not newer.
 */
function checkTimestamps({ run, t, step, after, merge }: Context): {
  readonly expired: number[]
  readonly clocks: string[]
} {
  const { protocol, schedule, details } = run
  if (!merge || protocol.stamp !== 'timestamp' || runsScript(run, merge.flight.to))
    return { expired: [], clocks: [] }
  const { flight } = merge
  const { from, to } = flight
  const ignored = ignoredIn(merge)
  const [happening] = step.happenings
  const { tFailMs, maxFutureMs } = schedule.scenario.params
  const nowMs = schedule.clockOf(to).at(happening.tick)
  const entries = (details.contentOf(flight, step.after) ?? []).filter(
    ({ member }) => ignored.includes(member) || (member === from && after.belief(to, from) !== LIVE),
  )
  const expired = entries.filter(({ stamp }) => stamp < nowMs - Number(tFailMs))
  const early = entries.filter(({ stamp }) => maxFutureMs !== 0 && stamp > nowMs + Number(maxFutureMs))
  // One example is enough, and the sender's own timestamp is the plainest.
  const clocks = sort([...expired, ...early], ({ member }) => member !== from)
    .map((entry) => describeClocks(run, t, happening, entry))
    .find((found) => found !== undefined)
  return { expired: expired.map(({ member }) => member), clocks: clocks ? [clocks.text] : [] }
}

function describeRefutation({ run, t, step, after }: Context, { flight }: Merge): string {
  const { to } = flight
  const entries = run.details.contentOf(flight, step.after) ?? []
  const isSuspicion = entries.some(({ member, belief }) => member === to && belief === SUSPECT)
  return t.steps.refutes(to, isSuspicion, after.stampText(after.stamp(to, to)))
}
