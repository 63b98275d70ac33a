/** What the nodes' tables add up to: how far each key has spread, and where push-sum's sum and weight are. */

import type { FaultSchedule } from '../../core/actions/schedule.ts'
import { ABSENT } from '../../core/members/belief.ts'
import {
  type Entry,
  entryIn,
  MAX_CELLS,
  type Share,
  shareIn,
  startingValue,
} from '../../core/members/node-table.ts'
import { MANUAL_COPY, NOT_YET } from '../../core/records/event.ts'
import { createFrameReader } from '../derived.ts'
import type { Frame } from '../frame.ts'
import { wordsBefore } from '../position.ts'
import { type EventListener, messageKey, readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

export function cellsOf({ cells }: Pick<Frame, 'cells'>, node: number): Float64Array {
  return cells.subarray(node * MAX_CELLS, (node + 1) * MAX_CELLS)
}

/** A paused node is up, and keeps its table. */
export function nodesUp({ up }: Frame): number[] {
  return [...up.keys()].filter((node) => up[node] === 1)
}

/** The newest entry that any node has for a key, and how many have it. */
export function newestEntry(frame: Frame, key: number): Entry & { readonly holders: number } {
  let newest = { value: ABSENT, version: ABSENT, holders: 0 }
  for (const node of nodesUp(frame)) {
    const entry = entryIn(cellsOf(frame, node), key)
    if (entry.version > newest.version) newest = { ...entry, holders: 0 }
    if (entry.version === newest.version) newest.holders++
  }
  return newest
}

/** Null for a node that is down or has not started. */
export function estimateOf(frame: Frame, node: number): number | null {
  const { sum, weight } = shareIn(cellsOf(frame, node))
  return weight > 0 && Number.isFinite(sum / weight) ? sum / weight : null
}

/** The lowest and the highest estimate; null if there is none. */
export function estimateRange(frame: Frame): readonly [low: number, high: number] | null {
  const estimates = nodesUp(frame).flatMap((node) => estimateOf(frame, node) ?? [])
  return estimates.length === 0 ? null : [Math.min(...estimates), Math.max(...estimates)]
}

/** What the nodes that have joined so far started with. Its ratio is the true mean. */
export function startingShares({ up, reason }: Frame): Share {
  const joined = [...up.keys()].filter((node) => up[node] === 1 || reason[node] !== NOT_YET)
  return totalOf(joined.map((node) => ({ sum: startingValue(node), weight: 1 })))
}

export function sharesAtNodes(frame: Frame): Share {
  return totalOf(nodesUp(frame).map((node) => shareIn(cellsOf(frame, node))))
}

export function totalOf(shares: Iterable<Share>): Share {
  const total = { sum: 0, weight: 0 }
  for (const { sum, weight } of shares) {
    total.sum += sum === ABSENT ? 0 : sum
    total.weight += weight === ABSENT ? 0 : weight
  }
  return total
}

/** Reading more rounds than this on every refresh would slow the page down. */
const MAX_ROUNDS_READ = 600
const startFrame = createFrameReader()

/**
 * What the messages in flight carry, including those that wait at a paused or slow node. A message carries as
 * much as its sender keeps. Null if some were sent too long ago to look up.
 */
export function sharesInFlight(trace: Trace, frame: Frame, schedule: FaultSchedule): Share | null {
  const { ticksPerRound, nodes } = trace
  const first = Math.max(0, Math.floor(unreadSince(frame, schedule) / ticksPerRound) - schedule.flightRounds)
  const end = Math.ceil(frame.tick / ticksPerRound)
  if (end - first > MAX_ROUNDS_READ || trace.missing({ from: first, to: end }) !== null) return null
  const cells = startFrame(trace, first * ticksPerRound).cells.slice()
  const flights = new Map<number, Share>()
  const land = (_tick: number, from: number, seq: number): unknown =>
    flights.delete(messageKey(nodes, from, seq))
  const listener: EventListener = {
    cell(_tick, node, cell, value) {
      cells[node * MAX_CELLS + cell] = value
    },
    send: (_tick, from, seq) => flights.set(messageKey(nodes, from, seq), shareIn(cellsOf({ cells }, from))),
    copied(_tick, from, seq) {
      const original = flights.get(messageKey(nodes, from, seq - MANUAL_COPY))
      if (original) flights.set(messageKey(nodes, from, seq), original)
    },
    deliver: land,
    drop: land,
  }
  for (let round = first; round < end; round++) {
    const words = trace.wordsOf(round)
    readEvents(words, listener, { start: 0, end: wordsBefore(words, frame.tick), tick: 0 })
  }
  return totalOf(flights.values())
}

/** The earliest tick at which a message that is still unread can have been due. */
function unreadSince({ tick, frozen, frozenTick }: Frame, { activeFaults }: FaultSchedule): number {
  const pausedAt = frozenTick.filter((_, node) => frozen[node] === 1)
  const waits = activeFaults.map(({ fault, action }) =>
    fault.category === 'slowdown' ? fault.every(action) : 0,
  )
  return Math.min(tick, ...pausedAt) - Math.max(0, ...waits)
}
