/** Reads from a full trace which messages led to the beliefs about the focus member, and which failed to. */
import { groups, least, range, sort } from 'd3'
import type { Run } from '../../session/session.ts'
import { happeningsOf } from '../../session/steps/happenings.ts'
import { ABSENT, DEAD, isFailed, isSuspectedOrFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { GONE } from '../../sim/core/records/event.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import { accusationOnset, entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import type { Cluster, Delivery, News, PastMessage } from '../cluster.ts'
import { presenterFor } from '../presenters/registry.ts'
import { hasMeaningfulAge } from '../presenters/stamps.ts'
import { mayHaveSaidGoodbye } from '../presenters/summary.ts'
import { shownProgress } from './messages.ts'

/** More lost messages than this would hide the arrows, and a larger cluster has no room for any. */
const LOST = { maxShown: 4, maxRoundsBack: 12, maxNodes: 24 }

export function tracedNews(
  run: Run,
  { focus, topicSides, checkVerdict }: Pick<Cluster, 'focus' | 'topicSides' | 'checkVerdict'>,
): News {
  const { trace, frame } = run
  if (topicSides) {
    const lost = latestLost(run, ({ from, to }) => topicSides[from] !== topicSides[to])
    // Neither side is the faulty one, so each has a share.
    const bySide = groups(lost, ({ from }) => topicSides[from])
    const share = Math.max(1, Math.floor(LOST.maxShown / bySide.length))
    const shown = bySide.flatMap(([, sent]) => sent.slice(0, share)).slice(0, LOST.maxShown)
    return { deliveries: [], probe: [], lost: shown.map(pastMessage) }
  }
  const entries = entriesAt(trace, focus, frame.tick)
  const observed = entries.filter(({ node }) => node !== focus && isRunning(frame, node))
  const firstOnset = least(
    observed.flatMap((entry) => accusationOnset(entry) ?? []),
    ({ position }) => position,
  )
  const wrong = observed.filter(({ node, belief }) => isFailed(belief) && checkVerdict(node, focus, belief))
  const wouldHaveHelped = (flight: InFlightMessage): boolean => {
    const entry = wrong.find(({ node }) => node === flight.to)
    return entry !== undefined && !isPullRequest(run, flight) && hadNewerEntry(flight, entries, entry, focus)
  }
  return {
    deliveries: deliveriesOf(run, focus, observed, firstOnset),
    probe: firstOnset?.cause === 'wake' ? failedProbe(run, firstOnset, focus) : [],
    lost: wrong.length > 0 ? latestLost(run, wouldHaveHelped).slice(0, LOST.maxShown).map(pastMessage) : [],
  }
}

function deliveriesOf(
  run: Run,
  member: number,
  entries: readonly EntryChange[],
  firstOnset: EntryChange | undefined,
): Delivery[] {
  const stampsAge = hasMeaningfulAge(run.protocol)
  const { up, sinceTick } = run.frame
  const verdict = mayHaveSaidGoodbye({ run, frame: run.frame }, member) ? 'gone' : 'failed'
  const found = entries.flatMap((entry) => {
    const change = findChange(entry, (one, previous) => contentOf(one, previous, stampsAge) !== null)
    const content = change?.previous && contentOf(change, change.previous, stampsAge)
    if (!change?.message || !content) return []
    // That the member is alive explains no accusation, and is old news to a node that has yet to hear of one.
    const isOutdated = isSuspectedOrFailed(entry.belief) || change.position < (firstOnset?.position ?? 0)
    if (content === 'alive' && isOutdated) return []
    // A ring assumes that all members are alive, so their first greetings are no news.
    if (content === 'alive' && run.protocol.monitorsSubset && change.previous?.stamp === ABSENT) return []
    if (content === 'failed' && isOwnCount(run, change)) return []
    const { from, seq } = change.message
    const isBeforeRestart = up[from] === 1 && (sinceTick[from] as number) >= change.tick
    const told = content === 'failed' ? verdict : content
    const delivery: Delivery = { from, to: entry.node, seq, content: told, isBeforeRestart }
    return { position: change.position, delivery }
  })
  return sort(found, ({ position }) => position).map(({ delivery }) => delivery)
}

/** Returns what a node took from a message; null if the change came from its own timer. */
function contentOf(
  { message, stamp, belief }: EntryChange,
  previous: EntryChange,
  stampsAge: boolean,
): Delivery['content'] | null {
  if (!message || (stamp === previous.stamp && belief === previous.belief)) return null
  if (belief === SUSPECT) return 'suspect'
  if (belief === DEAD) return 'failed'
  // A node may check its timers while it reads a message, so a stale entry need not be the sender's doing.
  if (stampsAge) return stamp !== previous.stamp && stamp !== ABSENT ? 'stamp' : null
  return isFailed(belief) ? 'failed' : 'alive'
}

/** Whether a node reached its verdict by counting reports. The last report's sender may only have had a suspicion. */
function isOwnCount(run: Run, change: EntryChange): boolean {
  if (!presenterFor(run.protocol).countsReports) return false
  const kind = happeningOf(run, change)?.flight?.kind
  return run.protocol.messageKinds[kind ?? -1]?.name !== 'fail'
}

function happeningOf(run: Run, { tick, position }: EntryChange) {
  const { happenings } = happeningsOf(run, Math.floor(tick / run.trace.ticksPerRound))
  return happenings.find(({ after }) => after === position)
}

function failedProbe(run: Run, onset: EntryChange, member: number): PastMessage[] {
  const { protocol } = run
  if (protocol.probeKinds?.request === undefined) return []
  const probe = happeningOf(run, onset)?.failedProbe
  if (probe?.target !== member) return []
  const { ack, nack } = protocol.probeKinds
  return probe.flights.flatMap((flight) => {
    const arrival = probe.arrivals.find(({ from, seq }) => from === flight.from && seq === flight.seq)
    if (!arrival || arrival.after > onset.position || flight.kind === nack) return []
    return flight.kind === ack && arrival.kind !== 'drop' ? [] : pastMessage(flight)
  })
}

function isPullRequest({ protocol, schedule }: Run, { kind }: InFlightMessage): boolean {
  const name = protocol.messageKinds[kind]?.name ?? ''
  return presenterFor(protocol).purposeOf(name, schedule.scenario.params) === 'pull'
}

/** Whether a message's sender listed the member as alive, with a newer stamp than the receiver has ever held. */
function hadNewerEntry(
  { from, sentTick }: InFlightMessage,
  entries: readonly EntryChange[],
  receiver: EntryChange,
  member: number,
): boolean {
  // The member writes its own stamp in the act that sends it.
  const sent = findChange(entries[from], ({ tick }) => tick < sentTick + Number(from === member))
  const held = findChange(receiver, ({ stamp }) => stamp !== ABSENT) ?? receiver
  return sent?.belief === LIVE && sent.stamp > held.stamp
}

/** Returns the messages that the network has dropped and that matter, the latest first. Two nodes have at most one. */
function latestLost(run: Run, matters: (flight: InFlightMessage) => boolean): InFlightMessage[] {
  const { trace, frame } = run
  const last = Math.ceil(frame.tick / trace.ticksPerRound) - 1
  const first = Math.max(0, last - LOST.maxRoundsBack + 1)
  if (frame.nodes > LOST.maxNodes || range(first, last + 1).some((round) => isFlooded(trace, round)))
    return []
  const byPair = new Map<string, InFlightMessage>()
  for (const flight of messagesSentBetween(trace, first, last).toReversed()) {
    const { from, to, loss } = flight
    if (!loss || loss.reason === GONE || loss.tick + 1 > frame.tick || !matters(flight)) continue
    const pair = `${Math.min(from, to)} ${Math.max(from, to)}`
    if (!byPair.has(pair)) byPair.set(pair, flight)
  }
  return [...byPair.values()]
}

function pastMessage(flight: InFlightMessage): PastMessage {
  const { from, to, seq, kind, loss } = flight
  const progress = loss ? shownProgress(flight, loss.tick + 1) : 1
  return { from, to, seq, kind, progress, isLost: loss !== null }
}
