/** The nodes as the conductor knows them, and how their processes start, pause and end. */
import { NEVER } from '../../core/clock.ts'
import { CRASHED, DOWN, DROP, GONE, headWord, QUIT, UP } from '../../core/event.ts'
import type { Opening, Start } from '../tick-window.ts'
import type { Ledger } from './ledger.ts'
import { firstAccounts, type NodeAccount } from './node-account.ts'
import { createOrders, type Orders } from './orders.ts'
import { createPauses, type Pauses } from './pauses.ts'
import type { Traffic } from './traffic.ts'

export interface Roster {
  readonly nodes: readonly NodeAccount[]
  /** What the nodes are to be told with the next window. */
  readonly orders: Orders
  readonly pauses: Pauses
  /** Whether the process runs that a message was posted to. */
  isAlive(node: number, life: number): boolean
  /** Starts the node's next process. */
  revive(node: number, tick: number, how?: Pick<Start, 'memory' | 'through'>): void
  /** Sees to it that those end who do so of their own accord at a tick. */
  quitDue(tick: number): void
  bringDown(node: number, reason: number, tick: number): void
  /** Brings a process down that was to run, with the streams that it had opened. */
  end(node: number, reason: number, tick: number): void
  /** Breaks the streams under way that were sent by a process which has ended. */
  hangUp(node: number, tick: number): void
  /** Counts a node as down that has reported itself that it left. */
  seeOff(node: number, tick: number): void
  /** Sees to it that a node looks at its timers at a tick. */
  wake(node: number, tick: number): void
  opening(node: number): Opening
}

/** The nodes of a snapshot; without one, `count` nodes of which none is up. */
export function createRoster(
  count: number,
  ledger: Ledger,
  traffic: Traffic,
  from?: readonly NodeAccount[],
): Roster {
  const nodes: NodeAccount[] = from ? structuredClone([...from]) : firstAccounts(count)
  const orders = createOrders()
  const pauses = createPauses(nodes, orders, ledger)
  const accountOf = (node: number): NodeAccount => nodes[node] as NodeAccount

  const seeOff = (node: number, tick: number): void => {
    accountOf(node).up = false
    pauses.forget(node)
    orders.forget(node)
    // What waited to be read dies with whoever should have read it.
    for (const { from: sender, seq } of traffic.takeWaiting(node))
      ledger.note(tick, headWord(DROP, node, GONE), sender, seq)
  }
  const bringDown = (node: number, reason: number, tick: number): void => {
    ledger.note(tick, headWord(DOWN, node, reason))
    seeOff(node, tick)
  }
  const isAlive = (node: number, life: number): boolean => {
    const account = accountOf(node)
    return account.up && account.life === life
  }
  const hangUp = (node: number, tick: number): void => {
    for (const { seq, to, life } of traffic.takeStreams(node)) {
      ledger.note(tick, headWord(DROP, to, GONE), node, seq)
      if (isAlive(to, life)) orders.edit(to, { from: node, seq, does: 'drop' })
    }
  }
  const end = (node: number, reason: number, tick: number): void => {
    // What ends in the very tick in which it would have begun never runs, but it has a life, if one of no length.
    if (!orders.end(node, reason === CRASHED)) ledger.note(tick, headWord(UP, node, 0))
    bringDown(node, reason, tick)
    hangUp(node, tick)
  }
  const revive: Roster['revive'] = (node, tick, how = {}) => {
    const account = accountOf(node)
    const { life, nextSeq, guise } = account
    const fresh = { up: true, wakeTick: tick, sendTick: tick, quitTick: NEVER }
    Object.assign(account, fresh, { life: life + 1 })
    orders.start({ node, tick, firstSeq: nextSeq, ...(guise ? { guise } : {}), ...how })
  }
  const opening = (node: number): Opening => orders.opening(node, pauses.isFrozen(node))

  return {
    nodes,
    orders,
    pauses,
    isAlive,
    revive,
    quitDue(tick) {
      nodes.forEach(({ up, quitTick }, node) => {
        if (up && quitTick <= tick) end(node, QUIT, tick)
      })
    },
    bringDown,
    end,
    hangUp,
    seeOff,
    wake(node, tick) {
      const account = accountOf(node)
      if (account.up) Object.assign(account, { wakeTick: tick, sendTick: tick })
    },
    opening,
  }
}
