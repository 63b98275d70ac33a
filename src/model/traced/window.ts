/** Collects a trace's messages and lifetimes within a range of ticks. */
import type { MessageKind } from '../../sim/core/protocol.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { InfectionInterval } from '../../sim/trace/queries/infection.ts'
import { type Lanes, lanesOf } from '../../sim/trace/queries/lanes.ts'
import { messageKey, originalSeq } from '../../sim/trace/reader.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { Arrow, HistoryWindow, Lane, SpanState, TickRange } from '../history.ts'

/**
 * Returns every message in a range. `flightRounds` is the most rounds that a message can be in
 * flight.
 */
export function allArrows(
  trace: Trace,
  { fromTick, spanTicks }: TickRange,
  flightRounds: number,
  kinds: readonly MessageKind[],
): Arrow[] {
  const toTick = fromTick + spanTicks
  const first = Math.max(0, Math.floor(fromTick / trace.ticksPerRound) - flightRounds)
  const last = Math.min(trace.rounds - 1, Math.floor(toTick / trace.ticksPerRound) + flightRounds)
  const rounds = Array.from({ length: last - first + 1 }, (_, at) => lanesOf(trace, first + at))
  return arrowsIn(rounds, kinds).filter(({ sentTick, endTick }) => endTick >= fromTick && sentTick <= toTick)
}

/** Returns the messages sent in some consecutive rounds, each marked as arrived, lost or still in flight. */
function arrowsIn(rounds: readonly Lanes[], kinds: readonly MessageKind[]): Arrow[] {
  const arrows = new Map<string, Arrow>()
  const update = (from: number, seq: number, to: number, endTick: number, end: Arrow['end']): void => {
    const known = arrows.get(`${from} ${seq}`)
    // A duplicate made by the network has no send event of its own, so use the original message's.
    const sent = known ?? arrows.get(`${from} ${originalSeq(seq)}`)
    if (!sent) return
    const isStream = known?.isStream ?? false
    arrows.set(`${from} ${seq}`, {
      from,
      to: known?.to ?? to,
      seq,
      sentTick: sent.sentTick,
      endTick,
      isStream,
      isReply: sent.isReply,
      kind: sent.kind,
      end,
    })
  }
  for (const { steps, diversions, losses } of rounds) {
    for (const { node: from, tick: sentTick, sent } of steps)
      for (const { to, seq, dueTick: endTick, isStream, kind } of sent) {
        const isReply = kinds[kind]?.shape === 'answer'
        arrows.set(`${from} ${seq}`, {
          from,
          to,
          seq,
          sentTick,
          endTick,
          isStream,
          isReply,
          kind,
          end: 'under-way',
        })
      }
    for (const { from, seq, to, dueTick } of diversions) update(from, seq, to, dueTick, 'under-way')
    for (const step of steps)
      if (step.kind === 'deliver') update(step.from, step.seq, step.node, step.tick, 'arrived')
    for (const { from, seq, to, tick } of losses) update(from, seq, to, tick, 'lost')
  }
  return [...arrows.values()]
}

/** Derives from the events when each node's process existed, and when it was paused. */
export function lifetimes(up: Uint8Array, events: readonly ClusterEvent[]): Lane[] {
  const lanes = Array.from(up, () => [] as { state: SpanState; fromTick: number; toTick: number }[])
  const lasting = (node: number, state: SpanState) =>
    lanes[node]?.findLast((span) => span.state === state && span.toTick === Infinity)
  const start = (node: number, state: SpanState, fromTick: number): void => {
    if (!lasting(node, state)) lanes[node]?.push({ state, fromTick, toTick: Infinity })
  }
  const end = (node: number, state: SpanState, toTick: number): void => {
    const span = lasting(node, state)
    if (span) span.toTick = toTick
  }
  for (const node of up.keys()) if (up[node] === 1) start(node, 'running', 0)
  for (const event of events) {
    if (event.kind === 'up') start(event.node, 'running', event.tick)
    if (event.kind === 'froze') start(event.node, 'paused', event.tick)
    if (event.kind === 'resumed' || event.kind === 'down') end(event.node, 'paused', event.tick)
    if (event.kind === 'down') end(event.node, 'running', event.tick)
  }
  return lanes.map((spans) => ({ spans, signals: [] }))
}

/** Adds the times at which each node had the followed update, and the messages that brought it. */
export function withFollowed(window: HistoryWindow, intervals: readonly InfectionInterval[]): HistoryWindow {
  const lanes = window.lanes.map((lane) => ({ ...lane, spans: [...lane.spans] }))
  const informing = new Set<number>()
  for (const { infection, untilTick } of intervals) {
    const { node, tick, from, seq } = infection
    lanes[node]?.spans.push({ state: 'informed', fromTick: Math.max(0, tick), toTick: untilTick })
    if (from >= 0) informing.add(messageKey(lanes.length, from, seq))
  }
  return { ...window, lanes, informs: ({ from, seq }) => informing.has(messageKey(lanes.length, from, seq)) }
}
