/** Reads from a full trace who told whom about the focus member, and which messages a partition has stopped. */
import { groups, least, range, sort } from 'd3'
import type { Run } from '../../session/session.ts'
import { ABSENT, DEAD, isFailed, isSuspectedOrFailed, SUSPECT } from '../../sim/core/members/belief.ts'
import { GONE } from '../../sim/core/records/event.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import { accusationOnset, entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { type Cluster, type Hop, type News, NO_NEWS } from '../cluster.ts'
import { hasMeaningfulAge } from '../presenters/stamps.ts'
import { mayHaveSaidGoodbye } from '../presenters/summary.ts'
import { isOwnCount } from '../why/path.ts'
import { causesOfProbe } from '../why/probe.ts'

/** Limits on drawing lost messages. More of them would hide the partition line, and a larger cluster has no room. */
const LOST = { maxShown: 4, maxRoundsBack: 12, maxNodes: 24 }

/** Returns the messages lost at the partition if that is the topic, or else those that informed each node. */
export function tracedNews(run: Run, { focus, topicSides }: Pick<Cluster, 'focus' | 'topicSides'>): News {
  const { trace, frame } = run
  if (topicSides) {
    const lost = latestLost(run, ({ from, to }) => topicSides[from] !== topicSides[to])
    // A partition affects all sides alike, so show equally many losses from each.
    const bySide = groups(lost, ({ from }) => topicSides[from])
    const share = Math.max(1, Math.floor(LOST.maxShown / bySide.length))
    const shown = bySide.flatMap(([, sent]) => sent.slice(0, share)).slice(0, LOST.maxShown)
    return {
      ...NO_NEWS,
      lost: shown.map(({ from, to, seq, kind }) => ({ from, to, seq, kind, content: 'any', isLost: true })),
    }
  }
  const observed = entriesAt(trace, focus, frame.tick).filter(
    ({ node }) => node !== focus && isRunning(frame, node),
  )
  const firstOnset = least(
    observed.flatMap((entry) => accusationOnset(entry) ?? []),
    ({ position }) => position,
  )
  const [ping] = firstOnset ? causesOfProbe(run, focus, firstOnset) : []
  return { ...NO_NEWS, deliveries: deliveriesOf(run, focus, observed, firstOnset), probe: ping?.hops ?? [] }
}

/** Returns the message that last changed each entry, in order of delivery. */
function deliveriesOf(
  run: Run,
  member: number,
  entries: readonly EntryChange[],
  firstOnset: EntryChange | undefined,
): Hop[] {
  const hasAgeingStamps = hasMeaningfulAge(run.protocol)
  const failedContent = mayHaveSaidGoodbye({ run, frame: run.frame }, member) ? 'gone' : 'failed'
  const found = entries.flatMap((entry) => {
    const change = findChange(entry, (one, previous) => contentOf(one, previous, hasAgeingStamps) !== null)
    const content = change?.previous && contentOf(change, change.previous, hasAgeingStamps)
    if (!change?.message || !content) return []
    // Skip an "alive" update if the node now accuses the member, or if the update predates the first accusation.
    const isOutdated = isSuspectedOrFailed(entry.belief) || change.position < (firstOnset?.position ?? 0)
    if (content === 'alive' && isOutdated) return []
    // A ring starts with all members alive, so the first message from a member tells the node nothing new.
    if (content === 'alive' && run.protocol.monitorsSubset && change.previous?.stamp === ABSENT) return []
    if (content === 'failed' && isOwnCount(run, change)) return []
    const { from, seq } = change.message
    const shownContent = content === 'failed' ? failedContent : content
    const delivery: Hop = { from, to: entry.node, seq, content: shownContent, isLost: false }
    return { position: change.position, delivery }
  })
  return sort(found, ({ position }) => position).map(({ delivery }) => delivery)
}

/** Returns the kind of update that a message delivered; null if the change did not come from a message's content. */
function contentOf(
  { message, stamp, belief }: EntryChange,
  previous: EntryChange,
  hasAgeingStamps: boolean,
): Hop['content'] | null {
  if (!message || (stamp === previous.stamp && belief === previous.belief)) return null
  if (belief === SUSPECT) return 'suspect'
  if (belief === DEAD) return 'failed'
  // Only a new stamp counts. A node may check its timers while it reads a message, and mark an entry stale by itself.
  if (hasAgeingStamps) return stamp !== previous.stamp && stamp !== ABSENT ? 'stamp' : null
  return isFailed(belief) ? 'failed' : 'alive'
}

/** Returns the recently dropped messages that pass `matters`, latest first, and at most one for each pair of nodes. */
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
