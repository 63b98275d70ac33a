/** The area that holds the views. */
import './stage.css'
import { useContext, useMemo, useState } from 'react'
import { useCapabilities } from '../../../model/capabilities.ts'
import { useHasAdapter } from '../../../model/read.ts'
import { isStorm } from '../../../model/storm.ts'
import { useLiveValue, useRun, useViewState } from '../../../model/use-run.ts'
import type { RunProps, SessionProps } from '../../../session/session.ts'
import { COMPARE } from '../../../session/view-state.ts'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { MIN_WIDTH_XL } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { VisibleContext } from '../../../ui/painters.ts'
import { OnStage, type Place } from '../../../views/canvas/stage-pictures.tsx'
import { Captioned } from '../../../views/caption/captioned.tsx'
import { ToolSlotContext } from '../../../views/caption/view-tools.tsx'
import { useComparing } from '../../../views/compare/compare-button.tsx'
import { lazy } from '../../../views/lazy.tsx'
import {
  COMPARE_NEEDS,
  secondaryViewOf,
  shownView,
  simulated,
  useSupportedViews,
  type View,
  viewByName,
  viewsFor,
} from '../../../views/registry.ts'
import { usePage } from '../../page.ts'

const Compare = lazy(async () => (await import('../../../views/compare/compare-view.tsx')).CompareView)
const SpokenComparison = lazy(
  async () => (await import('../comparison/spoken-comparison.tsx')).SpokenComparison,
)
const StormChart = lazy(async () => (await import('../../../views/spread/storm-chart.tsx')).StormChart)

/** A presentation and a lesson have panels of their own, and a link may hide the panel. */
function CompareBesidePanel({ run }: RunProps) {
  const isLesson = useStore(usePage().route, ({ lesson }) => lesson !== null)
  const hasPanel = useViewState(run, ({ present, hide }) => !present && !hide.includes('panel'))
  return (
    <>
      <Compare run={run} hasPanel={hasPanel && !isLesson} />
      {!isLesson && <SpokenComparison run={run} hasPanel={hasPanel} />}
    </>
  )
}

/** Compare mode takes the place of the views. */
const COMPARE_VIEW: View = {
  name: COMPARE,
  Component: simulated(CompareBesidePanel),
  needs: COMPARE_NEEDS,
  scrolls: true,
}

/** Lays out the views: one, or two side by side on a wide screen. */
export function Stage({ run }: SessionProps) {
  const has = useCapabilities(run)
  const views = useMemo(() => viewsFor(has), [has])
  const comparing = useComparing(run)
  const alone = useSupportedViews(run, (viewState) => viewByName(shownView(viewState).name).name)
  const view = comparing ? COMPARE_VIEW.name : alone
  const beside = useSupportedViews(run, (viewState) => secondaryViewOf(viewState)?.name ?? null)
  const two = useMedia(MIN_WIDTH_XL) && beside !== null
  // A chart that fills the stage has a sentence of its own.
  const isChart = useViewState(run, ({ chart }) => view === 'spread' && chart !== null)
  // Otherwise the graph would keep its last picture, which shows what View as is to hide.
  if (!useHasAdapter(run)) return null
  const shown = two ? [view, beside] : [view]
  return (
    // Each run of a comparison has a caption of its own.
    <Captioned run={run} views={comparing || (isChart && beside === null) ? [] : shown}>
      <div className={two ? 'stage two' : 'stage'}>
        {(comparing ? [...views, COMPARE_VIEW] : views).map((each) => {
          const second = two && each.name === beside
          const selected = each.name === view || second
          const place = second ? 'second' : 'first'
          return <Pane key={each.name} run={run} view={each} place={place} selected={selected} />
        })}
      </div>
    </Captioned>
  )
}

interface PaneProps extends SessionProps {
  readonly view: View
  readonly place: Place
  /** Whether the view is selected. */
  readonly selected: boolean
}

/** Holds one view. A hidden view is unmounted or idle. */
function Pane({ run, view, place, selected }: PaneProps) {
  const { views } = useMessages()
  const { name, Component, scrolls, keepMounted } = view
  const toolSlot = useContext(ToolSlotContext)
  // Another kind of recording has other members, so a view starts afresh with it.
  const kind = useRun(run, () => run.kind)
  const hasStorm = useLiveValue(run, (live) => name === 'graph' && isStorm(live.simulation))
  // A persistent view is not loaded or mounted until it is first shown.
  const [wasSeen, setWasSeen] = useState(selected)
  if (selected && !wasSeen) setWasSeen(true)
  return (
    <div
      className={['view', place, selected ? '' : 'hidden', scrolls ? 'scrolls' : '']
        .filter(Boolean)
        .join(' ')}
      // The graph and a comparison hold their own text, so that their controls stay within reach.
      data-hold={(name !== 'graph' && name !== COMPARE) || undefined}
      data-storm={hasStorm || undefined}
      role="tabpanel"
      id={`view-${name}`}
      aria-label={views.names[name]}
      inert={!selected}
      aria-hidden={!selected || undefined}
      // A scrollable region must be focusable.
      tabIndex={scrolls ? 0 : undefined}
    >
      <VisibleContext value={selected}>
        <ToolSlotContext value={selected ? toolSlot : null}>
          <OnStage run={run} view={name} place={selected ? place : null}>
            {(selected || (keepMounted && wasSeen)) && <Component key={kind} run={run} />}
          </OnStage>
          {hasStorm && run.simulation && <StormChart run={run.simulation} />}
        </ToolSlotContext>
      </VisibleContext>
    </div>
  )
}
