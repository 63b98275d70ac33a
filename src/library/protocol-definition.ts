/** The public types with which a library user defines a protocol. */
import type { Belief } from '../sim/core/members/belief.ts'

/**
 * A membership protocol. Its functions change the node's state in place and return the messages to send. For
 * runs to be reproducible they must take time and randomness from `node`, never from `Date` or `Math.random`.
 */
export interface ProtocolDefinition<State = unknown, Body = unknown, Param extends string = never> {
  /** What scenarios call it. */
  readonly name: string
  /** Its parameters with their defaults, all whole numbers. Scenarios override them in `params`. */
  readonly params?: Readonly<Record<Param, number>>
  /** Returns the state of a node that has just started: plain data that `structuredClone` can copy. */
  start(node: NodeContext<Param>): State
  /** Called once per round. */
  onRound(state: State, node: NodeContext<Param>): readonly OutgoingMessage<Body>[] | undefined
  onMessage(
    state: State,
    message: { readonly from: number; readonly body: Body },
    node: NodeContext<Param>,
  ): readonly OutgoingMessage<Body>[] | undefined
  /** The node's member list, indexed by node. A missing entry is a member that it has not heard of. */
  members(state: State, node: NodeContext<Param>): readonly (MemberEntry | null | undefined)[]
}

/** All that a node knows about the world. */
export interface NodeContext<Param extends string = never> {
  readonly id: number
  /** The size of the cluster. Ids run from 0 to `nodes - 1`. */
  readonly nodes: number
  /** The nodes whose addresses it was given at the start. */
  readonly seeds: readonly number[]
  readonly params: Readonly<Record<Param | 'roundMs', number>>
  /** Its monotonic clock. */
  readonly timeMs: number
  /** A seeded random integer from 0 to `count - 1`. */
  random(count: number): number
}

export interface OutgoingMessage<Body = unknown> {
  /** Another node. */
  readonly to: number
  /** Copied with `structuredClone` when it is sent. */
  readonly body: Body
}

export interface MemberEntry {
  readonly belief: Belief
  /** The member's heartbeat, timestamp or incarnation number: an integer. */
  readonly timestamp?: number
}
