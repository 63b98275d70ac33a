import '../ui/scale.css'
import './theme.css'
import './start.css'
import '../ui/base.css'
import '../ui/button.css'
import '../ui/field.css'
import { createRoot } from 'react-dom/client'
import { loadLaterMessages } from '../locales/index.ts'
import type { RunOptions } from '../run/create-run.ts'
import { openRun } from '../run/open.ts'
import { fetchParts } from '../ui/later.tsx'
import { FIRST_VIEW } from '../views/registry.ts'
import { readAddressOptions } from './address-options.ts'
import { openDoor } from './door/early-door.ts'
import { startDrawing } from './drawing-loop.ts'
import { firstPicture } from './first-picture.ts'
import { openPageLanguage } from './page-language.ts'
import { openPreferences } from './preferences.ts'
import { followHidden } from './presentation.ts'
import { Shell } from './shell.tsx'
import { readLeft } from './surroundings/left.ts'

/** The engine and the registry. They are injected so that the page imports neither. */
export interface Runtime extends Pick<RunOptions, 'registry' | 'startFleet'> {
  /** Wraps the URL of one of the page's own scripts for Trusted Types. */
  trusted(url: string): unknown
}

/** Opens the run that the URL names, installs `window.playground`, starts the drawing loop and renders the page. */
export async function startPage(root: Element, { trusted, ...cluster }: Runtime): Promise<void> {
  const { theme, looks, budgetBytes } = readAddressOptions(location.search)
  // Workers start after the first paint: it needs nothing from them, and a dozen starting threads would delay it.
  const firstPaint = firstPicture(root)
  const run = openRun(readLeft()?.fragment ?? location.hash, {
    ...cluster,
    looks: { ...looks, view: FIRST_VIEW.name },
    budgetBytes,
    after: firstPaint,
  })
  followHidden(run)
  const preferences = openPreferences(theme)
  const pageLanguage = await openPageLanguage(preferences, run.looks)
  const fetchWords = () => loadLaterMessages(pageLanguage.get().words.language)
  window.playground = openDoor(run, fetchWords)
  startDrawing(run)
  createRoot(root).render(<Shell run={run} preferences={preferences} pageLanguage={pageLanguage} />)
  await firstPaint
  const { mindSurroundings } = await import('./surroundings/surroundings.ts')
  mindSurroundings(run, { trusted, fetchWords })
  // Prefetch the lazy chunks so that nobody waits for them on first use.
  await import('../run/later-commands.ts')
  await fetchParts()
}
