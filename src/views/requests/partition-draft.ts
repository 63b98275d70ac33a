/** The partition that the user is drawing on the graph, before it is confirmed. */
import { createContext, useContext } from 'react'

export interface PartitionDraft {
  /** The nodes on side A, or null until a line has been drawn. */
  readonly sideA: ReadonlySet<number> | null
  setSideA(sideA: ReadonlySet<number> | null): void
}

/** Null unless the user is drawing a partition. */
export const PartitionDraftContext = createContext<PartitionDraft | null>(null)

export function usePartitionDraft(): PartitionDraft | null {
  return useContext(PartitionDraftContext)
}

/** Moves a node to the other side. With no sides yet, the node alone forms side A. */
export function toggleSide(sideA: ReadonlySet<number> | null, node: number): ReadonlySet<number> {
  const next = new Set(sideA)
  if (!next.delete(node)) next.add(node)
  return next
}
