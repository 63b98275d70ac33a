/** Starts the page: opens the run, renders it, runs the drawing loop, and then loads the lazy parts. */
// tokens.css declares the order of the cascade layers, so it must load before any other style sheet.
import '../ui/tokens.css'
import './theme.css'
import './start.css'
import '../ui/base.css'
import '../ui/controls/button.css'
import '../ui/controls/field.css'
import { createRoot } from 'react-dom/client'
import { loadAdapters } from '../model/read.ts'
import { OPENING } from '../session/opening.ts'
import { withHandover } from '../session/rerun/handover.ts'
import { openRun, type Run, type RunOptions } from '../session/session.ts'
import { isRunFragment } from '../session/share/link.ts'
import { ignoreSwipesOverSliders } from '../ui/controls/slider-swipes.ts'
import { loadTypeface } from '../ui/draw/typeface.ts'
import { keepFocusInPage } from '../ui/focus.ts'
import { REDUCED_MOTION } from '../ui/hooks/use-media.ts'
import { MAX_WIDTH_MD } from '../ui/layouts.ts'
import { requestPaint, startPainting } from '../ui/painters.ts'
import { prefetchLazyComponents } from '../views/lazy.tsx'
import { DEFAULT_VIEW } from '../views/registry.ts'
import { createApi } from './api/api.ts'
import { App } from './app.tsx'
import { repairPageUrl } from './browser/forwarded-url.ts'
import { hasServiceWorker, registerServiceWorker } from './browser/offline.ts'
import { setUpPrinting } from './browser/printing.ts'
import { setUpSessionRestore } from './browser/session-restore.ts'
import { readTabSnapshot, type TabSnapshot } from './browser/session-snapshot.ts'
import { surviveTranslation } from './browser/translation.ts'
import { openLinkedRuns, syncUrl } from './browser/url-sync.ts'
import { createPage } from './create-page.ts'
import { listenToHost } from './embed/host.ts'
import { isRevisitedEntry, storedTextGuardOf } from './embed/stored-text.ts'
import type { Page } from './page.ts'
import { openPageLanguage } from './page-language.ts'
import { PageProvider } from './page-provider.tsx'
import { openPreferences } from './preferences.ts'
import { createRouter } from './route.ts'
import { syncRootMode } from './shell-mode.ts'
import { readUrlOptions } from './url-options.ts'
// This comes last, because it overrides the shell's layout within the same cascade layer.
import './browser/printing.css'

/** The engine and the registry. They are injected so that the page imports neither. */
export interface Runtime extends Required<Pick<RunOptions, 'registry' | 'startEngine' | 'startPreview'>> {
  /** Wraps the URL of one of the page's own scripts for Trusted Types. */
  trusted(url: string): unknown
}

/**
 * Opens the run that the URL names, installs `window.playground`, starts the drawing loop and renders the
 * page.
 */
export async function startPage(root: Element, { trusted, ...cluster }: Runtime): Promise<void> {
  // This must be read before the router writes the history entry.
  const isRevisit = isRevisitedEntry()
  repairPageUrl()
  const { theme, viewState, budgetBytes, workers, isEmbedded } = readUrlOptions(location.search)
  const route = createRouter(window)
  const snapshot = readTabSnapshot()
  const fragment = snapshot?.fragment ?? route.runFragment()
  const isOpening = !isEmbedded && !isRunFragment(fragment)
  const linksToFullPage = isEmbedded && !isRunFragment(route.runFragment()) && route.get().lesson === null
  const run = openRun(fragment, {
    ...cluster,
    startPreview: withHandover(cluster.startPreview, cluster.startEngine),
    opening: isOpening ? OPENING : undefined,
    viewState: { ...viewState, view: DEFAULT_VIEW.name },
    budgetBytes,
    device: { cores: navigator.hardwareConcurrency, isPhone: matchMedia(MAX_WIDTH_MD).matches, workers },
    isConfirmed: snapshot !== null,
    // Dozens of starting threads would delay the first paint. The opening has only five, and its guide waits for them.
    after: isOpening ? undefined : afterFirstPaint(root),
  })
  syncRootMode(run)
  const preferences = openPreferences(theme)
  const language = await openPageLanguage(preferences, run.viewState)
  const page = createPage({ run, route, preferences, language })
  if (isOpening) page.opening.offer()
  if (isRevisit) storedTextGuardOf(page).noteStoredRun()
  page.layout.set({ linksToFullPage, isLessonFrame: isEmbedded && route.get().lesson !== null })
  // A visitor who follows a link came for that run and gets no guide.
  page.guide.set(snapshot?.guide ?? { isOpen: !isRunFragment(fragment) })
  window.playground = createApi(page)
  startDrawing(run)
  surviveTranslation(root)
  createRoot(root).render(
    <PageProvider page={page}>
      <App run={run} />
    </PageProvider>,
  )
  setUpBrowser(page, snapshot)
  // A page that is cached already must listen at once, because the browser is checking for a new version.
  const isCached = hasServiceWorker()
  if (isCached) void registerServiceWorker(trusted)
  const firstScreen = waitForFirstScreen(run).then(() => page.layout.set({ hasFirstScreen: true }))
  // Over the network, the typeface would compete with the workers.
  void (isCached ? loadTypeface() : firstScreen.then(loadTypeface))
  await firstScreen
  // Prefetch the lazy chunks so that nobody waits for them on first use.
  await loadAdapters().catch(() => undefined)
  await prefetchLazyComponents()
  // On a first visit this comes last, because the service worker downloads every file.
  if (!isCached) await registerServiceWorker(trusted)
}

/** Starts the page's only animation loop, which sleeps while the run stands still. */
function startDrawing(run: Run): void {
  const reducedMotion = matchMedia(REDUCED_MOTION)
  run.changes.watch(requestPaint)
  startPainting((elapsedMs, isSeen) => {
    if (run.controls.isMoving) requestPaint()
    run.controls.draw(elapsedMs, isSeen && !reducedMotion.matches)
  })
}

/** A hidden tab gets no animation frames, but its cluster must still start. */
const MAX_WAIT_MS = 500

/** Resolves once the element's first content is on screen, canvases included. */
function afterFirstPaint(element: Element): Promise<void> {
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      observer.disconnect()
      setTimeout(resolve, MAX_WAIT_MS)
      // The first frame shows the elements, the second what was painted on them.
      requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)))
    })
    observer.observe(element, { childList: true })
  })
}

/** Connects the running page to the browser. The snapshot is that of the address at which the page was loaded. */
function setUpBrowser(page: Page, snapshot: TabSnapshot | null): void {
  keepFocusInPage()
  ignoreSwipesOverSliders()
  setUpPrinting(page)
  // This listens first, because the restore may find that the address has changed to another link.
  openLinkedRuns(page)
  syncUrl(page, setUpSessionRestore(page, snapshot))
  listenToHost(page, window.playground)
}

/** The dialogs must load even if the workers never answer. */
const MAX_LOAD_MS = 3000

/**
 * Resolves once the cluster's workers have loaded, or the run has a question or an error for the notices. Until then,
 * nothing that can wait competes with the first screen for the network.
 */
function waitForFirstScreen({ store }: Run): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      const { status, question, error } = store.get()
      if (status === 'starting' && !question && !error) return
      unwatch()
      resolve()
    }
    const unwatch = store.watch(check)
    setTimeout(resolve, MAX_LOAD_MS)
    check()
  })
}
