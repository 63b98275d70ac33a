/** The coordinator's record of every node, and how processes start, pause and end. */
import { NEVER } from '../../core/clock.ts'
import { CRASHED, DOWN, DROP, GONE, headWord, QUIT, UP } from '../../core/event.ts'
import type { NodeOpening, StartOrder } from '../tick-window.ts'
import type { TraceWriter } from './ledger.ts'
import { initialNodeStatuses, type NodeStatus } from './node-account.ts'
import { createNodeOrders, type NodeOrders } from './orders.ts'
import { createPauses, type Pauses } from './pauses.ts'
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
  ledger: TraceWriter,
  traffic: Traffic,
  from?: readonly NodeStatus[],
): Roster {
  const nodes: NodeStatus[] = from ? structuredClone([...from]) : initialNodeStatuses(count)
  const orders = createNodeOrders()
  const pauses = createPauses(nodes, orders, ledger)
  const statusOf = (node: number): NodeStatus => nodes[node] as NodeStatus

  const markDown = (node: number, tick: number): void => {
    statusOf(node).up = false
    pauses.forget(node)
    orders.forget(node)
    // Unread messages are lost with their receiver.
    for (const { from: sender, seq } of traffic.takeWaiting(node))
      ledger.note(tick, headWord(DROP, node, GONE), sender, seq)
  }
  const bringDown = (node: number, reason: number, tick: number): void => {
    ledger.note(tick, headWord(DOWN, node, reason))
    markDown(node, tick)
  }
  const isAlive = (node: number, life: number): boolean => {
    const status = statusOf(node)
    return status.up && status.life === life
  }
  const dropStreams = (node: number, tick: number): void => {
    for (const { seq, to, life } of traffic.takeStreams(node)) {
      ledger.note(tick, headWord(DROP, to, GONE), node, seq)
      if (isAlive(to, life)) orders.edit(to, { from: node, seq, does: 'drop' })
    }
  }
  const end = (node: number, reason: number, tick: number): void => {
    // A process that ends in the tick it would start in never runs, but the trace still shows it going up and
    // down.
    if (!orders.end(node, reason === CRASHED)) ledger.note(tick, headWord(UP, node, 0))
    bringDown(node, reason, tick)
    dropStreams(node, tick)
  }
  const startProcess: Roster['startProcess'] = (node, tick, how = {}) => {
    const status = statusOf(node)
    const { life, nextSeq, guise } = status
    const fresh = { up: true, wakeTick: tick, sendTick: tick, quitTick: NEVER }
    Object.assign(status, fresh, { life: life + 1 })
    orders.start({ node, tick, firstSeq: nextSeq, ...(guise ? { guise } : {}), ...how })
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
