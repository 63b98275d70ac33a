/** The partition that the user is drawing on the graph, before it is confirmed. */

import { useMemo } from 'react'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useShell } from '../shell.ts'

export interface PartitionDraft {
  /** The nodes on side A, or null until a line has been drawn. */
  readonly sideA: ReadonlySet<number> | null
  setSideA(sideA: ReadonlySet<number> | null): void
}

/** Returns null unless the user is drawing a partition. */
export function usePartitionDraft(): PartitionDraft | null {
  const { graph } = useShell()
  const partition = useStore(graph, (state) => state.partition)
  return useMemo(
    () => partition && { ...partition, setSideA: (sideA) => graph.set({ partition: { sideA } }) },
    [graph, partition],
  )
}

/** Moves a node to the other side. With no sides yet, the node alone forms side A. */
export function toggleSide(sideA: ReadonlySet<number> | null, node: number): ReadonlySet<number> {
  const next = new Set(sideA)
  if (!next.delete(node)) next.add(node)
  return next
}
