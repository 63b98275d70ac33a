/** Lists the calls of the protocol's handlers: a node starts, wakes, reads a message or crashes. */

import { CRASHED } from '../../core/records/event.ts'
import type { CallId } from '../../core/user-code/call-id.ts'
import { createRoundIndex, perTrace } from '../derived.ts'
import { stepListener } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

export interface Call extends CallId {
  /** The position right after it. */
  readonly position: number
}

/** One executed line of a call. */
export interface CallStep extends Pick<Call, 'position'> {
  /** The index among the executed lines. */
  readonly step: number
}

/** Smaller than the distance between any two calls. */
const EPSILON = 1e-6

const MAX_SEARCH_ROUNDS = 300

/** Returns the last call completed at a position, or null. A null `node` means any node. */
export function lastCall(trace: Trace, position: number, node: number | null): Call | null {
  const near = Math.min(Math.floor(position / trace.ticksPerRound), trace.rounds - 1)
  for (let round = near; round >= Math.max(0, near - MAX_SEARCH_ROUNDS); round--) {
    const found = callsOf(trace, round).findLast((call) => call.position <= position && isOf(call, node))
    if (found) return found
  }
  return null
}

/** Returns the call before another, or null. A null `node` means any node. */
export function callBefore(
  trace: Trace,
  { position }: Pick<Call, 'position'>,
  node: number | null,
): Call | null {
  return lastCall(trace, position - EPSILON, node)
}

/**
 * Returns the first call that completes after a position, or null if none is settled. A null `node` means any
 * node.
 */
export function nextCall(trace: Trace, position: number, node: number | null): Call | null {
  const near = Math.floor(position / trace.ticksPerRound)
  for (let round = near; round < Math.min(trace.rounds, near + MAX_SEARCH_ROUNDS); round++) {
    const found = callsOf(trace, round).find((call) => call.position > position && isOf(call, node))
    if (found) return found
  }
  return null
}

/** Finds a call's position from its identity. Returns null if it is not settled. */
export function findCall(trace: Trace, { kind, node, tick, from, seq }: Omit<Call, 'position'>): Call | null {
  const matches = (call: Call): boolean =>
    call.kind === kind && call.node === node && call.tick === tick && call.from === from && call.seq === seq
  const round = Math.floor(tick / trace.ticksPerRound)
  return round < trace.rounds ? (callsOf(trace, round).find(matches) ?? null) : null
}

function isOf(call: Call, node: number | null): boolean {
  return node === null || call.node === node
}

function callsOf(trace: Trace, round: number): readonly Call[] {
  return calls(trace).of(round)
}

const calls = perTrace((trace) => createRoundIndex(trace, readCalls))

function readCalls(words: Uint32Array): readonly Call[] {
  const found: Call[] = []
  /** The calls of the current tick, each with the number of steps before it. */
  let open: { readonly call: Omit<Call, 'position'>; readonly before: number }[] = []
  let steps = 0
  const closeTick = (): void => {
    for (const { call, before } of open) found.push({ ...call, position: call.tick + (before + 1) / steps })
    open = []
    steps = 0
  }
  const { deliver, down, ...others } = stepListener((kind, tick, node) => {
    const before = steps++
    if (kind === 'up' || kind === 'wake') open.push({ call: { kind, node, tick, from: -1, seq: -1 }, before })
  })
  readEvents(words, {
    ...others,
    down(tick, node, reason, at) {
      if (reason === CRASHED)
        open.push({ call: { kind: 'down', node, tick, from: -1, seq: -1 }, before: steps })
      down?.(tick, node, reason, at)
    },
    deliver(tick, from, seq, node, at) {
      open.push({ call: { kind: 'deliver', node, tick, from, seq }, before: steps })
      deliver?.(tick, from, seq, node, at)
    },
    tick() {
      closeTick()
      return true
    },
  })
  closeTick()
  return found
}
