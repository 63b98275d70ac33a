/** Actions, and the types and shared fields with which faults are declared. */

import type { Rng } from '../math/rng.ts'
import { tableOf } from '../members/holding.ts'
import type { NodeTable } from '../members/node-table.ts'
import {
  choice,
  type NumberParameter,
  number,
  type Parameter,
  type ParameterValues,
} from '../parameters/parameter.ts'
import type { Declaration, Transport } from '../protocol.ts'

/** A user's action on the run. It takes effect at tick `at`, before anything else in that tick. */
export interface Action {
  readonly at: number
  readonly kind: string
  readonly [field: string]: number | string | boolean
}

/** An action and the ticks in which it is active. The interval is empty for an instantaneous action. */
export interface ActionInterval<Asked = Action> {
  readonly action: Asked
  readonly from: number
  /** Exclusive. */
  readonly until: number
  /**
   * The action's RNG key. It depends only on the target and the start tick, not on list position, duration or
   * intensity. Adding another action therefore leaves its draws unchanged, and raising a loss from 10 to 20 %
   * drops the same messages plus some more.
   */
  readonly key: number
}

/**
 * A fault is data plus pure functions for one aspect of the run, named by `category`. Its action's fields are
 * declared like parameters. An action with a `forTicks` field stays active for that many ticks or, with 0,
 * until another action ends it.
 */
export type Fault<Fields extends AnyFields = AnyFields> = Declared<Fields> &
  (
    | ProcessFault<ActionOf<Fields>>
    | SlowdownFault<ActionOf<Fields>>
    | ClockFault<ActionOf<Fields>>
    | OmissionFault<ActionOf<Fields>>
    | DelayFault<ActionOf<Fields>>
    | DuplicationFault<ActionOf<Fields>>
    | CorruptionFault<ActionOf<Fields>>
    | MessageFault<ActionOf<Fields>>
    | RecoveryFault
    | Choice
  )

type AnyFields = readonly Parameter[]

/** The action of a fault with these fields. */
type ActionOf<Fields extends AnyFields> = Pick<Action, 'at' | 'kind'> & ParameterValues<Fields>

/** Declares a fault, inferring its action's type from `fields`. */
export function fault<Fields extends AnyFields>(declared: Fault<Fields>): Fault {
  return declared
}

interface Declared<Fields extends AnyFields> {
  readonly kind: string
  /** What the user selects to inject it. */
  readonly targetKind: 'node' | 'link' | 'message' | 'cluster'
  readonly fields: Fields
  /** The node table that it acts on. Protocols without that table ignore it, and are not offered it. */
  readonly table?: NodeTable['name']
  /** Two fields that must differ. */
  readonly apart?: readonly [string, string]
  /** Two fields of which the first must not exceed the second. */
  readonly ordered?: readonly [string, string]
  /**
   * Whether the effect varies while the fault is active. The page then evaluates it at every tick, and reruns
   * it when its end moves.
   */
  readonly unfolds?: boolean
  /** The field that may name the next, not yet existing node. */
  readonly newcomer?: string
  /** Whether this action ends an earlier one. */
  ends?(action: ActionOf<Fields>, earlier: Action, of: Fault): boolean
}

/** Starts, stops or pauses a process. */
interface ProcessFault<A> {
  readonly category: 'process'
  change(action: A): ProcessChange
}

/** Slows a node down: it runs only on every `every`-th tick. */
interface SlowdownFault<A> {
  readonly category: 'slowdown'
  node(action: A): number
  every(action: A): number
}

/** Skews a node's wall clock by `aheadMs`, given the time since the fault began. */
interface ClockFault<A> {
  readonly category: 'clock'
  node(action: A): number
  aheadMs(action: A, elapsedMs: number): number
  /** How much too fast the monotonic clock runs, in parts per thousand. Defaults to 0. */
  drift?(action: A): number
}

/** Decides whether a message gets through. */
interface OmissionFault<A> {
  readonly category: 'omission'
  passes(interval: ActionInterval<A>, flight: SentMessage, rng: Rng): boolean
}

/** Overrides a message's latency in ticks; null leaves it unchanged. */
interface DelayFault<A> {
  readonly category: 'delay'
  ticks(interval: ActionInterval<A>, flight: SentMessage, rng: Rng): number | null
  /** Bounds on `ticks`. The `maxTicks` argument is the maximum latency without this fault. */
  minTicks(action: A): number
  maxTicks(action: A, max: number): number
}

/** Decides whether a message is duplicated. */
interface DuplicationFault<A> {
  readonly category: 'duplication'
  doubles(interval: ActionInterval<A>, flight: SentMessage, rng: Rng): boolean
}

