import { isDoubt, LIVE, type Members } from './belief.ts'
import type { ScenarioParams, SettingsOf } from './cluster-parameters.ts'
import type { Dice } from './dice.ts'
import type { MessageEntry, SuspicionTimer } from './inspection.ts'
import type { Parameter, Params } from './parameter.ts'
import type { Problem, Result } from './problem.ts'

type AnyParameters = readonly Parameter[]

/**
 * What is known of a protocol without running it: forms, links, checks and views need no more. Its functions are given
 * the values of its parameters, and of those that all protocols share.
 */
export interface Declaration<Parameters extends AnyParameters = AnyParameters> {
  readonly name: string
  readonly parameters: Parameters
  /** What its stamps count: they are read off the member's clock, or count heartbeats, incarnations or rumours. */
  readonly stamp: 'timestamp' | 'heartbeat' | 'incarnation' | 'rumour'
  /** Whether each node finds out by itself, and only because it has not heard of a member for `tFailMs`. */
  readonly bySilence?: true
  /** What its nodes can believe of a member that they have heard of: values of `beliefs`, the hopeful first. */
  readonly beliefs: readonly number[]
  /**
   * Whether a node hears of some members only and takes the others' word for the rest, so that the age of what it knows
   * says nothing.
   */
  readonly hearsSome?: true
  /** Whether the dead stay in the list, doubted, until an operator removes them or a day has passed. */
  readonly keepsDead?: true
  /** The kinds of messages; a message carries an index into them. */
  readonly messageKinds: readonly MessageKind[]
  /** Which kinds can occur under these parameters, by index; left out, all of them. */
  kindsUnder?(params: SettingsOf<Parameters>): readonly number[]
  /** What else a node notes of each member, for all to see: the names of `Members.notes`. */
  readonly notes?: readonly string[]
  /** The panel, by its name, that shows of one node what is peculiar to this protocol. */
  readonly panel?: string
  /** What a member's row shows besides its state: a suspicion timer, or a count of failure reports. */
  readonly evidence?: 'suspicion' | 'reports'
  /** Whether some messages travel by streams; left out, none does. */
  streams?(params: SettingsOf<Parameters>): boolean
  /** Whether an operator can remove a member by a command; left out, there is none. */
  removes?(params: SettingsOf<Parameters>): boolean
  /**
   * Whether a member is known by a name, and found at an address, that it says itself, so that another process can say the
   * same; left out, it is known by where it is.
   */
  names?(params: SettingsOf<Parameters>): boolean
  /** Settings that belong together, and what they are called. */
  readonly presets?: readonly { readonly name: string; readonly params: Params }[]
  /** What experiments set, unless they are told otherwise, because it would blur what they measure. */
  readonly measured?: Params
  /** Rules between parameters that no single declaration can say. */
  check(params: SettingsOf<Parameters>): Result<SettingsOf<Parameters>>
  /** What the protocol takes for granted of times, and these settings break; they may be tried all the same. */
  premise?(params: SettingsOf<Parameters>): Problem | null
  /**
   * Whether handling a message can itself send one, or make the node send sooner than it had said. The conductor may
   * run further ahead where it cannot.
   */
  answers(params: SettingsOf<Parameters>): boolean
  /** What decides how likely a healthy member is taken for failed; null where there is no theory that says so. */
  mistake?(params: SettingsOf<Parameters>): Gossiping | null
}

/**
 * The protocol that a scenario names, or what there is to say of it.
 * @throws when the registry has none of that name, which a scenario that was checked cannot ask for.
 */
export function findProtocol<Found extends Declaration>(
  { protocol: name }: { readonly protocol: string },
  { protocols }: { readonly protocols: readonly Found[] },
): Found {
  const found = protocols.find((candidate) => candidate.name === name)
  if (found === undefined) throw new Error(`no protocol is called ${name}`)
  return found
}

/** Whether its nodes can doubt one another at all. Where they cannot, nothing is said of who has noticed what. */
export function detectsFailures({ beliefs }: Pick<Declaration, 'beliefs'>): boolean {
  return beliefs.some(isDoubt)
}

/** Everyone gossips to so many others a round, and who is not heard of for so many rounds is taken for failed. */
export interface Gossiping {
  readonly fanout: number
  readonly rounds: number
}

/**
 * A protocol is sans-I/O: it is told the time and the messages, changes its own plain state in place and answers with
 * what to send. It never sends, never reads a clock and never throws dice that it was not handed.
 */
