/** The root component: the header, the page that the address names, and the open dialog. */

import { Activity, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { useCapabilities } from '../model/capabilities.ts'
import { lacksAgeChart } from '../model/simulated/ages.ts'
import { useRun, useShown } from '../model/use-run.ts'
import type { RunProps } from '../session/session.ts'
import { spreadsRumour } from '../session/subject/followed.ts'
import { detectsFailures } from '../sim/core/protocol.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import { DialogLoading } from '../ui/overlays/dialog.tsx'
import { useComparing } from '../views/compare/compare-button.tsx'
import { lazy } from '../views/lazy.tsx'
import { Legend } from '../views/legend/legend.tsx'
import { isUnsupported, shownView, useSupportedViews } from '../views/registry.ts'
import { type MenuRequest, OpenMenuContext } from '../views/requests/context-menu.ts'
import { type PartitionDraft, PartitionDraftContext } from '../views/requests/partition-draft.ts'
import { closeScriptEditor, scriptEditor } from '../views/requests/script-editor.ts'
import { TasksContext } from '../views/requests/tasks-context.ts'
import { firstScreen } from './first-screen.ts'
import { Header } from './header/header.tsx'
import { installShortcuts } from './keyboard/shortcuts.ts'
import { DownloadNotice, useReloadAfterFailedRetry } from './notices/download-notice.tsx'
import { LiveRegion, ReplayLiveRegion } from './notices/live-region.tsx'
import type { OpenDialog } from './overlays.tsx'
import { FileDrop } from './playground/share/file-drop.tsx'
import { SidePanel } from './playground/side-panel.tsx'
import { Stage } from './playground/stage/stage.tsx'
import { StageHead } from './playground/stage/stage-head.tsx'
import { ProgressBar, Transport } from './playground/transport/transport.tsx'
import { navigate, openLesson, route } from './route.ts'
import { useShellMode } from './shell-mode.ts'
import './page.css'
import './modes.css'

const ReplayFoot = lazy(async () => (await import('./playground/replay/replay-bars.tsx')).ReplayFoot)
const ReplayTransport = lazy(
  async () => (await import('./playground/replay/replay-transport.tsx')).ReplayTransport,
)
const LessonPanel = lazy(async () => (await import('./lessons/lesson-panel.tsx')).LessonPanel)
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
  async () => (await import('./playground/script/script-files.tsx')).ScriptFileButtons,
)
const PAGE_COMPONENTS = {
  lessons: lazy(async () => (await import('./lessons/lessons-page.tsx')).LessonsPage, DialogLoading),
  worksheet: lazy(async () => (await import('./lessons/exercises/worksheet.tsx')).Worksheet, DialogLoading, {
    prefetch: false,
  }),
  experiments: lazy(
    async () => (await import('./experiments/experiments-page.tsx')).ExperimentsPage,
    DialogLoading,
  ),
}

const openTasks = (): void => navigate({ page: 'lessons', at: 'tasks' })

