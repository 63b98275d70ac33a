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

/** What runs the nodes, and what a scenario may speak of: the page is made of parts that know neither by name. */
export interface Runtime extends Pick<RunOptions, 'registry' | 'startFleet'> {
  /** Vouches for the address of a script of the page's own. */
  trusted(url: string): unknown
}

/** Opens the page: the run that the address names, the door, the loop, and what is seen of them. */
export async function startPage(root: Element, { trusted, ...cluster }: Runtime): Promise<void> {
  const { theme, looks, budgetBytes } = readAddressOptions(location.search)
  // It shows nothing that the nodes have to say, and a dozen threads that start would take the processor from it.
  const pictured = firstPicture(root)
  const run = openRun(readLeft()?.fragment ?? location.hash, {
    ...cluster,
    looks: { ...looks, view: FIRST_VIEW.name },
    budgetBytes,
    after: pictured,
  })
  followHidden(run)
  const preferences = openPreferences(theme)
  const pageLanguage = await openPageLanguage(preferences, run.looks)
  const fetchWords = () => loadLaterMessages(pageLanguage.get().words.language)
  window.playground = openDoor(run, fetchWords)
  startDrawing(run)
  createRoot(root).render(<Shell run={run} preferences={preferences} pageLanguage={pageLanguage} />)
  await pictured
  const { mindSurroundings } = await import('./surroundings/surroundings.ts')
  mindSurroundings(run, { trusted, fetchWords })
  // Nobody shall have to wait for what the first picture did without.
  await import('../run/later-commands.ts')
  await fetchParts()
}
