/** The root component: the header, the page that the address names, and the open dialog. */

import { Activity, useEffect, useRef } from 'react'
import { useCapabilities } from '../model/capabilities.ts'
import { useRun, useShown } from '../model/use-run.ts'
import { loadWithRetry } from '../session/downloads.ts'
import type { RunProps } from '../session/session.ts'
import { spreadsRumour } from '../session/topic/followed.ts'
import { visitOf } from '../session/visits.ts'
import { detectsFailures } from '../sim/core/protocol.ts'
import { guardDoubleClicks } from '../ui/controls/double-click.ts'
import { offerFocus } from '../ui/focus.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import { DialogLoading } from '../ui/overlays/dialog.tsx'
import { useComparing } from '../views/compare/compare-button.tsx'
import { lazy } from '../views/lazy.tsx'
import { Legend } from '../views/legend/legend.tsx'
import { isUnsupported, shownView, useSupportedViews } from '../views/registry.ts'
import { Header } from './header/header.tsx'
import { installShortcuts } from './keyboard/shortcuts.ts'
import { DownloadNotice, useReloadAfterFailedRetry } from './notices/download-notice.tsx'
import { LiveRegion, ReplayLiveRegion } from './notices/live-region.tsx'
import { usePage } from './page.ts'
import { FileDrop } from './playground/share/file-drop.tsx'
import { SidePanel } from './playground/side-panel.tsx'
import { Stage } from './playground/stage/stage.tsx'
import { StageHead } from './playground/stage/stage-head.tsx'
import { ProgressBar, Transport } from './playground/transport/transport.tsx'
import { modeOf } from './shell-mode.ts'
import './page.css'
import './modes.css'

const ReplayFoot = lazy(async () => (await import('../features/logs/page/replay/replay-bars.tsx')).ReplayFoot)
const ReplayTransport = lazy(
  async () => (await import('../features/logs/page/replay/replay-bars.tsx')).ReplayTransport,
)
const LessonPanel = lazy(async () => (await import('../features/course/page/lesson-panel.tsx')).LessonPanel)
const Overlays = lazy(async () => (await import('./overlays.tsx')).Overlays)
const PartitionBar = lazy(async () => (await import('./playground/faults/partition-bar.tsx')).PartitionBar)
/** CodeMirror is half as large as the first screen, and most visitors never edit. */
const EditPane = lazy(
  async () => (await import('../views/code/editor/edit-pane.tsx')).EditPane,
  EditorLoading,
  {
    prefetch: false,
  },
)
const ScriptFileButtons = lazy(
  async () => (await import('../features/lab/page/script-files.tsx')).ScriptFileButtons,
)
const PAGE_COMPONENTS = {
  lessons: lazy(
    async () => (await import('../features/course/page/lessons-page.tsx')).LessonsPage,
    DialogLoading,
  ),
  worksheet: lazy(
    async () => (await import('../features/course/page/exercises/worksheet.tsx')).Worksheet,
    DialogLoading,
    {
      prefetch: false,
    },
  ),
  // It comes with its text in every language.
  experiments: lazy(
    async () => (await import('../features/experiments/page/experiments-page.tsx')).ExperimentsPage,
    DialogLoading,
    { prefetch: false },
  ),
}

