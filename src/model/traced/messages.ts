/**
 * Lists the messages of a full trace that are visible at the cursor, and flags those that carry an update.
 */

import { range } from 'd3'
import type { Run } from '../../session/session.ts'
import { followedIn } from '../../session/topic/followed.ts'
import { hasStamps } from '../../sim/core/members/holding.ts'
import { GONE } from '../../sim/core/records/event.ts'
import { createRoundIndex, perKey } from '../../sim/trace/derived.ts'
import {
  dueAt,
  type InFlightMessage,
  isInFlight,
  messageProgress,
} from '../../sim/trace/queries/in-flight-message.ts'
import {
  arrivalsOf,
  isFlooded,
  messagesSentBetween,
  sampleSentBetween,
} from '../../sim/trace/queries/sent-messages.ts'
import { messageKey, readEvents } from '../../sim/trace/reader.ts'
import { type Call, LOST_AT, type ShownMessage } from '../cluster.ts'
import { messageRows } from '../lists/changes.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { infectingMessagesOf } from '../simulated/followed.ts'
import { learnedFrom, newsInFlight, relays, sendingFunctionOf } from '../simulated/relay.ts'
import { isSeedRetry } from './seed-retries.ts'

/** How long the marker of a lost message stays visible, in rounds. */
const LOSS_ROUNDS = 0.8
/**
 * The largest cluster whose message contents are fetched during playback. Fetching them replays the round,
 * which would slow playback down in a larger one.
 */
const MAX_NODES_WITH_CONTENTS = 24

/** Whether a script has sent too many messages in these rounds to draw them all, or to fetch their contents. */
function hasFlood({ trace, schedule }: Run, first: number, last: number): boolean {
  if (!schedule.scenario.code) return false
  return range(Math.max(0, first), last + 1).some((round) => isFlooded(trace, round))
}

function flightsToDraw(run: Run, first: number, last: number): readonly InFlightMessage[] {
  return (hasFlood(run, first, last) ? sampleSentBetween : messagesSentBetween)(run.trace, first, last)
}

export function tracedMessages(run: Run, lists: MemberLists, focus: number): ShownMessage[] {
  const { frame, shownTick, trace, details, schedule } = run
  const round = Math.floor(shownTick / trace.ticksPerRound)
  const firstRound = round - schedule.flightRounds - 1
  const isFlood = hasFlood(run, firstRound, round + 1)
  const hasContents = frame.nodes <= MAX_NODES_WITH_CONTENTS && !isFlood
  // Do not fetch the contents of messages older than the cache can hold. Three of its rounds are reserved:
  // the partial rounds at both ends of the range, and the prefetched one.
  const oldestTick = shownTick - (details.capacity - 3) * trace.ticksPerRound
  const contentOf = (flight: InFlightMessage) =>
    isFlood || flight.sentTick < oldestTick
      ? null
      : details.contentOf(flight, Math.max(shownTick, flight.bornTick + 1))
  // Do not prefetch a script's next round, in which its messages may multiply without limit.
  const lastRound = schedule.scenario.code ? trace.rounds - 1 : trace.rounds
  if (hasContents && lastRound >= 0)
    for (const wanted of [round, round + 1]) details.prefetch(Math.min(wanted, lastRound))

  const followed = followedIn(run)
  const infecting = followed && infectingMessagesOf(run, followed)
  const bringsNews = (flight: InFlightMessage): boolean => {
    const key = messageKey(frame.nodes, flight.from, flight.seq)
    if (infecting) return infecting.has(key)
    if (!hasStamps(run.protocol)) return false
    if (!hasContents) return updaters(trace, focus).of(round).has(key)
    return (
      contentOf(flight)?.some((entry) => entry.member === focus && lists.isNew(flight.to, entry)) ?? false
    )
  }
  const isUnread = unreadAt(run)
  const shown: ShownMessage[] = []
  // `newsOf` is lazy, because only a paused graph of relay calls it. `arriving` omits messages to nodes that are down.
  const arriving: InFlightMessage[] = []
  let news: ReturnType<typeof newsInFlight> | undefined
  const newsOf = (flight: InFlightMessage): readonly number[] => {
    news ??= newsInFlight(run, arriving, contentOf)
    return news.get(flight) ?? []
  }
  for (const flight of flightsToDraw(run, firstRound, round)) {
    const { from, to, seq, kind, isStream, loss, bornTick, sentTick } = flight
    const isLost = loss !== null && loss.tick < shownTick && bornTick < shownTick
    const lossFade = isLost ? 1 - (shownTick - loss.tick) / (LOSS_ROUNDS * trace.ticksPerRound) : null
    const isArriving = loss === null && bornTick < shownTick && dueAt(flight, shownTick) === shownTick
    const isVisible =
      lossFade === null
        ? isInFlight(flight, frame, shownTick) || isArriving || isUnread(flight)
        : lossFade > 0
    if (!isVisible) continue
    if (!isLost && frame.up[to] === 1) arriving.push(flight)
    shown.push({
      from,
      to,
      seq,
      kind,
      isStream,
      sentTick,
      progress: shownProgress(flight, shownTick),
      loss: lossFade,
      isNews: loss === null && bringsNews(flight),
      ...(relays(run, from) && { brings: () => newsOf(flight), name: () => sendingFunctionOf(run, flight) }),
      rows() {
        const entries = contentOf(flight)
        return entries && messageRows(lists, to, entries)
      },
    })
  }
  return shown
}

