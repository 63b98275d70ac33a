/** What a member is: plain data, arrays by member index. */
import { ABSENT, UNKNOWN } from '../../core/belief.ts'
import { NEVER } from '../../core/clock.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import type { ByMember, ProbeOrder } from './by-member.ts'
import type { Namesakes } from './namesakes.ts'
import type { Probe, Relay, Vote } from './question.ts'
import { emptyQueue, type Queue } from './queue.ts'
import type { Suspicion, Suspicions } from './suspicion.ts'
import type { Update } from './update.ts'

/** What is held of a member, by index into `statuses`. */
export const NOT_LISTED = 0
export const ALIVE = 1
export const SUSPECTED = 2
export const BURIED = 3
export const GONE = 4

export const CONFIRMATIONS = 0
export const HEALTH = 1
/** How often another process has claimed a member's name. */
export const CONFLICTS = 2

export interface SwimState extends NodeState {
  /** Those of whom anything has changed since all knew each other at the start; null when that is not known. */
  changed?(): readonly number[] | null
  /** When the member begins its next protocol period. */
  roundTick: number
  /** Whether a period has begun and waits for the last one's probe to end. */
  isDue: boolean
  readonly statuses: ByMember
  readonly incarnations: ByMember
  /** When each status was last changed. */
  readonly changedTicks: ByMember
  readonly addresses: ByMember
  readonly metas: ByMember
  /** The list as others see it: those that left or were forgotten have no stamp. */
  readonly stamps: ByMember
  readonly beliefs: ByMember
  readonly notes: readonly [confirmations: ByMember, health: ByMember, conflicts: ByMember]
  /** Who is probed, in this order; oneself is skipped. */
  readonly order: ProbeOrder
  /** Those in the order that are dead or have left. */
  readonly departed: number[]
  /** Who in the order is next. */
  next: number
  readonly suspicions: Suspicions
  readonly queue: Queue<Update>
  probe: Probe | null
  /** Pings for others that are under way. */
  readonly relays: Relay[]
  /** The last number that was given to a ping. */
  pings: number
  score: number
  /** When it gossips next, and when it exchanges whole lists. */
  gossipTick: number
  pushPullTick: number
  /** When it tries to reach the failed; only Serf does. */
  reconnectTick: number
  isLeaving: boolean
  /** 1 for whoever has left, as it said itself or an operator for it; only Serf keeps that. */
  readonly dismissed: ByMember
  /** Who bears which name; null as long as each node bears its own. */
  namesakes: Namesakes | null
  /** The question of the member's own that is out; only Serf asks any. */
  vote: Vote | null
  /** By node: when the last question was asked that was heard of it. */
  readonly heardVotes: Record<number, number>
}

/** The parts of it that hold something of each member. */
export type SwimLists = Pick<
  SwimState,
  | ('statuses' | 'incarnations' | 'changedTicks' | 'addresses' | 'metas' | 'stamps' | 'beliefs')
  | ('notes' | 'order' | 'dismissed' | 'suspicions')
>

/** All the rest of it. */
export type Rest = Omit<SwimState, keyof SwimLists>

/** A state that is plain data: its lists are arrays. */
export type PlainState = Rest & ReturnType<typeof plainLists>

/** Addresses from here on are those of nodes; smaller ones are ports of the member's own. */
const FIRST_FOREIGN = 65_536

/** The address at which another node is reached. */
export function foreignAddress(node: number): number {
  return FIRST_FOREIGN + node
}

/** The node to which an address leads that is not the member's own; −1 where it is. */
export function nodeAt(address: number): number {
  return address < FIRST_FOREIGN ? -1 : address - FIRST_FOREIGN
}

/** Lists in which nobody is, as arrays. */
export function plainLists({ nodes }: Pick<Env, 'nodes'>) {
  const order: number[] = []
  const notes: readonly [Int32Array, Int32Array, Int32Array] = [
    new Int32Array(nodes),
    new Int32Array(nodes),
    new Int32Array(nodes),
  ]
  return {
    statuses: new Uint8Array(nodes),
    incarnations: new Float64Array(nodes),
    changedTicks: new Float64Array(nodes).fill(ABSENT),
    addresses: new Float64Array(nodes),
    metas: new Float64Array(nodes),
    stamps: new Float64Array(nodes).fill(ABSENT),
    beliefs: new Uint8Array(nodes).fill(UNKNOWN),
    dismissed: new Uint8Array(nodes),
    notes,
    order,
    suspicions: new Map<number, Suspicion>(),
  }
}

/** What is no list of a process that has just come up. */
export function freshRest({ nextRoundTick }: Pick<Env, 'nextRoundTick'>): Rest {
  return {
    wakeTick: nextRoundTick,
    sendTick: nextRoundTick,
    roundTick: nextRoundTick,
    isDue: false,
    departed: [],
    next: 0,
    queue: emptyQueue<Update>(),
    probe: null,
    relays: [],
    pings: 0,
    score: 0,
    gossipTick: nextRoundTick,
    pushPullTick: NEVER,
    reconnectTick: NEVER,
    isLeaving: false,
    namesakes: null,
    vote: null,
    heardVotes: {},
  }
}

/** A process that has just come up and knows nobody, not even itself. */
export function freshState(env: Env): PlainState {
  return { ...plainLists(env), ...freshRest(env) }
}

/** How many members are listed, oneself included. */
export function sizeOf({ order }: SwimState): number {
  return order.length
}