export interface Protocol<State extends NodeState, Parameters extends AnyParameters = AnyParameters>
  extends Declaration<Parameters> {
  start(env: Env<SettingsOf<Parameters>>): State
  /**
   * What a process begins with that has the memory of the last one: what survives, and nothing that was in flight. Left
   * out, it goes on from all of it. The memory may be changed in place.
   */
  resume?(memory: State, env: Env<SettingsOf<Parameters>>): State
  /** Called at `wakeTick`, and also before it when the node's clock was set: timers by the clock must be looked at anew. */
  onTick(state: State, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  onMessage(state: State, message: Message, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /**
   * Time has passed in which the node did nothing. Only a protocol needs it whose beliefs follow from what the clock reads,
   * and which does not wake when they turn.
   */
  elapse?(state: State, env: Env<SettingsOf<Parameters>>): void
  /** What a node says before it leaves politely; a protocol without it just falls silent. */
  onLeave?(state: State, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /** An operator tells a node that runs to join through a member; in a protocol without it that becomes a seed. */
  onJoin?(state: State, through: number, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /** An operator tells a node that runs that a member is gone for good. A protocol without it knows no such command. */
  onRemove?(state: State, member: number, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /**
   * Turns over one bit of a member's stamp in a message's body, for a fault: in a copy, or in nothing when the body does
   * not speak of that member. A protocol whose bodies are lists of stamps by member index needs none.
   */
  garble?(body: unknown, subject: number, bit: number): unknown
  /** What a message's body says about members. A protocol whose bodies are lists of stamps by member index needs none. */
  entries?(body: unknown, kind: number): readonly MessageEntry[]
  /** The suspicion timers that are running, in a protocol that has any. */
  timers?(state: State): Iterable<SuspicionTimer>
  /** The one projection that all views and checks share. */
  members(state: State, env: Env<SettingsOf<Parameters>>): Members
  /** The same of one member, for a protocol that would have to make the whole projection anew. */
  glance?(state: State, member: number, env: Env<SettingsOf<Parameters>>): Glance
}

/** What one member is to a node. */
export interface Glance {
  readonly belief: number
  readonly stamp: number
  /** How many members it holds live, itself included. */
  readonly live: number
}

/** A kind of message, and how it is told from the others: by its shape and its letter. */
export interface MessageKind {
  readonly name: string
  /** A letter carries a list or news, an ask wants an answer. */
  readonly shape: 'letter' | 'ask' | 'answer'
  /** One capital. */
  readonly letter: string
  /** Whether somebody else has named it, so that it is called so in every language. */
  readonly isOwn?: true
}

/** The kinds of messages that can occur. */
export function kindsInUse(
  { messageKinds, kindsUnder }: Pick<Declaration, 'messageKinds' | 'kindsUnder'>,
  params: ScenarioParams,
): readonly MessageKind[] {
  if (kindsUnder === undefined) return messageKinds
  return kindsUnder(params).flatMap((kind) => messageKinds[kind] ?? [])
}

/** Plain data that structured clone can copy. */
export interface NodeState {
  /** The next tick at which the node wants `onTick`; after `onTick` it lies in the future. */
  wakeTick: number
  /** The next tick at which it may send on its own accord; never before `wakeTick`. */
  sendTick: number
  /**
   * When the process ends of its own accord; left out, it does not. It lies ahead by the shortest time that a message takes,
   * and is only set where a message could be sent.
   */
  quitTick?: number
}

/** All that a node may know of the world. */
export interface Env<Settings = ScenarioParams> {
  /** The member that the process takes itself for. */
  readonly self: number
  /** The node that the process is: `self`, but where it bears the name of another member. */
  readonly place: number
  /** The node at which the process says that it can be reached: as a rule the one that it is. */
  readonly postedAt: number
  /** How many member indexes there are; lists have this length. */
  readonly nodes: number
  /** Members whose address the node was given before it started. */
  readonly seeds: readonly number[]
  /** The members that were not there from the start. */
  readonly absent: ReadonlySet<number>
  readonly params: Settings
  readonly tick: number
  /** What the node's wall clock reads: the time of day, which can be set. */
  readonly clockMs: number
  /** What its monotonic clock reads, by which it measures how long something takes. */
  readonly monotonicMs: number
  /**
   * What a process is numbered by that starts now: the latest that the node's wall clock has ever read, as its disk
   * remembers it, and the time since then. So a generation never goes back, nor what was counted on from it, even if the
   * clock was.
   */
  generation(): number
  /** The first tick after this one at which the node begins a round of its own. */
  readonly nextRoundTick: number
  /** The first tick at which the wall clock reads more than `ms`; it may have passed already. */
  tickAfterClock(ms: number): number
  /** The same of the monotonic clock. */
  tickAfterMonotonic(ms: number): number
  /** Dice for a purpose, at this node and tick. */
  dice(purpose: string): Dice
  /** Copies a list that is to be sent; left out, there is no quicker way than `slice`. */
  copyOf?(list: Float64Array): Float64Array
}

/**
 * How a message travels. A datagram may be lost, doubled, garbled or overtaken. A stream is none of that: it takes as long
 * again to be opened, needs both directions, and breaks when the process at either end ends.
 */
export type Transport = 'datagram' | 'stream'

/** What a protocol wants sent. */
export interface Outgoing {
  readonly to: number
  /** Index into the protocol's `messageKinds`. */
  readonly kind: number
  /** Plain data, not to be changed after it was handed over. */
  readonly body: unknown
  /** What the message would weigh on a wire, in bytes. */
  readonly bytes: number
  /** Left out, a datagram. */
  readonly transport?: Transport
}

/** A message under way. */
export interface Message extends Outgoing {
  readonly from: number
  /** Counts the sender's messages over all its lives; (from, seq) names a message. */
  readonly seq: number
  readonly sentTick: number
  readonly dueTick: number
}

/** What one member is in a whole list. */
export function glanceIn({ beliefs, stamps }: Members, member: number): Glance {
  let live = 0
  for (const belief of beliefs) if (belief === LIVE) live++
  return { belief: beliefs[member] as number, stamp: stamps[member] as number, live }
}