/**
 * Returns the fraction of its path at which to draw a message. One sent to a node that is down travels all
 * the way, and one that the network drops stops halfway.
 */
function shownProgress(flight: InFlightMessage, shownTick: number): number {
  const { loss } = flight
  const reach = loss === null || loss.reason === GONE ? 1 : LOST_AT
  return loss !== null && loss.tick < shownTick ? reach : reach * messageProgress(flight, shownTick)
}

export function tracedCalls(run: Run): Call[] {
  const { trace, shownTick, protocol } = run
  const round = Math.ceil(shownTick / trace.ticksPerRound) - 1
  const flights = flightsToDraw(run, round, round)
  const isReply = ({ kind }: InFlightMessage): boolean => protocol.messageKinds[kind]?.shape === 'answer'
  return flights
    .filter((flight) => flight.bornTick < shownTick && !isReply(flight))
    .map((flight) => {
      const { from, to, kind, loss } = flight
      return {
        from,
        to,
        kind,
        progress: shownProgress(flight, shownTick),
        isLost: loss !== null && loss.tick < shownTick,
        isSeedRetry: isSeedRetry(run, flight),
        ...(relays(run, from) && { brings: () => learnedFrom(run, flight) }),
      }
    })
}

/**
 * Returns a test for messages that are due in the current tick but not yet delivered. When the user steps
 * through a tick, each of them stays visible until the step that delivers it.
 */
function unreadAt({ trace, shownTick }: Run): (flight: InFlightMessage) => boolean {
  const tick = Math.floor(shownTick)
  if (tick === shownTick) return () => false
  const keys = new Set(
    arrivalsOf(trace, Math.floor(tick / trace.ticksPerRound))
      .filter(({ before, after, isLost }) => !isLost && Math.floor(before) === tick && after > shownTick)
      .map(({ from, seq }) => messageKey(trace.nodes, from, seq)),
  )
  return ({ from, seq }) => keys.has(messageKey(trace.nodes, from, seq))
}

/**
 * The number of members for which `updaters` is cached: one focus member per graph, and a comparison has two
 * graphs.
 */
const MAX_MEMBERS = 2
const MAX_ROUNDS = 4

/**
 * For a member and a round, the keys of the messages whose delivery changed the receiver's entry for that
 * member.
 */
const updaters = perKey(MAX_MEMBERS, (trace, member: number) =>
  createRoundIndex(trace, (words) => readUpdaters(words, trace.nodes, member), MAX_ROUNDS),
)

function readUpdaters(words: Uint32Array, nodes: number, member: number): ReadonlySet<number> {
  const keys = new Set<number>()
  let delivered: number | null = null
  const update = (_tick: number, observer: number): void => {
    if (delivered !== null && observer !== member) keys.add(delivered)
  }
  const clearDelivered = (): void => {
    delivered = null
  }
  readEvents(words, {
    about: member,
    up: clearDelivered,
    wake: clearDelivered,
    deliver(_tick, from, seq) {
      delivered = messageKey(nodes, from, seq)
    },
    learn: update,
    judge: update,
  })
  return keys
}
