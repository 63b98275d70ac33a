import { LINK_COPY } from '../../src/sim/core/records/event.ts'
import type { Chunk } from '../../src/sim/engine/traced/coordinator.ts'
import { hear } from './play.ts'

/** A timestamp that a node learned. */
export interface LearnEntry {
  /** A sequence number across all entries: smaller means earlier. */
  readonly order: number
  readonly tick: number
  readonly observer: number
  readonly subject: number
  readonly stamp: number
  readonly from: number
  readonly seq: number
  readonly life: number
}

/** A message that was sent. */
interface SendEntry {
  readonly order: number
  readonly tick: number
  readonly from: number
  readonly to: number
  readonly life: number
}

/** A forward-only log of what was learned and sent, which the tests use as an oracle. */
export interface MessageLog {
  readonly learns: readonly LearnEntry[]
  /** Keyed by `observer subject stamp life`. */
  readonly learnsOf: ReadonlyMap<string, readonly LearnEntry[]>
  /** Keyed by `from seq`. A duplicate uses its original's number. */
  readonly sends: ReadonlyMap<string, SendEntry>
  /** The messages with a flipped bit, keyed as in `sends`. */
  readonly garbled: ReadonlySet<string>
}

/** Returns a message's key. A duplicate has the key of its original. */
export function messageName(from: number, seq: number): string {
  return `${from} ${seq % LINK_COPY}`
}

/** Builds the log of a run. */
export function messageLogOf(chunks: readonly Chunk[], nodes: number): MessageLog {
  const learns: LearnEntry[] = []
  const learnsOf = new Map<string, LearnEntry[]>()
  const sends = new Map<string, SendEntry>()
  const lives = new Array<number>(nodes).fill(0)
  const garbled = new Set<string>()
  let order = 0
  hear(chunks, {
    up: (_tick, node) => {
      lives[node] = (lives[node] as number) + 1
    },
    send: (tick, from, seq, to) =>
      sends.set(messageName(from, seq), { order: order++, tick, from, to, life: lives[from] as number }),
    garbled: (_tick, from, seq) => garbled.add(messageName(from, seq)),
    learn: (tick, observer, subject, stamp, from, seq) => {
      const life = lives[observer] as number
      const entry = { order: order++, tick, observer, subject, stamp, from, seq, life }
      const key = `${observer} ${subject} ${stamp} ${life}`
      learns.push(entry)
      learnsOf.set(key, [...(learnsOf.get(key) ?? []), entry])
    },
  })
  return { learns, learnsOf, sends, garbled }
}
