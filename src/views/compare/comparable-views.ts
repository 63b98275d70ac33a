/** The views that a comparison can show side by side. */
import type { ComponentType } from 'react'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { lazy } from '../../ui/lazy.tsx'
import { GraphView } from '../graph/graph-view.tsx'

export interface ComparableView {
  readonly name: string
  readonly Component: ComponentType<{ readonly run: Run }>
  /** Whether its height follows its content. Otherwise it fills the available height. */
  readonly grows: boolean
}

const Matrix = lazy(async () => (await import('../matrix/matrix-view.tsx')).MatrixView)
const SpaceTime = lazy(async () => (await import('../space-time/space-time-view.tsx')).SpaceTimeView)
const Spread = lazy(async () => (await import('../spread/spread-view.tsx')).SpreadView)
const Code = lazy(async () => (await import('../code/code-view.tsx')).CodeView)
const Table = lazy(async () => (await import('../table/table-view.tsx')).TableView)
const Events = lazy(async () => (await import('./events.tsx')).ComparedEvents)

export const COMPARABLE_VIEWS: readonly ComparableView[] = [
  { name: 'graph', Component: GraphView, grows: false },
  { name: 'matrix', Component: Matrix, grows: false },
  { name: 'space-time', Component: SpaceTime, grows: false },
  { name: 'spread', Component: Spread, grows: true },
  { name: 'code', Component: Code, grows: false },
  { name: 'table', Component: Table, grows: true },
  { name: 'events', Component: Events, grows: true },
]

/** Looks up a view by name. Falls back to the first, because links may name unknown views. */
export function comparableViewByName(name: string): ComparableView {
  return COMPARABLE_VIEWS.find((picture) => picture.name === name) ?? (COMPARABLE_VIEWS[0] as ComparableView)
}

export function comparableViewLabel(name: string, { views }: Messages): string {
  return views.names[name] ?? views.events.heading
}
