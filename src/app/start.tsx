import '../ui/scale.css'
import './theme.css'
import './start.css'
import '../ui/base.css'
import '../ui/button.css'
import '../ui/field.css'
import { createRoot } from 'react-dom/client'
import { loadAllMessages } from '../locales/index.ts'
import type { RunOptions } from '../run/create-run.ts'
import { openRun } from '../run/open.ts'
import { prefetchLazyComponents } from '../ui/later.tsx'
import { DEFAULT_VIEW } from '../views/registry.ts'
import { readUrlOptions } from './address-options.ts'
import { createLazyApi } from './door/early-door.ts'
import { startDrawing } from './drawing-loop.ts'
import { afterFirstPaint } from './first-picture.ts'
import { openPageLanguage } from './page-language.ts'
import { openPreferences } from './preferences.ts'
import { syncHiddenParts } from './presentation.ts'
import { Shell } from './shell.tsx'
import { readTabSnapshot } from './surroundings/left.ts'

/** The engine and the registry. They are injected so that the page imports neither. */
export interface Runtime extends Pick<RunOptions, 'registry' | 'startEngine'> {
  /** Wraps the URL of one of the page's own scripts for Trusted Types. */
  trusted(url: string): unknown
}

/** Opens the run that the URL names, installs `window.playground`, starts the drawing loop and renders the page. */
export async function startPage(root: Element, { trusted, ...cluster }: Runtime): Promise<void> {
  const { theme, viewState, budgetBytes } = readUrlOptions(location.search)
  // Workers start after the first paint: it needs nothing from them, and a dozen starting threads would delay it.
  const firstPaint = afterFirstPaint(root)
  const run = openRun(readTabSnapshot()?.fragment ?? location.hash, {
    ...cluster,
    viewState: { ...viewState, view: DEFAULT_VIEW.name },
    budgetBytes,
    after: firstPaint,
  })
  syncHiddenParts(run)
  const preferences = openPreferences(theme)
  const pageLanguage = await openPageLanguage(preferences, run.viewState)
  const fetchWords = () => loadAllMessages(pageLanguage.get().words.language)
  window.playground = createLazyApi(run, fetchWords)
  startDrawing(run)
  createRoot(root).render(<Shell run={run} preferences={preferences} pageLanguage={pageLanguage} />)
  await firstPaint
  const { setUpBrowser } = await import('./surroundings/surroundings.ts')
  setUpBrowser(run, { trusted, fetchWords })
  // Prefetch the lazy chunks so that nobody waits for them on first use.
  await import('../run/later-commands.ts')
  await prefetchLazyComponents()
}
