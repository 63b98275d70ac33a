import type { Down, InboxEdit, Opening, Start } from '../tick-window.ts'

/** What the nodes are to be told with the next window. */
export interface Orders {
  /** A process has to end. One that was only about to start never runs; answers whether it did. */
  end(node: number, crash: boolean): boolean
  start(start: Start): void
  /** Whether the node must be opened, even if it has nothing to do there. */
  isSummoned(node: number): boolean
  isSummoning(): boolean
  /** Whether the node goes on after a pause. */
  isThawed(node: number): boolean
  thaw(node: number): void
  /** The node is stopped before it has gone on. */
  unthaw(node: number): void
  /** What was done to a message under way to the node. */
  edit(node: number, edit: InboxEdit): void
  /** The node has gone: what it was to be told is void. */
  forget(node: number): void
  /** How to open a node, which is frozen or not. */
  opening(node: number, frozen: boolean): Opening
  /** Which processes have to end and which to start, since it was last asked. */
  takeProcesses(): { readonly downs: readonly Down[]; readonly starts: readonly Start[] }
  /** Every node that had to be opened has been. */
  calm(): void
}

/** No orders yet. */
export function createOrders(): Orders {
  const summoned = new Set<number>()
  const thawed = new Set<number>()
  const edits = new Map<number, InboxEdit[]>()
  let downs: Down[] = []
  let starts: Start[] = []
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
      summoned.add(start.node)
    },
    isSummoned: (node) => summoned.size > 0 && summoned.has(node),
    isSummoning: () => summoned.size > 0,
    isThawed: (node) => thawed.size > 0 && thawed.has(node),
    thaw(node) {
      thawed.add(node)
      summoned.add(node)
    },
    unthaw: (node) => thawed.delete(node),
    edit(node, edit) {
      edits.set(node, [...(edits.get(node) ?? []), edit])
      summoned.add(node)
    },
    forget(node) {
      thawed.delete(node)
      summoned.delete(node)
      edits.delete(node)
    },
    opening(node, frozen) {
      // Nearly always there is nothing more to say, and it is said very often.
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
    calm() {
      summoned.clear()
      thawed.clear()
      edits.clear()
    },
  }
}
