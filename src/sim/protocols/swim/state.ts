/** The state of a SWIM node: plain data, with arrays by member index. */
import { ABSENT, UNKNOWN } from '../../core/members/belief.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { NEVER } from '../../core/time/clock.ts'
import { type BroadcastQueue, emptyQueue } from './broadcast-queue.ts'
import type { ByMember, ProbeOrder } from './by-member.ts'
import type { NameConflicts } from './name-conflicts.ts'
import type { Suspicion, Suspicions } from './suspicion.ts'
import type { Update } from './update.ts'

// Pending requests, as plain data.

/** The member's own probe: the direct ping and the indirect ones. */
export interface Probe {
  readonly target: number
  readonly ping: number
  /** The target's incarnation at the start of the probe, which a suspicion will name. */
  readonly incarnation: number
  /** When to send the ping-reqs; NEVER once they are sent. */
  timeoutTick: number
  readonly endTick: number
  /** Whether the stream ping was acked. This counts at the end if no other ack arrives. */
  isReached: boolean
  expectedNacks: number
  nacks: number
}

/** An indirect ping on behalf of another member. */
interface Relay {
  /** The sequence number of the helper's own ping. */
  readonly ping: number
  /** The requester and its sequence number. */
  readonly origin: number
  readonly originPing: number
  /** When to send the nack; NEVER if none was requested or it was sent. */
  nackTick: number
  /** When the request expires. */
  readonly endTick: number
}

/** A pending name-conflict query and its tally. */
interface Vote {
  /** The tick of the query, which serves as its id. */
  readonly queryTick: number
  readonly endTick: number
  responses: number
  agreeing: number
}

/** The values of `statuses`. */
export const NOT_LISTED = 0
export const ALIVE = 1
export const SUSPECTED = 2
export const STATUS_DEAD = 3
export const STATUS_LEFT = 4

export const CONFIRMATIONS = 0
export const HEALTH = 1
/** How often another process has claimed a member's name. */
export const CONFLICTS = 2

export interface SwimState extends NodeState {
  /** Returns the members that have changed since a converged start, or null if that is not tracked. */
  changed?(): readonly number[] | null
  /** The tick of the next protocol period. */
  roundTick: number
  /** Whether a period has begun and is waiting for the previous probe to end. */
  isDue: boolean
  readonly statuses: ByMember
  readonly incarnations: ByMember
  /** When each status was last changed. */
  readonly changedTicks: ByMember
  readonly addresses: ByMember
  readonly metas: ByMember
  /** The list as views see it. Members that left or were reaped have no stamp. */
  readonly stamps: ByMember
  readonly beliefs: ByMember
  readonly notes: readonly [confirmations: ByMember, health: ByMember, conflicts: ByMember]
  /** The probe order. It includes the member itself, which is skipped. */
  readonly order: ProbeOrder
  /** The members in the order that are dead or have left. */
  readonly departed: number[]
  /** The index of the next probe target in `order`. */
  next: number
  readonly suspicions: Suspicions
  readonly queue: BroadcastQueue<Update>
  probe: Probe | null
  /** Pending indirect pings for other members. */
  readonly relays: Relay[]
  /** The last ping sequence number. */
  pings: number
  score: number
  /** The ticks of the next gossip and the next push-pull. */
  gossipTick: number
  pushPullTick: number
  /** The tick of the next reconnect attempt (Serf only). */
  reconnectTick: number
  isLeaving: boolean
  /** 1 for a member that left, by itself or by force-leave (Serf only). */
  readonly leaveIntents: ByMember
  /** The incarnation at which each deleted member was last readmitted, or 0 (the paper's dialect only). */
  readonly readmissions: ByMember
  /** Which node holds which name; null while there is no conflict. */
  nameConflicts: NameConflicts | null
  /** The member's pending name-conflict query (Serf only). */
  vote: Vote | null
  /** By node: the id of its latest name-conflict query seen. */
  readonly seenQueries: Record<number, number>
}

/** The per-member parts of the state. */
export type SwimLists = Pick<
  SwimState,
  | ('statuses' | 'incarnations' | 'changedTicks' | 'addresses' | 'metas' | 'stamps' | 'beliefs')
  | ('notes' | 'order' | 'leaveIntents' | 'readmissions' | 'suspicions')
>

/** The state without its per-member lists. */
export type SwimScalars = Omit<SwimState, keyof SwimLists>

/** A state whose lists are plain arrays. */
export type PlainState = SwimScalars & ReturnType<typeof plainLists>

/** Addresses from here on refer to other nodes; lower ones are the member's own ports. */
const FIRST_FOREIGN = 65_536

/** Returns the address that routes to another node. */
export function foreignAddress(node: number): number {
  return FIRST_FOREIGN + node
}

/** Returns the node that a foreign address routes to, or −1 for the member's own. */
export function nodeAt(address: number): number {
  return address < FIRST_FOREIGN ? -1 : address - FIRST_FOREIGN
}

/** Returns empty lists as plain arrays. */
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
    leaveIntents: new Uint8Array(nodes),
    readmissions: new Float64Array(nodes),
    notes,
    order,
    suspicions: new Map<number, Suspicion>(),
  }
}

/** Returns the initial state without the lists. */
export function initialScalars({ nextRoundTick }: Pick<Env, 'nextRoundTick'>): SwimScalars {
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
    nameConflicts: null,
    vote: null,
    seenQueries: {},
  }
}

/** Returns an empty state, which does not even list the member itself. */
export function initialSwimState(env: Env): PlainState {
  return { ...plainLists(env), ...initialScalars(env) }
}

/** How many members are listed, oneself included. */
export function memberCount({ order }: SwimState): number {
  return order.length
}