/** Decides whether a bit of a message is flipped. */
interface CorruptionFault<A> {
  readonly category: 'corruption'
  garbles(interval: ActionInterval<A>, flight: SentMessage, rng: Rng): boolean
}

/** Acts on one in-flight message. */
interface MessageFault<A> {
  readonly category: 'message'
  touch(action: A): MessageOperation
}

/** Has no effect except to end other faults. */
interface RecoveryFault {
  readonly category: 'recovery'
}

/** Fixes the outcome of a random draw. It is declared and validated like a fault, but breaks nothing. */
interface Choice {
  readonly category: 'choice'
}

/** The effect of a process fault. */
export type ProcessChange =
  | { readonly does: 'kill' | 'crash' | 'leave' | 'thaw'; readonly node: number }
  /** Replaces the process, even a running one. With `memory` it resumes from the last process's state. */
  | { readonly does: 'restart'; readonly node: number; readonly memory: boolean }
  /** A new process joins knowing only `through`; a running one is told by an operator to contact it. */
  | { readonly does: 'join'; readonly node: number; readonly through: number; readonly running?: boolean }
  /** Starts or replaces a process with another member's name or address. */
  | { readonly does: 'impersonate'; readonly node: number; readonly as: ClaimedIdentity }
  | { readonly does: 'freeze'; readonly node: number; readonly forTicks: number }
  /** An operator tells a running node to remove a member permanently. */
  | { readonly does: 'remove'; readonly node: number; readonly member: number }
  | ({ readonly does: 'write'; readonly node: number } & KeyWrite)

/** A client's write. `key` is an index into KEYS, and null deletes it. */
export interface KeyWrite {
  readonly key: number
  readonly value: number | null
}

/** The member whose name or address a misconfigured process claims. */
export interface ClaimedIdentity {
  readonly name?: number
  readonly address?: number
}

/** A message as link faults see it when it is sent. */
export interface SentMessage {
  readonly from: number
  readonly to: number
  readonly seq: number
  /** Index into the protocol's `messageKinds`. */
  readonly kind: number
  readonly sentTick: number
  readonly transport: Transport
  /** Whether the receiver opened the exchange: the message is a reply, or a stream's return path. */
  readonly isSolicited?: boolean
  /** Its latency without faults. */
  readonly ticks: number
  /** The scenario's seed. */
  readonly seed: number
}

/** An operation on one in-flight message, identified by its sender and sequence number. */
export type MessageOperation = { readonly from: number; readonly seq: number } & (
  | { readonly does: 'drop' }
  | { readonly does: 'delay'; readonly ticks: number }
  | { readonly does: 'deliver' }
  | { readonly does: 'duplicate'; readonly ticks: number }
  | { readonly does: 'flip'; readonly subject: number; readonly bit: number }
)

/** A field that names a member. */
export function memberField<Name extends string>(name: Name): NumberParameter<Name> {
  return number(name, { unit: 'member', default: 0, minimum: 0, maximum: 0 })
}

/** The node that a fault targets. */
export const NODE_FIELD = memberField('node')

/** Longer than any run. */
const MAX_DURATION_TICKS = 1_000_000_000

/** How long a fault stays active; 0 means until another action ends it. */
export const FOR_TICKS = number('forTicks', {
  unit: 'ticks',
  default: 0,
  minimum: 0,
  maximum: MAX_DURATION_TICKS,
})

const TRANSPORTS = ['both', 'datagrams', 'streams'] as const

/** The transports that a link fault affects. A fault without this field affects both. */
export function transportField(defaultValue: (typeof TRANSPORTS)[number]) {
  return choice('transport', TRANSPORTS, { default: defaultValue, rare: true })
}

/** Whether the action affects this transport. */
export function affectsTransport(action: Action, transport: Transport): boolean {
  const { transport: selected = 'both' } = action
  return selected === 'both' || selected === `${transport}s`
}

/** Whether it is a fault that is meant for the protocol, or with none given, for every protocol. */
export function suitsProtocol({ table, category }: Fault, protocol?: Pick<Declaration, 'holds'>): boolean {
  if (category === 'choice') return false
  return table === undefined || (protocol !== undefined && table === tableOf(protocol)?.name)
}

/** Whether the fault has a duration. */
export function hasDuration(fault: Fault): boolean {
  return fault.fields.some(({ name }) => name === FOR_TICKS.name)
}

/** The fault types that `heal` ends. */
export const NETWORK_CATEGORIES: ReadonlySet<Fault['category']> = new Set([
  'omission',
  'delay',
  'duplication',
  'corruption',
])
