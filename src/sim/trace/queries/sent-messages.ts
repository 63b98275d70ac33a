/** Lists the messages sent in a range of rounds, with their later delays, duplicates and losses. */
import { MANUAL_COPY } from '../../core/records/event.ts'
import { createRoundIndex, perTrace } from '../derived.ts'
import { type Arrival, arrivalsIn, stepListener } from '../position.ts'
import { messageKey, readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import type { InFlightMessage } from './in-flight-message.ts'

/** Returns the messages sent from round `first` to `last` inclusive, in sending order. */
export function messagesSentBetween(trace: Trace, first: number, last: number): readonly InFlightMessage[] {
  return joinRounds(traffic(trace).between(first, last), trace.nodes)
}

/** The same, but of a flooded round only a sample, which is small enough to draw on every frame. */
export function sampleSentBetween(trace: Trace, first: number, last: number): readonly InFlightMessage[] {
  return joinRounds(sampledTraffic(trace).between(first, last), trace.nodes)
}

const FLOOD_MESSAGES = 20_000

export function isFlooded(trace: Trace, round: number): boolean {
  return sentCounts(trace).of(round) > FLOOD_MESSAGES
}

/** Counts the messages of one kind that were sent in a round. Unlike the messages, the counts stay cached for every round. */
export function countSentOfKind(trace: Trace, round: number, kind: number): number {
  return kindCounts(trace).of(round)[kind] ?? 0
}

const kindCounts = perTrace((trace) => createRoundIndex(trace, countByKind))

function countByKind(words: Uint32Array): readonly number[] {
  const counts: number[] = []
  readEvents(words, {
    send(_tick, _from, _seq, _to, _due, kind) {
      counts[kind] = (counts[kind] ?? 0) + 1
    },
  })
  return counts
}

const sentCounts = perTrace((trace) => createRoundIndex(trace, countSent))

function countSent(words: Uint32Array): number {
  let count = 0
  readEvents(words, { send: () => void count++ })
  return count
}

function joinRounds(rounds: Iterable<Traffic>, nodes: number): readonly InFlightMessage[] {
  const flights: InFlightMessage[] = []
  const changes: MessageChange[] = []
  for (const round of rounds) {
    for (const flight of round.flights) flights.push(flight)
    for (const mishap of round.mishaps) changes.push(mishap)
  }
  return changes.length === 0 ? flights : applyChanges(flights, changes, nodes)
}

/** A view needs only a few rounds, and each holds many messages. */
const MAX_ROUNDS = 16

const traffic = perTrace((trace) => createRoundIndex(trace, (words) => readTraffic(words), MAX_ROUNDS))
const sampledTraffic = perTrace((trace) =>
  createRoundIndex(trace, (words) => readTraffic(words, FLOOD_MESSAGES / countSent(words)), MAX_ROUNDS),
)

/** The messages sent in a round, and the changes to any in-flight message. */
interface Traffic {
  readonly flights: readonly InFlightMessage[]
  readonly mishaps: readonly MessageChange[]
}

/** An in-flight message was rescheduled, duplicated or lost. */
interface MessageChange {
  readonly does: 'move' | 'copy' | 'lose'
  readonly from: number
  readonly seq: number
  readonly tick: number
  /** The new due tick, or the drop reason. */
  readonly value: number
}

/** Its multiples spread evenly, whereas every nth message of a broadcast could always have the same receiver. */
const GOLDEN_RATIO = 1.618033988749895

/** Reads a round, and keeps about this share of its messages. */
function readTraffic(words: Uint32Array, share = 1): Traffic {
  const flights: InFlightMessage[] = []
  const changes: MessageChange[] = []
  const note = (
    does: MessageChange['does'],
    tick: number,
    from: number,
    seq: number,
    value: number,
  ): void => {
    changes.push({ does, tick, from, seq, value })
  }
  readEvents(words, {
    send(sentTick, from, seq, to, dueTick, kind, bytes, isStream) {
      if ((seq * GOLDEN_RATIO) % 1 >= share) return
      flights.push({
        from,
        to,
        seq,
        kind,
        bytes,
        isStream,
        sentTick,
        dueTick,
        bornTick: sentTick,
        moves: [],
        loss: null,
      })
    },
    moved: (tick, from, seq, _to, dueTick) => note('move', tick, from, seq, dueTick),
    copied: (tick, from, seq, _to, dueTick) => note('copy', tick, from, seq, dueTick),
    drop: (tick, from, seq, _to, reason) => note('lose', tick, from, seq, reason),
  })
  return { flights, mishaps: changes }
}

/** Applies the changes to the messages and appends the duplicates. */
function applyChanges(
  flights: readonly InFlightMessage[],
  changes: readonly MessageChange[],
  nodes: number,
): readonly InFlightMessage[] {
  const indexes = new Map<number, number>()
  const all = [...flights]
  all.forEach(({ from, seq }, at) => {
    indexes.set(messageKey(nodes, from, seq), at)
  })
  for (const { does, from, seq, tick, value } of changes) {
    const index = indexes.get(messageKey(nodes, from, does === 'copy' ? seq - MANUAL_COPY : seq))
    const flight = index === undefined ? undefined : all[index]
    // The message was sent before these rounds.
    if (index === undefined || flight === undefined) continue
    if (does === 'lose') all[index] = { ...flight, loss: { tick, reason: value } }
    else {
      const moves = [...flight.moves, { tick, dueTick: value }]
      if (does === 'move') all[index] = { ...flight, moves }
      else {
        indexes.set(messageKey(nodes, from, seq), all.length)
        all.push({ ...flight, seq, moves, bornTick: tick })
      }
    }
  }
  return all
}

/** The positions around the step in which a message was sent; null if its round is no longer in memory. */
export function sendingStep(
  trace: Trace,
  { from, seq, sentTick }: InFlightMessage,
): Pick<Arrival, 'before' | 'after'> | null {
  const round = Math.floor(sentTick / trace.ticksPerRound)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  let steps = 0
  let sentIn = 0
  readEvents(trace.wordsOf(round), {
    ...stepListener((_kind, tick) => {
      if (tick === sentTick) steps++
    }),
    send(_tick, sender, number) {
      if (sender === from && number === seq % MANUAL_COPY) sentIn = steps
    },
  })
  if (sentIn === 0) return null
  return { before: sentTick + (sentIn - 1) / steps, after: sentTick + sentIn / steps }
}

// Finds the steps in which messages are delivered or lost.

/** Only the rounds around the cursor are queried. */
const MAX_ARRIVAL_ROUNDS = 8

const arrivals = perTrace((trace) => createRoundIndex(trace, arrivalsIn, MAX_ARRIVAL_ROUNDS))

/** The arrivals of a round, in trace order. */
export function arrivalsOf(trace: Trace, round: number): readonly Arrival[] {
  return arrivals(trace).of(round)
}
