/** The registry of views. */
import type { ComponentType } from 'react'
import type { Messages } from '../locales/index.ts'
import type { RecordingKind } from '../session/recording.ts'
import type { Run } from '../session/session.ts'
import { COMPARE, type ViewState } from '../session/view-state.ts'
import { lazy } from '../ui/lazy.tsx'
import { GraphView } from './graph/graph-view.tsx'
import { useRun, useViewState } from './use-run.ts'

/** Which symbols the legend explains. Null if there are none or the view explains its own. */
type LegendKind = 'all' | 'beliefs' | null

/** A view renders a run at its cursor. */
export interface View {
  readonly name: string
  /** Renders a full trace. */
  readonly Component: ComponentType<{ readonly run: Run }>
  /** Renders a large cluster's round samples. Without it, the view is disabled there. */
  readonly Sampled?: ComponentType<{ readonly run: Run }>
  /** Renders a real cluster's logs, from `run.replay`. Without it, the view is disabled there. */
  readonly Logged?: ComponentType<{ readonly run: Run }>
  /** Renders a full trace of a protocol that has node tables instead of member lists, likewise. */
  readonly Tabled?: ComponentType<{ readonly run: Run }>
  readonly legend: LegendKind
  /** Whether the view scrolls. Otherwise it fills its container. */
  readonly scrolls: boolean
  /** Whether the view stays mounted while hidden, to keep positions that the user has set. */
  readonly keepMounted: boolean
}

const Matrix = lazy(async () => (await import('./matrix/matrix-view.tsx')).MatrixView)
const SpaceTime = lazy(async () => (await import('./space-time/space-time-view.tsx')).SpaceTimeView)
const Spread = lazy(async () => (await import('./spread/spread-view.tsx')).SpreadView)
const SampledGraph = lazy(async () => (await import('./samples/sampled-graph.tsx')).SampledGraph)
const BlockMatrix = lazy(async () => (await import('./matrix/block-matrix.tsx')).BlockMatrix)
const SampledSpread = lazy(async () => (await import('./spread/sampled-spread-view.tsx')).SampledSpreadView)
const Events = lazy(async () => (await import('./compare/events.tsx')).ComparedEvents)
const Code = lazy(async () => (await import('./code/code-view.tsx')).CodeView)
const Table = lazy(async () => (await import('./table/table-view.tsx')).TableView)
const logged = (name: 'graph' | 'matrix' | 'lanes'): View['Component'] =>
  lazy(async () => (await import('./incident/views.tsx')).LOGGED_VIEWS[name])

/** All views. Every one but the first is loaded lazily. */
export const VIEWS: readonly View[] = [
  {
    name: 'graph',
    legend: 'all',
    Component: GraphView,
    Sampled: SampledGraph,
    Logged: logged('graph'),
    Tabled: GraphView,
    scrolls: false,
    keepMounted: true,
  },
  {
    name: 'matrix',
    legend: 'beliefs',
    Component: Matrix,
    Sampled: BlockMatrix,
    Logged: logged('matrix'),
    scrolls: false,
    keepMounted: true,
  },
  {
    name: 'space-time',
    legend: null,
    Component: SpaceTime,
    Logged: logged('lanes'),
    Tabled: SpaceTime,
    scrolls: false,
    keepMounted: false,
  },
  {
    name: 'spread',
    legend: null,
    Component: Spread,
    Tabled: Spread,
    Sampled: SampledSpread,
    scrolls: true,
    keepMounted: false,
  },
  { name: 'code', legend: null, Component: Code, Tabled: Code, scrolls: false, keepMounted: false },
  { name: 'table', legend: null, Component: Table, Tabled: Table, scrolls: true, keepMounted: false },
]

/** The side panel lists the events of the main run only, so a comparison has a view for them. */
export const COMPARED_VIEWS: readonly View[] = [
  ...VIEWS,
  { name: 'events', legend: null, Component: Events, Tabled: Events, scrolls: true, keepMounted: false },
]

/** The values that `view` may have in a file. */
export const VIEW_NAMES: readonly string[] = [...VIEWS.map(({ name }) => name), COMPARE]

export const DEFAULT_VIEW = VIEWS[0] as View

/** Looks up a view by name. Falls back to the default, because links may name unknown views. */
export function viewByName(name: string): View {
  return VIEWS.find((view) => view.name === name) ?? DEFAULT_VIEW
}

/** What the views have to show: a kind of recording, or a full trace with node tables. */
export type ViewKind = RecordingKind | 'tables'

export function viewKindOf({ kind, protocol }: Pick<Run, 'kind' | 'protocol'>): ViewKind {
  return kind === 'trace' && protocol.table ? 'tables' : kind
}

const COMPONENT_KEYS = {
  tables: 'Tabled',
  trace: 'Component',
  samples: 'Sampled',
  incident: 'Logged',
} as const

/** Returns the component with which a view shows a kind of recording, if it can. */
export function componentFor(view: View, kind: ViewKind): View['Component'] | undefined {
  return view[COMPONENT_KEYS[kind]]
}

/** Returns the views that can show a kind of recording. */
export function viewsFor(kind: ViewKind): readonly View[] {
  return VIEWS.filter((view) => componentFor(view, kind))
}

/** Whether a name is that of a view, or of compare mode, that cannot show a kind of recording. */
export function isUnsupported(name: string | null, kind: ViewKind): boolean {
  const isKnown = (name === COMPARE && kind !== 'tables') || VIEWS.some((view) => view.name === name)
  return kind !== 'trace' && isKnown && !viewsFor(kind).some((view) => view.name === name)
}

/** Says why a view, or compare mode, cannot show a kind of recording. */
export function whyUnsupported(name: string, kind: ViewKind, views: Messages['views']): string {
  return (
    kind === 'incident' ? views.needsSimulation : kind === 'tables' ? views.needsMembers : views.needsTrace
  )(views.names[name] ?? name)
}

/**
 * Falls back from unsupported views. The view state keeps their names, so they return with a smaller cluster.
 */
export function supportedViews(viewState: ViewState, kind: ViewKind): ViewState {
  const { beside, compared } = viewState
  // A comparison waits behind an incident, whose tabs then choose the compared view.
  const view = kind === 'incident' && viewState.view === COMPARE ? (compared ?? '') : viewState.view
  return {
    ...viewState,
    view: isUnsupported(view, kind) ? DEFAULT_VIEW.name : view,
    beside: isUnsupported(beside, kind) ? null : beside,
  }
}

/** Selects from the view state as the stage shows it. */
export function useSupportedViews<Part>(run: Run, select: (viewState: ViewState) => Part): Part {
  const kind = useRun(run, () => viewKindOf(run))
  return useViewState(run, (viewState) => select(supportedViews(viewState, kind)))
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
export function viewAfter(name: string, kind: ViewKind): string {
  const views = viewsFor(kind)
  return (views[(views.indexOf(viewByName(name)) + 1) % views.length] as View).name
}
