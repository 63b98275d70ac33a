/** The coordinator's record of every node, and how processes start, pause and end. */

import type { ClaimedIdentity } from '../../core/actions/fault.ts'
import {
  CRASHED,
  DOWN,
  DROP,
  FROZE,
  GONE,
  headWord,
  PAUSE,
  QUIT,
  RESUMED,
  UP,
} from '../../core/records/event.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { InboxEdit, NodeOpening, ProcessEnd, StartOrder } from '../tick-window.ts'
import type { TraceWriter } from './trace-writer.ts'
import type { Traffic } from './traffic.ts'

export interface Roster {
  readonly nodes: readonly NodeStatus[]
  /** Instructions for the next window. */
  readonly orders: NodeOrders
  readonly pauses: Pauses
  /** Whether the process that a message was addressed to is still running. */
  isAlive(node: number, life: number): boolean
  /** Starts the node's next process. */
  startProcess(node: number, tick: number, how?: Pick<StartOrder, 'memory' | 'through'>): void
  /** Ends the processes that quit by themselves by `tick`. */
  quitDue(tick: number): void
  bringDown(node: number, reason: number, tick: number): void
  /** Ends a process and drops its in-flight streams. */
  end(node: number, reason: number, tick: number): void
  /** Drops the in-flight streams of a process that has ended. */
  dropStreams(node: number, tick: number): void
  /** Marks a node as down without writing an event; a node that leaves reports that itself. */
  markDown(node: number, tick: number): void
  /** Makes a node check its timers at a tick. */
  wake(node: number, tick: number): void
  opening(node: number): NodeOpening
}

/** Creates a roster from a snapshot, or with `count` nodes that are all down. */
export function createRoster(
  count: number,
  writer: TraceWriter,
  traffic: Traffic,
  from?: readonly NodeStatus[],
): Roster {
  const nodes: NodeStatus[] = from ? structuredClone([...from]) : initialNodeStatuses(count)
  const orders = createNodeOrders()
  const pauses = createPauses(nodes, orders, writer)
  const statusOf = (node: number): NodeStatus => nodes[node] as NodeStatus

  const markDown = (node: number, tick: number): void => {
    statusOf(node).up = false
    pauses.forget(node)
    orders.forget(node)
    // Unread messages are lost with their receiver.
    for (const { from: sender, seq } of traffic.takeWaiting(node))
      writer.note(tick, headWord(DROP, node, GONE), sender, seq)
  }
  const bringDown = (node: number, reason: number, tick: number): void => {
    writer.note(tick, headWord(DOWN, node, reason))
    markDown(node, tick)
  }
  const isAlive = (node: number, life: number): boolean => {
    const status = statusOf(node)
    return status.up && status.life === life
  }
  const dropStreams = (node: number, tick: number): void => {
    for (const { seq, to, life } of traffic.takeStreams(node)) {
      writer.note(tick, headWord(DROP, to, GONE), node, seq)
      if (isAlive(to, life)) orders.edit(to, { from: node, seq, does: 'drop' })
    }
  }
  const end = (node: number, reason: number, tick: number): void => {
    // A process that ends in the tick it would start in never runs, but the trace still shows it going up and
    // down.
    if (!orders.end(node, reason === CRASHED)) writer.note(tick, headWord(UP, node, 0))
    bringDown(node, reason, tick)
    dropStreams(node, tick)
  }
  const startProcess: Roster['startProcess'] = (node, tick, how = {}) => {
    const status = statusOf(node)
    const { life, nextSeq, identity } = status
    const fresh = { up: true, wakeTick: tick, sendTick: tick, quitTick: NEVER }
    Object.assign(status, fresh, { life: life + 1 })
    orders.start({ node, tick, firstSeq: nextSeq, ...(identity ? { identity } : {}), ...how })
  }
  const opening = (node: number): NodeOpening => orders.opening(node, pauses.isFrozen(node))

  return {
    nodes,
    orders,
    pauses,
    isAlive,
    startProcess,
    quitDue(tick) {
      nodes.forEach(({ up, quitTick }, node) => {
        if (up && quitTick <= tick) end(node, QUIT, tick)
      })
    },
    bringDown,
    end,
    dropStreams,
    markDown,
    wake(node, tick) {
      const status = statusOf(node)
      if (status.up) Object.assign(status, { wakeTick: tick, sendTick: tick })
    },
    opening,
  }
}

/** Tracks the paused nodes and when they resume. */
interface Pauses {
  isFrozen(node: number): boolean
  /** Pauses a running node until a tick. For a node that is already paused, this replaces the end. */
  freeze(node: number, until: number, tick: number): void
  /** Resumes a paused node. */
  resume(node: number, tick: number): void
  /** Discards the pause of a node that went down. */
  forget(node: number): void
  /** Recomputes the end of each pause, since the scenario may have changed. */
  renew(thawTick: (node: number) => number): void
  /** Resumes the nodes whose pause ends by `tick`. */
  endDue(tick: number): void
  /** The next tick at which a pause ends, or NEVER. */
  nextEnd(): number
}

