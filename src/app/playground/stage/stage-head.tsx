/** The tabs and tools that float over the top of the stage. */

import { isEmbedded } from '../../../session/page-parts.ts'
import { lazy } from '../../../views/lazy.tsx'
import './stage-head.css'
import { useState } from 'react'
import { useCapabilities } from '../../../model/capabilities.ts'
import { useRun, useShown, useViewState } from '../../../model/use-run.ts'
import { isOriginalSystem } from '../../../session/original-system.ts'
import { runsOriginalRule } from '../../../session/script/original-rule.ts'
import type { SessionProps } from '../../../session/session.ts'
import { COMPARE, showSecondaryView, showView } from '../../../session/view-state.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { Icon } from '../../../ui/icon.tsx'
import { MAX_HEIGHT_XL, MAX_WIDTH_MD, MIN_WIDTH_XL, PHONE } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Notice } from '../../../ui/overlays/notice.tsx'
import { createSizeObserver } from '../../../ui/size-observer.ts'
import { CompareButton, useComparing } from '../../../views/compare/compare-button.tsx'
import {
  DEFAULT_VIEW,
  isUnsupported,
  secondaryViewOf,
  shownView,
  supportedViews,
  useSupportedViews,
  whyUnsupported,
} from '../../../views/registry.ts'
import { FullPageLink } from '../../embed/full-page-link.tsx'
import { usePage } from '../../page.ts'
import { togglePresenting, toggleSplitView } from '../commands.ts'
import { HistoryTools, PresenterTools, RunTools } from './run-tools.tsx'
import { ViewTabs } from './view-tabs.tsx'

const ViewAsBar = lazy(async () => (await import('../view-as/view-as-bar.tsx')).ViewAsBar)

/** Tells the views how much of the stage's top is covered. */
function publishInset(head: HTMLDivElement): () => void {
  const publish = (): void =>
    head.parentElement?.style.setProperty('--stage-inset-top', `${head.offsetHeight}px`)
  const observer = createSizeObserver(publish)
  observer.observe(head)
  publish()
  return () => observer.disconnect()
}

