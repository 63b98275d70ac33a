/** Collects the instructions that the coordinator sends to the nodes with the next window. */
import type { InboxEdit, NodeOpening, ProcessEnd, StartOrder } from '../tick-window.ts'

export interface NodeOrders {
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
