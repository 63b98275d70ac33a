/** The plain data that the coordinator and the nodes exchange: windows and reports. */
import type { ClaimedIdentity, KeyWrite } from '../core/actions/fault.ts'

/** One window. `downs`, `starts` and `opens` are carried out in that order. */
export interface TickWindow {
  readonly from: number
  /** Exclusive. Equal to `from` when a node only leaves or runs an operator command. */
  readonly until: number
  readonly downs: readonly ProcessEnd[]
  readonly starts: readonly StartOrder[]
  readonly opens: readonly NodeOpening[]
  /** The round's messages so far, if they are limited. */
  readonly load?: ClusterLoad
}

/** What a node needs to know of a window. */
export type WindowBounds = Pick<TickWindow, 'from' | 'until' | 'load'>

/** Returns the window for the next node, with the load that the nodes before it have added. */
export function remainingAfter(window: WindowBounds, reports: readonly WindowReport[]): WindowBounds {
  const { from, until, load } = window
  return load ? { from, until, load: addLoads(load, reports) } : window
}

export function addLoads(before: ClusterLoad, reports: readonly WindowReport[]): ClusterLoad {
  const total = { ...before }
  for (const { load } of reports) {
    if (!load) continue
    total.bytes += load.bytes
    total.flightBytes += load.bytes
    total.multiplies ||= load.multiplies
    total.isRunaway ||= load.isRunaway
    total.isPrecaution ||= load.isPrecaution
  }
  return total
}

export interface ProcessEnd {
  readonly node: number
  readonly crash: boolean
}

export interface StartOrder {
  readonly node: number
  readonly tick: number
  readonly firstSeq: number
  /** Whether it resumes from the previous process's state. */
  readonly memory?: boolean
  /** The only member that it knows. Defaults to its seeds. */
  readonly through?: number
  /** The wrong name or address that it uses. */
  readonly identity?: ClaimedIdentity
}

/** Instructs a node to run the window's ticks. */
export interface NodeOpening {
  readonly node: number
  /** The node resumes from a pause and runs its timers first. */
  readonly thawed?: boolean
  /** The node is paused and only applies `edits`. */
  readonly frozen?: boolean
  /** The node announces that it leaves and ends, without running anything else. */
  readonly leaves?: boolean
  /** Operator command: join through this member. Nothing else runs in this window. */
  readonly joins?: number
  /** Operator command: remove this member permanently. Nothing else runs in this window. */
  readonly removes?: number
  /** A client's write. Nothing else runs in this window. */
  readonly writes?: KeyWrite
  readonly edits?: readonly InboxEdit[]
}

/** A change to an unread message, identified by sender and sequence number. */
export type InboxEdit = { readonly from: number; readonly seq: number } & InboxChange

export type InboxChange =
  | { readonly does: 'drop' }
  | { readonly does: 'move'; readonly dueTick: number }
  | { readonly does: 'copy'; readonly dueTick: number }
  | { readonly does: 'flip'; readonly subject: number; readonly bit: number }

/** The part of a host's report that the coordinator needs. It contains no message bodies. */
export interface WindowReport {
  readonly node: number
  /** A (`packPosting` word, due tick) pair for each message and duplicate, in order. */
  readonly posted: ArrayLike<number>
  readonly wakeTick: number
  readonly sendTick: number
  /** When the process quits by itself, or NEVER. */
  readonly quitTick: number
  readonly words: Uint32Array
  /** What the messages weigh, if they are limited. */
  readonly load?: MessageLoad
}

export interface MessageLoad {
  bytes: number
  /** Whether one message has caused several. */
  multiplies: boolean
  /** Whether that happened while a node had too many in flight, or memory was running out. */
  isRunaway: boolean
  /** Whether it is a runaway only because of the memory guard. */
  isPrecaution: boolean
}

export interface ClusterLoad extends MessageLoad {
  /** The part of `bytes` that has not been read yet. */
  flightBytes: number
  /** The number of messages in flight when the window began. */
  readonly inFlight: number
  readonly limitBytes: number
  /** Overrides the budget's `guardedThreads` for this window. */
  readonly guardedThreads?: number
}

/**
 * A posting is a sent message as reported to the coordinator, in one word: the receiver (14 bits), the drop
 * reason plus one (13 bits), a flag for a duplicate of the previous message, and a flag for a stream.
 */
const RECEIVER = 0x3fff
const LOST_SHIFT = 14
const LOST = 0x1fff
const COPY = 0x8000000
const STREAM = 0x10000000

/** Packs a posting. `lost` is the drop reason, or −1. */
export function packPosting(to: number, lost: number, isCopy: boolean, isStream = false): number {
  return to | ((lost + 1) << LOST_SHIFT) | (isCopy ? COPY : 0) | (isStream ? STREAM : 0)
}

export function postingReceiver(posting: number): number {
  return posting & RECEIVER
}

export function postingDropReason(posting: number): number {
  return ((posting >>> LOST_SHIFT) & LOST) - 1
}

export function isDuplicatePosting(posting: number): boolean {
  return (posting & COPY) !== 0
}

export function isStreamPosting(posting: number): boolean {
  return (posting & STREAM) !== 0
}