/** Creates the tracker from the pauses in the nodes' records. */
export function createPauses(nodes: readonly NodeStatus[], orders: NodeOrders, writer: TraceWriter): Pauses {
  const frozen = new Set(nodes.flatMap(({ frozenUntil }, node) => (frozenUntil > 0 ? [node] : [])))
  const statusOf = (node: number): NodeStatus => nodes[node] as NodeStatus

  const forget = (node: number): void => {
    statusOf(node).frozenUntil = 0
    frozen.delete(node)
  }
  const resume = (node: number, tick: number): void => {
    forget(node)
    writer.note(tick, headWord(PAUSE, node, RESUMED))
    orders.thaw(node)
  }

  return {
    isFrozen: (node) => statusOf(node).frozenUntil > 0,
    freeze(node, until, tick) {
      if (!frozen.has(node)) {
        writer.note(tick, headWord(PAUSE, node, FROZE))
        statusOf(node).frozenFrom = tick
      }
      statusOf(node).frozenUntil = until
      frozen.add(node)
      orders.unthaw(node)
    },
    resume,
    forget,
    renew(thawTick) {
      for (const node of frozen) statusOf(node).frozenUntil = thawTick(node)
    },
    endDue(tick) {
      if (frozen.size === 0) return
      for (const node of [...frozen]) if (statusOf(node).frozenUntil <= tick) resume(node, tick)
    },
    nextEnd() {
      let next = NEVER
      for (const node of frozen) next = Math.min(next, statusOf(node).frozenUntil)
      return next
    },
  }
}

/** The coordinator's record of one node. Plain data, mutated in place. */
export interface NodeStatus {
  up: boolean
  /** How many processes the node has started. */
  life: number
  /** The sequence number of its next message. */
  nextSeq: number
  /** Its next timer, and the earliest tick at which it may send, if no message arrives. */
  wakeTick: number
  sendTick: number
  /** When its process quits by itself, or NEVER. */
  quitTick: number
  /** The wrong name or address in its configuration; usually null. */
  identity: ClaimedIdentity | null
  /** When it resumes: NEVER if paused indefinitely, 0 if not paused. */
  frozenUntil: number
  /** When the current pause began. */
  frozenFrom: number
}

/** Creates the records of `count` nodes that have never been up. */
export function initialNodeStatuses(count: number): NodeStatus[] {
  return Array.from({ length: count }, () => ({
    up: false,
    life: 0,
    nextSeq: 0,
    wakeTick: NEVER,
    sendTick: NEVER,
    quitTick: NEVER,
    identity: null,
    frozenUntil: 0,
    frozenFrom: 0,
  }))
}

// Collects the instructions that the coordinator sends to the nodes with the next window.

interface NodeOrders {
  /** Orders a process to end and returns whether it ever ran. A pending start is cancelled instead. */
  end(node: number, crash: boolean): boolean
  start(start: StartOrder): void
  /** Whether the node must be opened even if it has no work in the window. */
  mustOpen(node: number): boolean
  hasPending(): boolean
  /** Whether the node resumes from a pause. */
  isThawed(node: number): boolean
  thaw(node: number): void
  /** Cancels a pending resume because the node was paused again. */
  unthaw(node: number): void
  /** Queues an edit of an in-flight message to the node. */
  edit(node: number, edit: InboxEdit): void
  /** Discards the orders for a node that went down. */
  forget(node: number): void
  /** Builds the node's opening from its pending orders. */
  opening(node: number, frozen: boolean): NodeOpening
  /** Returns the processes to end and to start since the last call. */
  takeProcesses(): { readonly downs: readonly ProcessEnd[]; readonly starts: readonly StartOrder[] }
  /** Clears the orders once their nodes have been opened. */
  clear(): void
}

export function createNodeOrders(): NodeOrders {
  const mustOpen = new Set<number>()
  const thawed = new Set<number>()
  const edits = new Map<number, InboxEdit[]>()
  let downs: ProcessEnd[] = []
  let starts: StartOrder[] = []
  return {
    end(node, crash) {
      const others = starts.filter((start) => start.node !== node)
      const ran = others.length === starts.length
      starts = others
      if (ran) downs.push({ node, crash })
      return ran
    },
    start(start) {
      starts.push(start)
      mustOpen.add(start.node)
    },
    mustOpen: (node) => mustOpen.size > 0 && mustOpen.has(node),
    hasPending: () => mustOpen.size > 0,
    isThawed: (node) => thawed.size > 0 && thawed.has(node),
    thaw(node) {
      thawed.add(node)
      mustOpen.add(node)
    },
    unthaw: (node) => thawed.delete(node),
    edit(node, edit) {
      edits.set(node, [...(edits.get(node) ?? []), edit])
      mustOpen.add(node)
    },
    forget(node) {
      thawed.delete(node)
      mustOpen.delete(node)
      edits.delete(node)
    },
    opening(node, frozen) {
      // Fast path: this is called very often and there are rarely any orders.
      if (!frozen && thawed.size + edits.size === 0) return { node }
      return {
        node,
        ...(thawed.has(node) ? { thawed: true } : {}),
        ...(frozen ? { frozen: true } : {}),
        ...(edits.has(node) ? { edits: edits.get(node) } : {}),
      }
    },
    takeProcesses() {
      const taken = { downs, starts }
      downs = []
      starts = []
      return taken
    },
    clear() {
      mustOpen.clear()
      thawed.clear()
      edits.clear()
    },
  }
}
