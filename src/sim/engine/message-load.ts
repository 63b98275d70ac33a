/**
 * Limits the memory that one round's messages take when a user's code sends them. The sizes are estimates, and are
 * summed over the whole cluster and round, so the result depends neither on the machine nor on shards and windows.
 */
import type { MessageStorm } from '../core/message-storm.ts'
import { MAX_SCRIPT_WORKERS } from '../core/shards.ts'
import type { MessageLoad, WindowBounds, WindowReport } from './tick-window.ts'

const MB = 1_000_000

/** Returns the limit in bytes. The more workers a cluster has, the less of a gigabyte is left for messages. */
export function loadLimit(nodes: number): number {
  if (nodes > MAX_SCRIPT_WORKERS) return 350 * MB
  return nodes > 8 ? 200 * MB : 300 * MB
}

interface RoundLoad {
  readonly startBytes: number
  roomBytes(): number
  /** Adds a window's messages, and returns the storm if they do not fit. */
  add(reports: readonly WindowReport[]): MessageStorm | null
  /** The messages that are still in flight carry their share of the load into the next round. */
  nextRound(tick: number, inFlight: number): RoundLoad
}

/** Counts the round that begins at `tick`, with `before` messages in flight. */
export function createRoundLoad(limit: number, tick: number, before: number, startBytes: number): RoundLoad {
  const total = { bytes: startBytes, multiplies: false }
  let messages = before
  return {
    startBytes,
    roomBytes: () => limit - total.bytes,
    add(reports) {
      for (const { load, posted } of reports) {
        messages += posted.length / 2
        total.bytes += load?.bytes ?? 0
        total.multiplies ||= load?.multiplies ?? false
      }
      if (!overflows(total, limit)) return null
      return { code: 'message-storm', values: { tick, before, limitMb: limit / MB } }
    },
    nextRound: (next, inFlight) =>
      createRoundLoad(limit, next, inFlight, Math.floor((total.bytes * inFlight) / Math.max(1, messages))),
  }
}

/** Whether shards must take turns. In parallel, each of them could fill all the room that is left. */
export function isHeavy({ roomBytes }: WindowBounds, nodes: number): boolean {
  if (roomBytes === undefined) return false
  const limit = loadLimit(nodes)
  // The limit may be one window away, because each message can cause a broadcast to 256 nodes.
  return limit - roomBytes > limit / 256
}

export function overflows({ bytes, multiplies }: MessageLoad, roomBytes: number): boolean {
  return multiplies && bytes > roomBytes
}

/** The message itself, its row in the coordinator's table and its events in the trace. */
const MESSAGE_BYTES = 280
const OBJECT_BYTES = 56
const BUFFER_BYTES = 300
const ENTRY_BYTES = 12

/** Estimates a message's memory. Its `bytes` cannot tell, because the sender chooses that number. */
export function estimateBytes(body: unknown): number {
  if (typeof body === 'number') return MESSAGE_BYTES
  let bytes = MESSAGE_BYTES
  // A set visits each part once, even if the body of a registered protocol has a cycle.
  const parts = new Set([body])
  for (const part of parts) {
    if (typeof part === 'string') bytes += part.length
    else if (ArrayBuffer.isView(part) || part instanceof ArrayBuffer) bytes += BUFFER_BYTES + part.byteLength
    else if (typeof part === 'object' && part !== null) {
      const entries = part instanceof Map || part instanceof Set ? [...part] : Object.values(part)
      bytes += OBJECT_BYTES + ENTRY_BYTES * entries.length
      for (const entry of entries) if (typeof entry !== 'number') parts.add(entry)
    }
  }
  return bytes
}
