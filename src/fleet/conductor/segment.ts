import { EVENT_WORDS, eventKind, TICK } from '../../core/event.ts'

/** The events of one node at one tick, as a range of its reported words. Node −1 is the coordinator. */
export interface Segment {
  readonly tick: number
  readonly node: number
  readonly words: Uint32Array
  readonly start: number
  /** Exclusive. */
  readonly end: number
}

/** Splits a report's words at its tick events. */
export function segmentsOf(node: number, words: Uint32Array): Segment[] {
  const segments: Segment[] = []
  let at = 0
  while (at < words.length) {
    const tick = words[at + 1] as number
    const start = at + 2
    at = start
    while (at < words.length && eventKind(words[at] as number) !== TICK)
      at += EVENT_WORDS[eventKind(words[at] as number)] as number
    segments.push({ tick, node, words, start, end: at })
  }
  return segments
}

/** The trace's order: by tick, then the coordinator, then the nodes by index. */
export function byTickAndNode(a: Segment, b: Segment): number {
  return a.tick - b.tick || a.node - b.node
}
