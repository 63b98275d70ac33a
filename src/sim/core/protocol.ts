/** The interface that every protocol implements, and the environment and messages that it works with. */

import type { Rng } from './math/rng.ts'
import { isSuspectedOrFailed, LIVE, type Members } from './members/belief.ts'
import type { Holding } from './members/holding.ts'
import type { Topology } from './network/topology.ts'
import type { ScenarioParams, SettingsOf } from './parameters/cluster-parameters.ts'
import type { MainParameter } from './parameters/main-parameter.ts'
import type { Parameter, Params } from './parameters/parameter.ts'
import type { MessageEntry, SuspicionTimer } from './records/round-details.ts'
import type { InputError, Result } from './result.ts'

type AnyParameters = readonly Parameter[]

export interface Preset {
  readonly name: string
  /** The parameters that it leaves out, including those of the network, have the protocol's defaults. */
  readonly params: Params
}

/**
 * A protocol's static description, which is all that forms, links, checks and views need. Its functions
 * receive the protocol's own and the shared parameter values.
 */
export interface Declaration<Parameters extends AnyParameters = AnyParameters> {
  readonly name: string
  readonly parameters: Parameters
  /** Set by `scriptDeclaration` for a script that has the `legacy` mark. */
  readonly allowsLegacy?: true
  readonly holds: Holding
  /** What the number in an entry is called. A table names its own. */
  readonly stamp: 'timestamp' | 'heartbeat' | 'incarnation' | 'rumour' | 'age' | 'number'
  /** Whether each node detects failures independently, purely by the timeout `tFailMs`. */
  readonly bySilence?: true
  /** The beliefs that a node can hold about a known member, from most to least optimistic. */
  readonly beliefs: readonly number[]
  /**
   * Whether a node monitors only some members and trusts others for the rest, so an entry's age is
   * meaningless.
   */
  readonly monitorsSubset?: true
  /** Whether failed members stay listed until an operator removes them or a day has passed. */
  readonly keepsDead?: true
  /** Whether a node stores its state on disk, so that every restart is one with `memory`. */
  readonly persistsState?: true
  /** The kinds of messages; a message carries an index into them. */
  readonly messageKinds: readonly MessageKind[]
  /** The indexes of the message kinds that can occur with these parameters. Defaults to all. */
  kindsUnder?(params: SettingsOf<Parameters>): readonly number[]
  /** Set if nodes probe each other. The kinds of messages that take part, as indexes. */
  readonly probeKinds?: {
    readonly ping: number
    readonly ack: number
    /** Asks a helper to ping the target. Set if probes can be indirect. */
    readonly request?: number
    /** A helper's report that the target has not answered. */
    readonly nack?: number
  }
  /** If a body is a list of records, their numeric fields. The first names a member. `send` checks them. */
  readonly entryFields?: readonly [member: string, ...others: string[]]
  /** The names of the extra per-member values in `Members.notes`. */
  readonly notes?: readonly string[]
  /** Set if it runs fast enough for a large cluster. */
  readonly atScale?: AtScale
  /** Whether some messages use streams. Defaults to false. */
  streams?(params: SettingsOf<Parameters>): boolean
  /** Whether all of them do. Otherwise a ping over a stream is a probe's fallback. */
  onlyStreams?(params: SettingsOf<Parameters>): boolean
  /**
   * Whether a reply of this kind opens a connection of its own, so that a firewall around the caller stops
   * it. By default it uses the caller's.
   */
  dialsBack?(params: SettingsOf<Parameters>, kind: number): boolean
  /**
   * Set if the `call` action can choose a node's partner. Returns whom the partner is drawn from, or null if these
   * parameters leave nothing to draw.
   */
  partnerPool?(params: SettingsOf<Parameters>): PartnerPool | null
  /** Whether an operator can remove a member. Defaults to false. */
  removes?(params: SettingsOf<Parameters>): boolean
  /**
   * Whether members announce their own name and address, so that two processes can conflict. By default a
   * member is identified by its node index.
   */
  names?(params: SettingsOf<Parameters>): boolean
  /** The parameter that matters most, with a range that suits a cluster of this size. */
  mainParameter?(params: SettingsOf<Parameters>, nodes: number): MainParameter
  /** Values to start with beside the picture, where the defaults would hide or delay what the main parameter does. */
  readonly demonstrated?: Params
  /** Values to start with that depend on the cluster's size. They follow it until the user changes one. */
  paramsForSize?(nodes: number, params: SettingsOf<Parameters>): Params
  /** Durations, besides the main parameter, that keep their length in rounds in a race with another round. */
  readonly scalesWithRound?: readonly string[]
  /** Named sets of parameter values. */
  readonly presets?: readonly Preset[]
  /**
   * The real system that these parameters model, or null. Its timing may be tuned, but not its rules. Product
   * names are not translated.
   */
  systemOf?(params: SettingsOf<Parameters>): string | null
  /** A parameter's name in the real system that these parameters model, if it has one. */
  realName?(parameter: string, params: Params): string | undefined
  /** Parameter values that experiments use by default, to switch off what would distort a measurement. */
  readonly measured?: Params
  /** Validates constraints between parameters. */
  check(params: SettingsOf<Parameters>): Result<SettingsOf<Parameters>>
  /** Refuses a cluster that is too large for these settings. */
  checkSize?(params: SettingsOf<Parameters>, nodes: number): Result<null>
  /** Returns the timing assumption that these settings violate, if any. It is only a warning. */
  checkTiming?(params: SettingsOf<Parameters>): InputError | null
  /**
   * Whether handling a message can send one or bring `sendTick` forward. If not, the coordinator can use a
   * longer lookahead.
   */
  canReply(params: SettingsOf<Parameters>): boolean
  /**
   * The inputs of the false positive formula, or null if it does not apply: each node gossips to `fanout` others per
   * round, and a member times out after `rounds` rounds.
   */
  gossipTiming?(params: SettingsOf<Parameters>): { readonly fanout: number; readonly rounds: number } | null
  /** Whether the SWIM paper's formula for the first detection applies: each period, a node probes one random member. */
  probesAtRandom?(params: SettingsOf<Parameters>): boolean
}

