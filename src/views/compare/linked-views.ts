/** Lets the two views of a comparison share their options and scales. Outside a comparison, a view has its own. */
import { createContext, useContext, useEffect, useMemo } from 'react'
import { createStore, type Store } from '../../session/store.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import type { MatrixSort } from '../matrix/axes.ts'

export interface ViewOptions {
  /** How the matrix is sorted. */
  readonly sort: MatrixSort
  /** The time that the space–time diagram shows; null while it follows the cursor. */
  readonly time: { readonly fromMs: number; readonly spanMs: number } | null
  /** How far the space–time diagram's lanes are scrolled, in pixels. */
  readonly scroll: number
  readonly allLanes: boolean
}

type Extents = Readonly<Record<string, number>>

export interface LinkedView {
  readonly choices: Store<ViewOptions>
  /** The extent that each side needs for each scale. */
  readonly extents: Store<Extents>
  readonly side: 'here' | 'there'
}

/** Null outside a comparison. */
export const LinkedViewContext = createContext<LinkedView | null>(null)

/** Creates the shared state for both sides of a comparison. */
export function createLinkedViews(): readonly [LinkedView, LinkedView] {
  const choices = createStore<ViewOptions>({ sort: 'id', time: null, scroll: 0, allLanes: false })
  const extents = createStore<Extents>({})
  return [
    { choices, extents, side: 'here' },
    { choices, extents, side: 'there' },
  ]
}

/** Returns the store of view options, which is shared in a comparison. */
export function useViewOptions(): Store<ViewOptions> {
  const linked = useContext(LinkedViewContext)
  const own = useMemo(() => createLinkedViews()[0].choices, [])
  return linked?.choices ?? own
}

/** Returns a scale's extent: the larger of what this view and the linked view need. */
export function useSharedExtent(name: string, needed: number): number {
  const linked = useContext(LinkedViewContext)
  const own = useMemo(() => createLinkedViews()[0].extents, [])
  const extents = linked?.extents ?? own
  const [mine, others] = linked?.side === 'there' ? ['there', 'here'] : ['here', 'there']
  const other = useStore(extents, (all) => all[`${name} ${others}`] ?? 0)
  useEffect(() => extents.set({ [`${name} ${mine}`]: needed }), [extents, name, mine, needed])
  return Math.max(needed, other)
}

/** Like `useSharedExtent`, for a number of rounds. Both views then cover the same time, whatever their periods. */
export function useSharedRounds(name: string, rounds: number, roundMs: number): number {
  return useSharedExtent(name, rounds * roundMs) / roundMs
}