export function StageHead({ run }: SessionProps) {
  const page = usePage()
  const { views } = useMessages()
  const view = useSupportedViews(run, (viewState) => shownView(viewState).name)
  const comparing = useComparing(run)
  const beside = useSupportedViews(run, (viewState) => secondaryViewOf(viewState)?.name ?? null)
  const observer = useViewState(run, (viewState) => viewState.observer)
  const caption = useViewState(run, (viewState) => viewState.caption)
  const present = useViewState(run, (viewState) => viewState.present)
  const wide = useMedia(MIN_WIDTH_XL)
  const narrow = useMedia(MAX_WIDTH_MD)
  // On a phone, undo and the branches are in the panel, unless a link hides it.
  const hasHistory = useViewState(run, ({ hide }) => hide.includes('panel')) || !narrow
  const hasTools = useViewState(run, ({ hide }) => !hide.includes('tools'))
  const compact = useMedia(PHONE)
  const short = useMedia(MAX_HEIGHT_XL)
  const isEditing = useStore(page.editor, ({ line }) => line !== null)
  const embedded = useViewState(run, isEmbedded)
  const foldsTabs = (!embedded && compact && short) || isEditing
  const two = wide && beside !== null
  const has = useCapabilities(run)
  // During an incident the view state is that of the waiting run, which keeps its views.
  const { simulation } = useShown(run)
  // The view to explain: a disabled tab that was pressed, or one that a link or a smaller cluster left open.
  const [pressed, setPressed] = useState<string | null>(null)
  // A lesson loads its run before its view, and the moment between needs no explanation.
  const isLesson = useStore(page.route, ({ lesson }) => lesson !== null)
  const unsupported = useViewState(run, (viewState) =>
    [pressed, ...(!simulation || isLesson || !has.showsTruth ? [] : [viewState.view, viewState.beside])].find(
      (name) => isUnsupported(name, has),
    ),
  )
  const reason = unsupported && whyUnsupported(unsupported, has, views)
  const chooseWith = (show: typeof showView) => (name: string) => {
    setPressed(isUnsupported(name, has) ? name : null)
    if (!isUnsupported(name, has)) show(run.viewState, name)
  }
  const dismissReason = (): void => {
    setPressed(null)
    if (simulation) run.viewState.load(supportedViews(run))
  }
  // The button is in the menu only where the row has no room. While it is on, it needs less, since the mode must be visible.
  const hasRoom = wide && !two && !foldsTabs && !isLesson && !embedded && simulation !== null
  const isInRow = !present && (comparing ? !narrow : hasRoom)
  const compareButton = <CompareButton run={run} isInRow={isInRow} explain={() => setPressed(COMPARE)} />
  // A presentation has no tabs, so this is its way back from another view.
  const graphButton = (
    <button type="button" onClick={() => showView(run.viewState, DEFAULT_VIEW.name)}>
      {views.backToGraph}
    </button>
  )
  // A lecture on the article also needs a way to its functions. A phone's row has no room for that.
  const isOriginal = useRun(run, ({ scenario }) => isOriginalSystem(scenario) || runsOriginalRule(scenario))
  const waysFromGraph = has.hasTrace && (
    <>
      {compareButton}
      {isOriginal && !narrow && (
        <button type="button" className="quiet code-button" onClick={() => showView(run.viewState, 'code')}>
          {views.names.code}
        </button>
      )}
    </>
  )
  const runTools = simulation && !present && <RunTools run={simulation} />
  const hasCaption = simulation !== null && caption !== null
  const hasObserver = simulation !== null && observer !== null
  // View as has its own tools. Its row takes the place of the usual one, unless that has two views or runs to choose.
  const hasOwnRow = hasObserver && !two && !comparing
  const hasOnlyTools = !hasCaption && !hasObserver && !unsupported
  const tabs = (
    <ViewTabs
      place="first"
      isFolded={foldsTabs || hasOwnRow}
      view={view}
      comparing={comparing}
      has={has}
      choose={chooseWith(showView)}
    >
      {(!isInRow || hasOwnRow) && !present && compareButton}
      {wide && !comparing && (
        <button
          type="button"
          className="quiet"
          aria-pressed={two}
          title={views.besideTitle}
          onClick={() => toggleSplitView(run)}
        >
          <Icon name="columns" /> {views.beside}
        </button>
      )}
    </ViewTabs>
  )
  return (
    <div
      className={two ? 'stage-head two' : 'stage-head'}
      data-tools-only={hasOnlyTools || undefined}
      ref={publishInset}
    >
      {hasCaption && (
        <p className="caption" data-rule="presenter-caption" data-over-stage>
          {caption}
        </p>
      )}
      {present && (
        <RoundButton
          icon="leave"
          label={views.endPresenting}
          className="end-presenting"
          onClick={() => togglePresenting(run)}
        />
      )}
      {present && hasTools && simulation && !hasOwnRow && (
        <PresenterTools run={simulation}>
          {!comparing && !isLesson && (view === DEFAULT_VIEW.name ? waysFromGraph : graphButton)}
        </PresenterTools>
      )}
      {!hasOwnRow && (
        <div className="stage-tools">
          <div className="head-first">
            {tabs}
            {isInRow && compareButton}
            {hasHistory && simulation && <HistoryTools run={simulation} />}
            {!two && runTools}
          </div>
          {two && (
            <div className="head-second">
              <ViewTabs place="second" view={beside} has={has} choose={chooseWith(showSecondaryView)} />
              {runTools}
            </div>
          )}
        </div>
      )}
      {hasObserver && (
        <ViewAsBar run={simulation} observer={observer}>
          {hasOwnRow && !present && hasTools && (
            <div className="view-as-tools">
              {tabs}
              <HistoryTools run={simulation} />
            </div>
          )}
        </ViewAsBar>
      )}
      {!present && <FullPageLink />}
      {reason && (
        <div className="stage-notice" role="status">
          <Notice isToast text={reason} cause={reason} onDismiss={dismissReason} />
        </div>
      )}
    </div>
  )
}