/** A node's neighbours in the topology, its live members and seeds, or the live and suspected members that it probes. */
type PartnerPool = 'neighbours' | 'live' | 'probed'

export interface AtScale {
  readonly maxNodes: number
  /**
   * How the fast engine stores the lists, which decides what they cost: as ranks of timestamps, in full, as their
   * differences from a shared list, or as a single entry.
   */
  readonly lists: 'ranked' | 'full' | 'sparse' | 'single'
  /** The member to sample, where the nodes hold nothing about any other. */
  readonly onlyMember?: number
}

/**
 * Looks up the scenario's protocol or declaration. Throws if the registry lacks it, which cannot happen for a
 * validated scenario.
 */
export function findProtocol<Found extends Declaration>(
  { protocol: name }: { readonly protocol: string },
  { protocols }: { readonly protocols: readonly Found[] },
): Found {
  const found = protocols.find((candidate) => candidate.name === name)
  if (found === undefined) throw new Error(`no protocol is called ${name}`)
  return found
}

/** Whether the protocol detects failures at all. If not, no detection results are shown. */
export function detectsFailures({ beliefs }: Pick<Declaration, 'beliefs'>): boolean {
  return beliefs.some(isSuspectedOrFailed)
}

/**
 * A protocol is sans-I/O: it receives the time and messages, mutates its plain state and returns the messages
 * to send. The clocks and the RNG are injected.
 */