/** Lays out the current page and tracks which dialog is open. */
export function App({ run }: RunProps) {
  const t = useMessages()
  const [open, setOpen] = useState<OpenDialog | null>(null)
  const hasFirstScreen = useStore(firstScreen, (state) => state.isLoaded)
  const page = useStore(route, (state) => state.page)
  const lesson = useStore(route, (state) => state.lesson)
  const navigations = useStore(route, (state) => state.navigations)
  const { mode, step, phase, isPreparing } = useShellMode()
  const view = useSupportedViews(run, (viewState) => shownView(viewState).name)
  const { replay, simulation } = useShown(run)
  const protocol = useRun(run, () => run.simulation?.protocol)
  const hasFigures = protocol && (detectsFailures(protocol) || spreadsRumour(protocol))
  const hasNoChart = useRun(run, () => run.simulation !== null && lacksAgeChart(run.simulation, t))
  const isComparing = useComparing(run)
  const canEdit = !isUnsupported('code', useCapabilities(run))
  const editing = useStore(scriptEditor, ({ request }) => (canEdit ? request : null))
  // biome-ignore lint/correctness/useExhaustiveDependencies: a lesson brings its own run and view.
  useEffect(() => closeScriptEditor, [lesson])
  const isBreaking = open !== null && typeof open === 'object' && 'breaking' in open
  const Page = page === 'playground' ? null : PAGE_COMPONENTS[page]
  const main = useRef<HTMLElement>(null)
  const content = useRef<HTMLElement>(null)
  const close = (): void => setOpen(null)
  useEffect(() => {
    if (navigations === 0) return
    setOpen(null)
    if (route.get().page === 'playground') main.current?.focus({ preventScroll: true })
    // Pausing also cancels a seek, which may be restoring the user's position.
    else if (run.controls.store.get().playing) run.controls.pause()
  }, [run, navigations])
  const [cut, setCut] = useState<Pick<PartitionDraft, 'sideA'> | null>(null)
  const cutting = useMemo(
    () => cut && { ...cut, setSideA: (sideA: PartitionDraft['sideA']) => setCut({ sideA }) },
    [cut],
  )
  const endCut = useCallback(() => setCut(null), [])
  const point = useCallback((pointed: MenuRequest) => setOpen({ breaking: pointed }), [])
  const openBreaking = useCallback(() => setOpen({ breaking: 'anything' }), [])
  useEffect(
    () => installShortcuts(run, { openHelp: () => setOpen('help'), openBreaking }),
    [run, openBreaking],
  )
  useReloadAfterFailedRetry()
  return (
    <OpenMenuContext value={point}>
      <div
        className="page"
        data-mode={mode}
        data-step={step}
        data-phase={phase}
        data-view={view}
        data-incident={replay !== null || undefined}
        data-comparing={isComparing || undefined}
        data-figures={hasFigures || undefined}
        data-no-chart={(hasNoChart && view === 'graph') || undefined}
        data-editing={(editing !== null && !Page) || undefined}
        data-breaking={isBreaking || undefined}
        data-preparing={isPreparing || undefined}
      >
        <button type="button" className="skip" onClick={() => (content.current ?? main.current)?.focus()}>
          {Page ? t.skipToContent : t.skip}
        </button>
        <DownloadNotice />
        <Header run={run} openSettings={() => setOpen('settings')} openHelp={() => setOpen('help')} />
        {Page && (
          <main key={navigations} ref={content} className="content-page" tabIndex={-1}>
            <Page run={run} />
          </main>
        )}
        {/* The playground keeps its state while it is hidden, but does no work. */}
        <Activity mode={Page ? 'hidden' : 'visible'}>
          {simulation && <ProgressBar run={simulation} />}
          {editing && (
            <TasksContext value={openTasks}>
              <EditPane
                run={run}
                line={editing.line}
                isPrimary={lesson === null}
                onRun={() => main.current?.scrollIntoView({ block: 'center' })}
              >
                <ScriptFileButtons run={run} />
              </EditPane>
            </TasksContext>
          )}
          <main ref={main} tabIndex={-1}>
            <StageHead run={run} openBreaking={openBreaking} />
            <PartitionDraftContext value={cutting}>
              <TasksContext value={openTasks}>
                <Stage run={run} />
              </TasksContext>
            </PartitionDraftContext>
            {isPreparing && <p className="stage-wait">{t.later.loading}</p>}
            {replay && <ReplayFoot run={run} replay={replay} />}
            {simulation && cut && (
              <PartitionBar
                run={simulation}
                sideA={cut.sideA}
                again={() => setCut({ sideA: null })}
                close={endCut}
              />
            )}
            {simulation && (
              <div className="stage-foot">
                <Legend run={simulation} />
              </div>
            )}
          </main>
          <SidePanel
            run={run}
            lesson={
              lesson === null ? null : <LessonPanel key={lesson} run={run} name={lesson} learn={openLesson} />
            }
          />
          {replay ? <ReplayTransport run={run} replay={replay} /> : <Transport run={simulation} />}
        </Activity>
        {(hasFirstScreen || open || Page) && (
          <Overlays run={run} open={open} cut={() => setCut({ sideA: null })} close={close} />
        )}
        {simulation ? <LiveRegion run={simulation} /> : <ReplayLiveRegion run={run} />}
        <FileDrop run={run} />
      </div>
    </OpenMenuContext>
  )
}

/** Without a connection the editor may never arrive, so its column can be closed meanwhile. */
function EditorLoading() {
  const { settings } = useMessages()
  return (
    <div className="edit-pane">
      <DialogLoading />
      <button type="button" className="quiet" onClick={closeScriptEditor}>
        {settings.cancel}
      </button>
    </div>
  )
}