/** Lays out the page that the address names. */
export function App({ run }: RunProps) {
  const t = useMessages()
  const page = usePage()
  const dialogs = useStore(page.dialogs)
  const pageName = useStore(page.route, (state) => state.page)
  const lesson = useStore(page.route, (state) => state.lesson)
  const navigations = useStore(page.route, (state) => state.navigations)
  const mode = useStore(page.route, modeOf)
  const { step, phase, isPreparing, hasFirstScreen, isLessonFrame } = useStore(page.layout)
  const view = useSupportedViews(run, (viewState) => shownView(viewState).name)
  const { replay, simulation } = useShown(run)
  const protocol = useRun(run, () => run.simulation?.protocol)
  const hasFigures = protocol && (detectsFailures(protocol) || spreadsRumour(protocol))
  const isComparing = useComparing(run)
  const canEdit = !isUnsupported('code', useCapabilities(run))
  const editorLine = useStore(page.editor, ({ line }) => (canEdit ? line : null))
  // biome-ignore lint/correctness/useExhaustiveDependencies: a lesson brings its own run and view.
  useEffect(() => () => page.close('editor'), [page, lesson])
  // After a reload, the user can leave a lesson before its panel has taken up the visit.
  useEffect(() => {
    if (lesson === null && visitOf(run.store.get(), 'lesson')) void run.leave('lesson')
  }, [run, lesson])
  const Content = pageName === 'playground' ? null : PAGE_COMPONENTS[pageName]
  const main = useRef<HTMLElement>(null)
  const content = useRef<HTMLElement>(null)
  useEffect(() => {
    if (navigations === 0) return
    if (page.route.get().page === 'playground') offerFocus(main.current)
    // Pausing also cancels a seek, which may be restoring the user's position.
    else if (run.controls.store.get().playing) run.controls.pause()
  }, [page, run, navigations])
  const isCutting = useStore(page.graph, ({ partition }) => partition !== null)
  useEffect(() => installShortcuts(page), [page])
  useEffect(guardDoubleClicks, [])
  useReloadAfterFailedRetry()
  /** An edit runs in the user's own run, without a test's faults. On a phone, that run is below the editor. */
  const prepareForEdit = async (): Promise<void> => {
    main.current?.scrollIntoView({ block: 'center' })
    if (!run.store.get().scenario.code) return
    const { leaveFailingRun } = await loadWithRetry(() => import('../features/lab/page/failing-run.ts'))
    await leaveFailingRun(page)
  }
  return (
    <div
      className="page"
      data-mode={mode}
      data-step={step}
      data-phase={phase}
      data-view={view}
      data-incident={replay !== null || undefined}
      data-comparing={isComparing || undefined}
      data-figures={hasFigures || undefined}
      data-editing={(editorLine !== null && !Content) || undefined}
      data-breaking={dialogs.faults !== undefined || undefined}
      data-preparing={isPreparing || undefined}
      data-lesson-frame={isLessonFrame || undefined}
    >
      <button type="button" className="skip" onClick={() => (content.current ?? main.current)?.focus()}>
        {Content ? t.skipToContent : t.skip}
      </button>
      <DownloadNotice />
      <Header run={run} />
      {Content && (
        <main key={navigations} ref={content} className="content-page" tabIndex={-1}>
          <Content run={run} />
        </main>
      )}
      {/* The playground keeps its state while it is hidden, but does no work. */}
      <Activity mode={Content ? 'hidden' : 'visible'}>
        {simulation && <ProgressBar run={simulation} />}
        {editorLine !== null && (
          <EditPane run={run} line={editorLine} beforeRun={prepareForEdit}>
            <ScriptFileButtons />
          </EditPane>
        )}
        <main ref={main} tabIndex={-1}>
          <StageHead run={run} />
          <Stage run={run} />
          {isPreparing && <p className="stage-wait">{t.later.loading}</p>}
          {replay && <ReplayFoot run={run} replay={replay} />}
          {simulation && isCutting && <PartitionBar run={simulation} />}
          {simulation && (
            <div className="stage-foot" data-hold>
              <Legend run={simulation} />
            </div>
          )}
        </main>
        <SidePanel
          run={run}
          // Two history entries can hold the same name with another position or another custom lesson.
          lesson={
            lesson === null ? null : <LessonPanel key={`${lesson} ${navigations}`} run={run} name={lesson} />
          }
        />
        {replay ? <ReplayTransport run={run} replay={replay} /> : <Transport run={simulation} />}
        {simulation ? <LiveRegion run={simulation} /> : <ReplayLiveRegion run={run} />}
      </Activity>
      {(hasFirstScreen || Content || Object.values(dialogs).some(Boolean)) && <Overlays run={run} />}
      <FileDrop />
    </div>
  )
}

/** Without a connection the editor may never arrive, so its column can be closed meanwhile. */
function EditorLoading() {
  const page = usePage()
  const { settings } = useMessages()
  return (
    <div className="edit-pane">
      <DialogLoading />
      <button type="button" className="quiet" onClick={() => page.close('editor')}>
        {settings.cancel}
      </button>
    </div>
  )
}