export interface Protocol<State extends NodeState, Parameters extends AnyParameters = AnyParameters>
  extends Declaration<Parameters> {
  /** Set if a user of the library wrote it. Its messages in flight are then limited, like a script's. */
  readonly isUserCode?: true
  start(env: Env<SettingsOf<Parameters>>): State
  /**
   * Returns the state of a process restarted with its memory: what persists, without anything in flight. By
   * default the whole state is kept. May mutate `memory`.
   */
  resume?(memory: State, env: Env<SettingsOf<Parameters>>): State
  /** Called at `wakeTick`, and earlier when the node's clock was set, so that it can recheck its timers. */
  onTick(state: State, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  onMessage(state: State, message: Message, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /**
   * Tells an idle node that time has passed. Only needed if beliefs are derived from the clock and the node
   * does not wake when they change.
   */
  elapse?(state: State, env: Env<SettingsOf<Parameters>>): void
  /** Returns the messages of a graceful leave. By default the node just falls silent. */
  onLeave?(state: State, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /** An operator tells a running node to join through a member. By default that member becomes a seed. */
  onJoin?(state: State, through: number, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /** An operator tells a running node to remove a member permanently. By default it is unsupported. */
  onRemove?(state: State, member: number, env: Env<SettingsOf<Parameters>>): readonly Outgoing[]
  /** A client writes a key at a running node, or deletes it with null. By default it is ignored. */
  onWrite?(
    state: State,
    key: number,
    value: number | null,
    env: Env<SettingsOf<Parameters>>,
  ): readonly Outgoing[]
  /**
   * Returns a copy of the body with one bit of the subject's stamp flipped; a body that does not mention the
   * subject is unaffected. Not needed if bodies are arrays of stamps by member index.
   */
  garble?(body: unknown, subject: number, bit: number): unknown
  /** Decodes a body into entries. Not needed if bodies are arrays of stamps by member index. */
  entries?(body: unknown, kind: number): readonly MessageEntry[]
  /** The running timers, unless their deadlines follow from the member list. */
  timers?(
    state: State,
    env: Pick<Env<SettingsOf<Parameters>>, 'params' | 'tickAfterClock' | 'tickAfterMonotonic'>,
  ): Iterable<SuspicionTimer>
  /** Projects the state onto the member list that all views and checks read. */
  members(state: State, env: Env<SettingsOf<Parameters>>): Members
  /** The same for one member, for protocols whose full projection is expensive. */
  summarize?(state: State, member: number, env: Env<SettingsOf<Parameters>>): MemberSummary
}

/** A node's view of one member. */
export interface MemberSummary {
  readonly belief: number
  readonly stamp: number
  /** How many members the node believes live, itself included. */
  readonly live: number
  /** In rumour mongering: whether the node is infective. */
  readonly spreads?: boolean
}

/** A kind of message, drawn with a shape and a letter. */
export interface MessageKind {
  readonly name: string
  /** `letter` is a one-way message, `ask` a request and `answer` a response. */
  readonly shape: 'letter' | 'ask' | 'answer'
  /** One capital letter. */
  readonly letter: string
  /** Whether the name comes from a custom protocol, and so is not translated. */
  readonly isOwn?: true
}

/** Returns the message kinds that can occur with these parameters. */
export function kindsInUse(
  { messageKinds, kindsUnder }: Pick<Declaration, 'messageKinds' | 'kindsUnder'>,
  params: ScenarioParams,
): readonly MessageKind[] {
  if (kindsUnder === undefined) return messageKinds
  return kindsUnder(params).flatMap((kind) => messageKinds[kind] ?? [])
}

/** Whether a message is a reply that reaches a node behind a firewall or NAT. */
export function isSolicited(
  protocol: Pick<Declaration, 'messageKinds' | 'dialsBack'>,
  params: ScenarioParams,
  kind: number,
): boolean {
  return protocol.messageKinds[kind]?.shape === 'answer' && protocol.dialsBack?.(params, kind) !== true
}

/** Plain data that structured clone can copy. */
export interface NodeState {
  /** The next tick at which the node wants `onTick`; after `onTick` it lies in the future. */
  wakeTick: number
  /** The next tick at which it may send unprompted; never before `wakeTick`. */
  sendTick: number
  /**
   * The tick at which the process exits by itself, if any. It lies at least the minimum latency ahead, and is
   * only set where a message could be sent.
   */
  quitTick?: number
}

/** Everything that a node may know about its environment. */
export interface Env<Settings = ScenarioParams> {
  /** The member that the process claims to be. */
  readonly self: number
  /** The node that the process runs on. Differs from `self` only in a name conflict. */
  readonly nodeIndex: number
  /** The node whose address the process advertises, normally its own. */
  readonly advertisedNode: number
  /** How many member indexes there are; lists have this length. */
  readonly nodes: number
  /** The node's initial contacts. */
  readonly seeds: readonly number[]
  /** Which nodes may choose each other as partners. */
  readonly topology: Topology
  /** The members that were absent at the start. */
  readonly absent: ReadonlySet<number>
  /** If the scenario has a script, the member set that runs it. The other nodes run the built-in protocol. */
  readonly scripted?: string | undefined
  readonly params: Settings
  readonly tick: number
  /** The node's wall clock, which can be set. */
  readonly clockMs: number
  /** The node's monotonic clock, for measuring durations. */
  readonly monotonicMs: number
  /**
   * Returns the generation of a process that starts now: the highest wall clock reading so far, as if kept on
   * disk, plus the time since. Generations, and counters that start from them, never go back even if the
   * clock does.
   */
  generation(): number
  /** The first tick after this one at which the node starts a round. */
  readonly nextRoundTick: number
  /** The first tick at which the wall clock reads more than `ms`; it may have passed already. */
  tickAfterClock(ms: number): number
  /** The same for the monotonic clock. */
  tickAfterMonotonic(ms: number): number
  /** Returns the RNG for a purpose, at this node and tick. */
  rng(purpose: string): Rng
  /** The partner that a `call` action has chosen for the current round, if any. */
  chosenPartner?(): number | undefined
  /** Whether a `call` action has switched off this round's random calls. */
  hasOnlyChosenCalls?(): boolean
  /** Copies a list for sending. Provided only if it is faster than `slice`. */
  copyOf?(list: Float64Array): Float64Array
}

/**
 * A datagram may be lost, duplicated, corrupted or reordered. A stream is reliable, but costs a handshake,
 * needs both directions and breaks when either process ends.
 */
export type Transport = 'datagram' | 'stream'

/** A message that a protocol wants to send. */
export interface Outgoing {
  readonly to: number
  /** Index into the protocol's `messageKinds`. */
  readonly kind: number
  /** The kind as a script gave it, if `kind` is UNDECLARED. */
  readonly undeclaredKind?: string | number
  /** Plain data; must not be mutated afterwards. */
  readonly body: unknown
  /** The message's size on a real network. */
  readonly bytes: number
  /** Defaults to a datagram. */
  readonly transport?: Transport
}

/** An in-flight message. */
export interface Message extends Outgoing {
  readonly from: number
  /** The sender's sequence number, which continues across restarts; (from, seq) identifies a message. */
  readonly seq: number
  readonly sentTick: number
  readonly dueTick: number
}

/** Summarises one member from a full member list. */
export function summarizeMember({ beliefs, stamps }: Members, member: number): MemberSummary {
  let live = 0
  for (const belief of beliefs) if (belief === LIVE) live++
  return { belief: beliefs[member] as number, stamp: stamps[member] as number, live }
}
