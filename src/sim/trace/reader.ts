/** Decodes a round's words into events, and identifies messages by sender and sequence number. */
import {
  BY_STREAM,
  CELL,
  COPIED,
  DELIVER,
  DOWN,
  DROP,
  doubleFromWords,
  EVENT_WORDS,
  eventDetail,
  eventKind,
  eventNode,
  FROZE,
  fromWords,
  GARBLED,
  JUDGE,
  LEARN,
  LINK_COPY,
  NOTE,
  PAUSE,
  SEND,
  TICK,
  TOUCH,
  UP,
  WAKE,
} from '../core/records/event.ts'

/**
 * Callbacks for trace events. The first argument is the tick; the last, `at`, is the index of the event's
 * first word in its round.
 */
export interface EventListener {
  /** Restricts learn, judge and note events to those about this member. */
  readonly about?: number
  /** A tick begins. Return false to stop reading before it. */
  tick?(tick: number, at: number): boolean
  down?(tick: number, node: number, reason: number, at: number): void
  up?(tick: number, node: number, at: number): void
  /** A node ran its timers. */
  wake?(tick: number, node: number, at: number): void
  drop?(tick: number, from: number, seq: number, to: number, reason: number, at: number): void
  deliver?(tick: number, from: number, seq: number, to: number, at: number): void
  send?(
    tick: number,
    from: number,
    seq: number,
    to: number,
    dueTick: number,
    kind: number,
    bytes: number,
    isStream: boolean,
    at: number,
  ): void
  /** `from` and `seq` identify the message that carried the stamp; −1 if there was none. */
  learn?(
    tick: number,
    observer: number,
    subject: number,
    stamp: number,
    from: number,
    seq: number,
    at: number,
  ): void
  judge?(tick: number, observer: number, subject: number, from: number, to: number, at: number): void
  /** `note` is an index into the protocol's notes. */
  note?(tick: number, observer: number, subject: number, note: number, value: number, at: number): void
  /** A number in the node's table changed; see `node-table.ts`. */
  cell?(tick: number, node: number, cell: number, value: number, at: number): void
  froze?(tick: number, node: number, at: number): void
  resumed?(tick: number, node: number, at: number): void
  /** An in-flight message was given a new due tick. */
  moved?(tick: number, from: number, seq: number, to: number, dueTick: number, at: number): void
  /** An in-flight message was duplicated. `seq` is the duplicate's, as defined in `event.ts`. */
  copied?(tick: number, from: number, seq: number, to: number, dueTick: number, at: number): void
  /** A bit of a message was flipped. */
  garbled?(tick: number, from: number, seq: number, to: number, at: number): void
}

/** A range of a round's words, aligned to event boundaries. */
export interface WordSpan {
  readonly start: number
  readonly end: number
  /** The tick of the first event, for a span that starts inside a tick. */
  readonly tick: number
}

/** Reads a round's events, or a span of them, in trace order. This is the only decoder in `trace/`. */
export function readEvents(words: Uint32Array, listener: EventListener, span?: WordSpan): void {
  // Destructure once: listeners have many shapes, and there are very many events.
  const { tick: begins, down, up, wake, drop, deliver, send, learn, judge, note } = listener
  const { cell, froze, resumed, moved, copied, garbled, about = -1 } = listener
  const end = span?.end ?? words.length
  let tick = span?.tick ?? 0
  let actor = 0
  let from = -1
  let seq = -1
  for (let at = span?.start ?? 0; at < end;) {
    const head = words[at] as number
    const kind = eventKind(head)
    switch (kind) {
      case TICK: {
        const now = words[at + 1] as number
        if (begins?.(now, at) === false) return
        tick = now
        break
      }
      case DOWN:
        down?.(tick, eventNode(head), eventDetail(head), at)
        break
      case DROP:
        drop?.(tick, words[at + 1] as number, words[at + 2] as number, eventNode(head), eventDetail(head), at)
        break
      case UP:
      case WAKE:
        actor = eventNode(head)
        from = -1
        seq = -1
        if (kind === UP) up?.(tick, actor, at)
        else wake?.(tick, actor, at)
        break
      case DELIVER:
        actor = eventNode(head)
        from = words[at + 1] as number
        seq = words[at + 2] as number
        deliver?.(tick, from, seq, actor, at)
        break
      case LEARN: {
        const subject = eventNode(head)
        if (about >= 0 && about !== subject) break
        learn?.(
          tick,
          actor,
          subject,
          fromWords(words[at + 1] as number, words[at + 2] as number),
          from,
          seq,
          at,
        )
        break
      }
      case JUDGE: {
        const subject = eventNode(head)
        if (about >= 0 && about !== subject) break
        judge?.(tick, actor, subject, eventDetail(head) & 15, eventDetail(head) >>> 4, at)
        break
      }
      case NOTE: {
        const subject = eventNode(head)
        if (about >= 0 && about !== subject) break
        note?.(tick, actor, subject, eventDetail(head), (words[at + 1] as number) | 0, at)
        break
      }
      case CELL:
        cell?.(
          tick,
          actor,
          eventDetail(head),
          doubleFromWords(words[at + 1] as number, words[at + 2] as number),
          at,
        )
        break
      case PAUSE:
        if (eventDetail(head) === FROZE) froze?.(tick, eventNode(head), at)
        else resumed?.(tick, eventNode(head), at)
        break
      case TOUCH: {
        const [sender, number, dueTick] = [
          words[at + 1] as number,
          words[at + 2] as number,
          words[at + 3] as number,
        ]
        if (eventDetail(head) === GARBLED) garbled?.(tick, sender, number, eventNode(head), at)
        else if (eventDetail(head) === COPIED) copied?.(tick, sender, number, eventNode(head), dueTick, at)
        else moved?.(tick, sender, number, eventNode(head), dueTick, at)
        break
      }
      case SEND:
        send?.(
          tick,
          actor,
          words[at + 1] as number,
          eventNode(head),
          words[at + 2] as number,
          eventDetail(head) % BY_STREAM,
          words[at + 3] as number,
          eventDetail(head) >= BY_STREAM,
          at,
        )
    }
    at += EVENT_WORDS[kind] as number
  }
}

/** Combines a message's sender and sequence number into one key. */
export function messageKey(nodes: number, from: number, seq: number): number {
  return seq * nodes + from
}

/** Returns the original's sequence number for a duplicate made by the network, and `seq` otherwise. */
export function originalSeq(seq: number): number {
  return seq % LINK_COPY
}
