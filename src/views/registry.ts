/** The registry of views. */
import type { ComponentType } from 'react'
import type { Run } from '../session/session.ts'
import { COMPARE, type ViewState } from '../session/view-state.ts'
import { lazy } from '../ui/lazy.tsx'
import { GraphView } from './graph/graph-view.tsx'

/** Which symbols the legend explains. Null if there are none or the view explains its own. */
type LegendKind = 'all' | 'beliefs' | null

/** A view renders a run at its cursor. */
export interface View {
  readonly name: string
  readonly Component: ComponentType<{ readonly run: Run }>
  readonly legend: LegendKind
  /** Whether the view scrolls. Otherwise it fills its container. */
  readonly scrolls: boolean
  /** Whether the view stays mounted while hidden, to keep positions that the user has set. */
  readonly keepMounted: boolean
}

const Matrix = lazy(async () => (await import('./matrix/matrix-view.tsx')).MatrixView)
const SpaceTime = lazy(async () => (await import('./space-time/space-time-view.tsx')).SpaceTimeView)
const Spread = lazy(async () => (await import('./spread/spread-view.tsx')).SpreadView)
const Events = lazy(async () => (await import('./compare/events.tsx')).ComparedEvents)
const Code = lazy(async () => (await import('./code/code-view.tsx')).CodeView)
const Table = lazy(async () => (await import('./table/table-view.tsx')).TableView)

/** All views. Every one but the first is loaded lazily. */
export const VIEWS: readonly View[] = [
  { name: 'graph', legend: 'all', Component: GraphView, scrolls: false, keepMounted: true },
  { name: 'matrix', legend: 'beliefs', Component: Matrix, scrolls: false, keepMounted: true },
  { name: 'space-time', legend: null, Component: SpaceTime, scrolls: false, keepMounted: false },
  { name: 'spread', legend: null, Component: Spread, scrolls: true, keepMounted: false },
  { name: 'code', legend: null, Component: Code, scrolls: false, keepMounted: false },
  { name: 'table', legend: null, Component: Table, scrolls: true, keepMounted: false },
]

/** The side panel lists the events of the main run only, so a comparison has a view for them. */
export const COMPARED_VIEWS: readonly View[] = [
  ...VIEWS,
  { name: 'events', legend: null, Component: Events, scrolls: true, keepMounted: false },
]

export const DEFAULT_VIEW = VIEWS[0] as View

/** Looks up a view by name. Falls back to the default, because links may name unknown views. */
export function viewByName(name: string): View {
  return VIEWS.find((view) => view.name === name) ?? DEFAULT_VIEW
}

/** Returns the view whose tab is selected. */
export function shownView({ view, compared }: Pick<ViewState, 'view' | 'compared'>): View {
  if (view !== COMPARE) return viewByName(view)
  return COMPARED_VIEWS.find(({ name }) => name === compared) ?? DEFAULT_VIEW
}

/** Returns the second view of a split view, or null if there is none or its name is unknown. */
export function secondaryViewOf({ view, beside }: Pick<ViewState, 'view' | 'beside'>): View | null {
  return VIEWS.find(({ name }) => name === beside && name !== viewByName(view).name) ?? null
}

/** Returns the legend that covers all visible views. */
export function legendOf(viewState: Pick<ViewState, 'view' | 'beside' | 'compared'>): LegendKind {
  const shown = [shownView(viewState).legend, secondaryViewOf(viewState)?.legend]
  return shown.find((each) => each === 'all') ?? shown.find((each) => each === 'beliefs') ?? null
}

/** Returns the name of the next view, wrapping around. */
export function viewAfter(name: string): string {
  return (VIEWS[(VIEWS.indexOf(viewByName(name)) + 1) % VIEWS.length] as View).name
}
