import { NEVER } from '../../core/clock.ts'
import { FROZE, headWord, PAUSE, RESUMED } from '../../core/event.ts'
import type { TraceWriter } from './ledger.ts'
import type { NodeStatus } from './node-account.ts'
import type { NodeOrders } from './orders.ts'

/** Tracks the paused nodes and when they resume. */
export interface Pauses {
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
export function createPauses(nodes: readonly NodeStatus[], orders: NodeOrders, ledger: TraceWriter): Pauses {
  const frozen = new Set(nodes.flatMap(({ frozenUntil }, node) => (frozenUntil > 0 ? [node] : [])))
  const statusOf = (node: number): NodeStatus => nodes[node] as NodeStatus

  const forget = (node: number): void => {
    statusOf(node).frozenUntil = 0
    frozen.delete(node)
  }
  const resume = (node: number, tick: number): void => {
    forget(node)
    ledger.note(tick, headWord(PAUSE, node, RESUMED))
    orders.thaw(node)
  }

  return {
    isFrozen: (node) => statusOf(node).frozenUntil > 0,
    freeze(node, until, tick) {
      if (!frozen.has(node)) {
        ledger.note(tick, headWord(PAUSE, node, FROZE))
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
