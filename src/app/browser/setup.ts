/** Connects the running page to the browser: URL, session restore, printing and embedding. */
import { ignoreSwipesOverSliders } from '../../ui/controls/slider-swipes.ts'
import { keepFocusInPage } from '../../ui/focus.ts'
import { listenToHost } from '../embed/host.ts'
import type { Page } from '../page.ts'
import { setUpPrinting } from './printing.ts'
import { setUpSessionRestore } from './session-restore.ts'
import type { TabSnapshot } from './session-snapshot.ts'
import { openLinkedRuns, syncUrl } from './url-sync.ts'

/** The snapshot is that of the address at which the page was loaded. */
export function setUpBrowser(page: Page, snapshot: TabSnapshot | null): void {
  keepFocusInPage()
  ignoreSwipesOverSliders()
  setUpPrinting(page)
  syncUrl(page, setUpSessionRestore(page, snapshot))
  openLinkedRuns(page)
  listenToHost(page, window.playground)
}
