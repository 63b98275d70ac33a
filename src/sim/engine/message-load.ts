/**
 * Stops a user's code whose messages multiply. A round is a storm only if it breaks two limits: the cluster's on
 * estimated bytes, and a node's on messages in flight. Either alone would stop some finite floods. Nearly exhausting
 * the memory counts as breaking the second limit.
 */

import type { Scenario } from '../core/scenario.ts'
import type { MessageStorm } from '../core/user-code/message-storm.ts'
import { MB, type MemoryBudget } from './memory-budget.ts'
import { type FlightCount, flightLimit } from './node/flight-limit.ts'
import {
  addLoads,
  type ClusterLoad,
  type MessageLoad,
  type WindowBounds,
  type WindowReport,
} from './tick-window.ts'

interface RoundLoad {
  readonly startBytes: number
  current(inFlight: number): ClusterLoad
  /** Notes that memory has run out. That is a storm only if messages multiply. */
  markExhausted(): void
  /** Adds a window's messages, and returns the storm if they do not fit. */
  add(reports: readonly WindowReport[]): MessageStorm | null
  /** The messages that are still in flight carry their share of the load into the next round. */
  nextRound(tick: number, inFlight: number): RoundLoad
}

/** Counts the round that begins at `tick`, with `before` messages in flight. */
export function createRoundLoad(
  limitBytes: number,
  tick: number,
  before: number,
  startBytes: number,
): RoundLoad {
  let total: ClusterLoad = {
    bytes: startBytes,
    flightBytes: startBytes,
    inFlight: before,
    multiplies: false,
    isRunaway: false,
    isPrecaution: false,
    limitBytes,
  }
  let messages = before
  const shareOf = (inFlight: number): number => Math.floor((total.bytes * inFlight) / Math.max(1, messages))
  return {
    startBytes,
    current: (inFlight) => ({ ...total, inFlight, flightBytes: shareOf(inFlight) }),
    markExhausted() {
      total.isRunaway = true
    },
    add(reports) {
      for (const { posted } of reports) messages += posted.length / 2
      total = addLoads(total, reports)
      if (!total.multiplies || !total.isRunaway || total.bytes <= limitBytes) return null
      const values = { tick, before, limitMb: Math.floor(limitBytes / MB) }
      return { code: 'message-storm', values, ...(total.isPrecaution && { isPrecaution: true }) }
    },
    nextRound: (next, inFlight) => createRoundLoad(limitBytes, next, inFlight, shareOf(inFlight)),
  }
}

/** Whether shards must take turns. In parallel, each of them could fill all the room that is left. */
export function isHeavy({ load }: WindowBounds): boolean {
  // The limit may be one window away, because each message can cause a broadcast to 256 nodes.
  return load !== undefined && load.bytes > load.limitBytes / 256
}

export interface NodeLimits {
  readonly scenario: Scenario
  readonly budget: MemoryBudget
  readonly flights: FlightCount
}

/** Weighs what one node sends in one window. */
export interface LoadMeter {
  readonly load: MessageLoad
  add(body: unknown, copies: number): void
  /** Notes that a message has caused several. `replies` does not count the network's duplicates. */
  multiplied(replies: number): void
  /** Whether the round is already certain to be a storm. */
  overflows(): boolean
}

export function createLoadMeter(limits: NodeLimits, before: ClusterLoad): LoadMeter {
  const { scenario, budget, flights } = limits
  // The bodies of a registered protocol count only under the memory guard.
  const weighsBodies = scenario.code !== undefined
  const load = { bytes: 0, multiplies: false, isRunaway: false, isPrecaution: false }
  const guardedThreads = before.guardedThreads ?? budget.guardedThreads
  const roomBytes = before.limitBytes - before.bytes
  /** Measuring the memory is slow, so it happens once per megabyte beyond the limit. */
  let nextCheckBytes = roomBytes
  return {
    load,
    add(body, copies) {
      load.bytes += copies * estimateBytes(body)
    },
    multiplied(replies) {
      load.multiplies = true
      load.isRunaway ||= replies > 1 && flights.total > flightLimit(scenario, flights.longestTicks)
      if (load.isRunaway || load.bytes <= nextCheckBytes) return
      nextCheckBytes = load.bytes + MB
      // Fractions, wide characters and uncollected garbage can take twice the estimate.
      const withBodies = 2 * (before.flightBytes + load.bytes)
      if (budget.isExhausted(weighsBodies ? withBodies : before.inFlight * MESSAGE_BYTES))
        load.isRunaway = true
      else if (guardedThreads && budget.isExhausted(guardedThreads * withBodies)) {
        load.isRunaway = true
        load.isPrecaution = true
      }
    },
    overflows: () => ((before.multiplies && before.isRunaway) || load.isRunaway) && load.bytes > roomBytes,
  }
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
