/**
 * A frame is the cluster's state at the cursor: each node's actual state and its beliefs. The cursor lies
 * between ticks, so the frame at tick t includes everything before t and nothing of t.
 */
import { ABSENT, REMOVED, UNKNOWN } from '../core/members/belief.ts'
import { MAX_CELLS } from '../core/members/node-table.ts'
import type { Truth } from '../core/members/truth.ts'
import { NOT_YET } from '../core/records/event.ts'
import { wordsBefore } from './position.ts'
import { type EventListener, readEvents } from './reader.ts'

export interface Frame {
  readonly nodes: number
  /** The cursor's position: a whole tick, or a fraction between two of its steps. */
  tick: number
  /** By node: 1 up, 0 down. */
  readonly up: Uint8Array
  /** By node: the tick at which it last came up or went down. */
  readonly sinceTick: Int32Array
  /** By node: why it is down, an index into REASONS. */
  readonly reason: Uint16Array
  /** By node: 1 while it is paused. A paused node is up but does nothing. */
  readonly frozen: Uint8Array
  /** By node: the tick at which it was last paused. */
  readonly frozenTick: Int32Array
  /** By observer · nodes + subject; ABSENT when the subject is not in the observer's list. */
  readonly stamps: Float64Array
  /** By observer · nodes + subject: an index into BELIEFS. */
  readonly beliefs: Uint8Array
  /** By observer · nodes + subject: the tick at which the observer learned its current stamp. */
  readonly learnedTicks: Int32Array
  /** For each of the protocol's notes, by observer · nodes + subject. */
  readonly notes: readonly Int32Array[]
  /** By node · MAX_CELLS + cell: the nodes' tables, in a protocol that declares one. ABSENT if unset. */
  readonly cells: Float64Array
}

/** Returns the initial frame: all nodes but the late joiners are up, with empty member lists. */
export function emptyFrame(nodes: number, notes = 0, absent: Iterable<number> = []): Frame {
  const up = new Uint8Array(nodes).fill(1)
  const reason = new Uint16Array(nodes)
  for (const node of absent) {
    up[node] = 0
    reason[node] = NOT_YET
  }
  return {
    nodes,
    tick: 0,
    up,
    sinceTick: new Int32Array(nodes),
    reason,
    frozen: new Uint8Array(nodes),
    frozenTick: new Int32Array(nodes),
    stamps: new Float64Array(nodes * nodes).fill(ABSENT),
    beliefs: new Uint8Array(nodes * nodes).fill(UNKNOWN),
    learnedTicks: new Int32Array(nodes * nodes),
    notes: Array.from({ length: notes }, () => new Int32Array(nodes * nodes)),
    cells: new Float64Array(nodes * MAX_CELLS).fill(ABSENT),
  }
}

/** Applies a round's events to the frame, from the frame's position up to `until`. */
export function foldFrame(frame: Frame, words: Uint32Array, until: number): void {
  const { nodes, up, sinceTick, reason, frozen, frozenTick, stamps, beliefs, learnedTicks, notes } = frame
  const listener: EventListener = {
    tick: (tick) => tick < until,
    down(tick, node, why) {
      up[node] = 0
      sinceTick[node] = tick
      reason[node] = why
      frozen[node] = 0
      // A process that has ended holds no beliefs.
      stamps.fill(ABSENT, node * nodes, (node + 1) * nodes)
      beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
      learnedTicks.fill(0, node * nodes, (node + 1) * nodes)
      for (const values of notes) values.fill(0, node * nodes, (node + 1) * nodes)
      frame.cells.fill(ABSENT, node * MAX_CELLS, (node + 1) * MAX_CELLS)
    },
    up(tick, node) {
      up[node] = 1
      sinceTick[node] = tick
    },
    froze(tick, node) {
      frozen[node] = 1
      frozenTick[node] = tick
    },
    resumed(_tick, node) {
      frozen[node] = 0
    },
    learn(tick, observer, subject, stamp) {
      stamps[observer * nodes + subject] = stamp
      learnedTicks[observer * nodes + subject] = tick
    },
    judge(_tick, observer, subject, _from, to) {
      beliefs[observer * nodes + subject] = to
      if (to === REMOVED) stamps[observer * nodes + subject] = ABSENT
    },
    cell(_tick, node, cell, value) {
      frame.cells[node * MAX_CELLS + cell] = value
    },
    note(_tick, observer, subject, note, value) {
      const values = notes[note]
      if (values) values[observer * nodes + subject] = value
    },
  }
  const start = wordsBefore(words, frame.tick)
  // For a whole tick, the `tick` listener stops the reading.
  const end = Number.isInteger(until) ? words.length : wordsBefore(words, until)
  readEvents(words, listener, { start, end, tick: Math.floor(frame.tick) })
  frame.tick = until
}

/** Copies a frame into another of the same size. */
export function copyFrame(from: Frame, to: Frame): void {
  to.tick = from.tick
  to.up.set(from.up)
  to.sinceTick.set(from.sinceTick)
  to.reason.set(from.reason)
  to.frozen.set(from.frozen)
  to.frozenTick.set(from.frozenTick)
  to.stamps.set(from.stamps)
  to.beliefs.set(from.beliefs)
  to.learnedTicks.set(from.learnedTicks)
  to.cells.set(from.cells)
  to.notes.forEach((values, note) => {
    values.set(from.notes[note] as Int32Array)
  })
}

export function cloneFrame(frame: Frame): Frame {
  const clone = emptyFrame(frame.nodes, frame.notes.length)
  copyFrame(frame, clone)
  return clone
}

export function countUp(frame: Frame): number {
  return frame.up.reduce((sum, up) => sum + up, 0)
}

/** Returns a node's actual state. */
export function truthOf({ up, frozen }: Pick<Frame, 'up' | 'frozen'>, node: number): Truth {
  if (up[node] !== 1) return 'down'
  return frozen[node] === 1 ? 'frozen' : 'up'
}

/** Whether a node is up and not paused. Only running nodes detect failures, and only their beliefs count. */
export function isRunning({ up, frozen }: Pick<Frame, 'up' | 'frozen'>, node: number): boolean {
  return up[node] === 1 && frozen[node] === 0
}
