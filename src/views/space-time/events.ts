/** Lists the events in view, which a click or a row of the table leads to. */
import { sort } from 'd3'
import type { Arrow, LaneEvent } from '../../model/history.ts'
import { notesUpTo } from './annotations.ts'
import type { Diagram } from './diagram.ts'

interface ListedEvent extends LaneEvent {
  readonly arrow?: Arrow
  text?: string | undefined
}

/** A message and the note of what it changed are one event. */
export function eventsInView({ layout, window, horizonTick, position }: Diagram): ListedEvent[] {
  const seen = Math.max(position, horizonTick ?? Infinity)
  const events = window.arrows
    .filter(({ end, endTick, position = endTick + 1 }) => end !== 'under-way' && position <= seen)
    .map(
      (arrow): ListedEvent => ({
        node: arrow.to,
        tick: arrow.endTick,
        from: arrow.from,
        seq: arrow.seq,
        arrow,
      }),
    )
  const news = new Map(
    events.filter(({ arrow }) => arrow?.role === 'news').map((one) => [`${one.node} ${one.tick}`, one]),
  )
  for (const { node, tick, texts, kind } of notesUpTo(window.notes, seen).filter(
    ({ isChange }) => isChange,
  )) {
    const arrival = kind === 'process' ? undefined : news.get(`${node} ${tick}`)
    if (arrival && !arrival.text) arrival.text = texts[0]
    else events.push({ node, tick, text: texts[0] })
  }
  const inView = events.filter(
    ({ tick }) => tick >= layout.fromTick && tick <= layout.fromTick + layout.spanTicks,
  )
  return sort(
    inView.filter(({ node }) => layout.order.includes(node)),
    ({ tick }) => tick,
  )
}

/** Returns what the picture says beyond its events: the faults, the timers, a race's messages and the counts. */
export function remarksOf({ story, faults, spotlight, window, silence }: Diagram): string[] {
  if (!story) return []
  const causes = faults.map(({ fromTick, text }) => `${story.time(fromTick)}: ${text}`)
  if (!silence)
    return [
      ...causes,
      ...[...(spotlight?.brackets ?? []), ...window.arrows].flatMap(({ texts }) => texts?.[0] ?? []),
    ]
  const { limit, tally, counts } = silence.texts
  const periods = silence.counts.map(
    ({ fromTick, toTick, count }) => `${story.time(fromTick)}–${story.time(toTick)}: ${count}`,
  )
  return [...causes, limit.join(' '), tally, ...(periods.length > 0 ? [counts, ...periods] : [])]
}
