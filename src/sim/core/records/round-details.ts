/**
 * Details that the trace leaves out because they are large and seldom needed: what messages carry, and the
 * nodes' suspicion timers. They are recomputed for one round at a time, on request.
 */
import { ABSENT, UNKNOWN } from '../members/belief.ts'

/** What a message says about one member. */
export interface MessageEntry {
  readonly member: number
  /** ABSENT if the entry has no timestamp, counter or incarnation. */
  readonly stamp: number
  /** An index into BELIEFS; UNKNOWN if the entry is a bare stamp. */
  readonly belief: number
}

/** A timer after which a member is suspected or declared dead. */
export interface SuspicionTimer {
  readonly member: number
  readonly startTick: number
  readonly deadlineTick: number
}

/** A message's content from `tick` on: as sent, or after a fault flipped a bit in it. */
export interface MessageVersion {
  readonly from: number
  readonly seq: number
  readonly tick: number
  /** Packed, because a round of 256 nodes has over 100,000 entries. */
  readonly entries: Float64Array
}

/** A node's timer as it stood at the end of `tick`. */
export interface TimerVersion extends SuspicionTimer {
  readonly observer: number
  readonly tick: number
  /** Set if it ran out or was cancelled in that tick. */
  readonly hasEnded?: true
}

/** Both lists are in tick order. `timers` also has those that were already running when the round began. */
export interface RoundDetails {
  readonly messages: readonly MessageVersion[]
  readonly timers: readonly TimerVersion[]
}

export const NO_DETAILS: RoundDetails = { messages: [], timers: [] }

/** The entries of a body that is a list of stamps by member index. */
export function stampEntries(list: ArrayLike<number>, nodes = list.length): MessageEntry[] {
  const entries: MessageEntry[] = []
  for (let member = 0; member < Math.min(nodes, list.length); member++) {
    const stamp = list[member] as number
    if (stamp !== ABSENT) entries.push({ member, stamp, belief: UNKNOWN })
  }
  return entries
}

/** Returns what a list, object or Map holds for a member. A script may send its member list as any of them. */
export function entryFor(body: unknown, member: number): unknown {
  if (body instanceof Map) return body.get(member) ?? body.get(String(member))
  return typeof body === 'object' && body !== null ? Reflect.get(body, member) : undefined
}

const FIELDS = 3

export function packEntries(entries: readonly MessageEntry[]): Float64Array {
  const packed = new Float64Array(entries.length * FIELDS)
  for (const [i, { member, stamp, belief }] of entries.entries())
    packed.set([member, stamp, belief], i * FIELDS)
  return packed
}

export function unpackEntries(packed: Float64Array): MessageEntry[] {
  return Array.from({ length: packed.length / FIELDS }, (_, i) => ({
    member: packed[i * FIELDS] as number,
    stamp: packed[i * FIELDS + 1] as number,
    belief: packed[i * FIELDS + 2] as number,
  }))
}
