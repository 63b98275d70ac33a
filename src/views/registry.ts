/** The registry of views. */

import { type ComponentType, createElement } from 'react'
import type { Messages } from '../locales/index.ts'
import { type Capabilities, capabilitiesOf, useCapabilities } from '../model/capabilities.ts'
import { useViewState } from '../model/use-run.ts'
import type { RunProps, SessionHandle, SessionProps } from '../session/session.ts'
import { COMPARE, type ViewState } from '../session/view-state.ts'
import { DialogLoading } from '../ui/overlays/dialog.tsx'
import { GraphView } from './graph/graph-view.tsx'
import { lazy } from './lazy.tsx'

/** Which symbols the legend explains, unless there are none or the view explains its own. */
type LegendKind = 'all' | 'beliefs'

/** The capabilities that a view can need, and the message that explains the lack of each. */
const REASONS = {
  hasRounds: 'needsSimulation',
  hasAllPairs: 'needsTrace',
  hasTrace: 'needsTrace',
  hasMemberLists: 'needsMembers',
  showsTruth: 'needsTruth',
} as const

type Need = keyof typeof REASONS

/** Both runs of a comparison are simulated in full. */
export const COMPARE_NEEDS: readonly Need[] = ['hasRounds', 'hasTrace', 'showsTruth']

/** A view renders a run at its cursor. */
export interface View {
  readonly name: string
  readonly Component: ComponentType<SessionProps>
  /** What the recording must be able to tell. Otherwise the view is disabled, and says why. */
  readonly needs: readonly Need[]
  readonly legend?: LegendKind
  /** Whether it shows a stretch of time, and so can do without the caption, which is about an instant. */
  readonly showsHistory?: true
  /** Whether the view scrolls. Otherwise it fills its container. */
  readonly scrolls?: true
  /** Whether the view stays mounted while hidden, to keep positions that the user has set. */
  readonly keepMounted?: true
}

/** Adapts a component that needs a simulated run. Its view's `needs` keep it off the stage during an incident. */
export function simulated(Component: ComponentType<RunProps>): View['Component'] {
  return ({ run }) => run.simulation && createElement(Component, { run: run.simulation })
}

const Matrix = lazy(async () => (await import('./matrix/matrix-view.tsx')).MatrixView)
const SpaceTime = lazy(async () => (await import('./space-time/space-time-view.tsx')).SpaceTimeView)
const Spread = lazy(async () => (await import('./spread/spread-view.tsx')).SpreadView)
const Events = lazy(async () => (await import('./compare/events.tsx')).ComparedEvents)
/** It brings CodeMirror, which is half as large as the first screen. */
const Code = lazy(async () => (await import('./code/code-view.tsx')).CodeView, DialogLoading, {
  prefetch: false,
})
const Table = lazy(async () => (await import('./table/table-view.tsx')).TableView)

/** All views. Every one but the first is loaded lazily. */
export const VIEWS: readonly View[] = [
  { name: 'graph', Component: GraphView, needs: [], legend: 'all', keepMounted: true },
  {
    name: 'matrix',
    Component: Matrix,
    needs: ['hasMemberLists', 'showsTruth'],
    legend: 'beliefs',
    keepMounted: true,
  },
  { name: 'space-time', Component: SpaceTime, needs: ['hasAllPairs', 'showsTruth'], showsHistory: true },
  {
    name: 'spread',
    Component: simulated(Spread),
    needs: ['hasRounds', 'showsTruth'],
    showsHistory: true,
    scrolls: true,
  },
  { name: 'code', Component: simulated(Code), needs: ['hasRounds', 'hasTrace', 'showsTruth'] },
  {
    name: 'table',
    Component: simulated(Table),
    needs: ['hasRounds', 'hasTrace', 'showsTruth'],
    scrolls: true,
  },
]

/** The side panel lists the events of the main run only, so a comparison has a view for them. */
export const COMPARED_VIEWS: readonly View[] = [
  ...VIEWS,
  {
    name: 'events',
    Component: simulated(Events),
    needs: ['hasRounds', 'hasTrace', 'showsTruth'],
    scrolls: true,
  },
]

/** The values that `view` may have in a file. */
export const VIEW_NAMES: readonly string[] = [...VIEWS.map(({ name }) => name), COMPARE]

export const DEFAULT_VIEW = VIEWS[0] as View

/** Looks up a view by name. Falls back to the default, because links may name unknown views. */
export function viewByName(name: string): View {
  return VIEWS.find((view) => view.name === name) ?? DEFAULT_VIEW
}

/** Returns the first need of a view, or of compare mode, that the recording does not meet. */
function unmetNeed(name: string | null, has: Capabilities): Need | undefined {
  const needs = name === COMPARE ? COMPARE_NEEDS : VIEWS.find((view) => view.name === name)?.needs
  return needs?.find((need) => !has[need])
}

export function isUnsupported(name: string | null, has: Capabilities): boolean {
  return unmetNeed(name, has) !== undefined
}

/** Returns the views that can show a recording. */
export function viewsFor(has: Capabilities): readonly View[] {
  return VIEWS.filter(({ name }) => !isUnsupported(name, has))
}

/** Says why a view, or compare mode, cannot show a recording; undefined if it can. */
export function whyUnsupported(
  name: string,
  has: Capabilities,
  views: Messages['views'],
): string | undefined {
  const need = unmetNeed(name, has)
  return need && views[REASONS[need]](views.names[name] ?? name)
}

/**
 * Returns the view state as the stage shows it, without unsupported views. The stored one keeps their names, so they
 * return with a smaller cluster.
 */
export function supportedViews(run: SessionHandle, has = capabilitiesOf(run)): ViewState {
  const viewState = run.viewState.get()
  const { beside, compared } = viewState
  // A comparison waits behind real logs, whose tabs then choose the compared view.
  const view = !has.hasRounds && viewState.view === COMPARE ? (compared ?? '') : viewState.view
  return {
    ...viewState,
    view: isUnsupported(view, has) ? DEFAULT_VIEW.name : view,
    beside: isUnsupported(beside, has) ? null : beside,
  }
}

/** Selects from the view state as the stage shows it. */
export function useSupportedViews<Part>(run: SessionHandle, select: (viewState: ViewState) => Part): Part {
  const has = useCapabilities(run)
  return useViewState(run, () => select(supportedViews(run, has)))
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
export function legendOf(viewState: Pick<ViewState, 'view' | 'beside' | 'compared'>): LegendKind | null {
  const shown = [shownView(viewState).legend, secondaryViewOf(viewState)?.legend]
  return shown.find((each) => each === 'all') ?? shown.find((each) => each === 'beliefs') ?? null
}

/** Returns the name of the next view, wrapping around. */
export function viewAfter(name: string, has: Capabilities): string {
  const views = viewsFor(has)
  return (views[(views.indexOf(viewByName(name)) + 1) % views.length] as View).name
}
