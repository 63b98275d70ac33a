import { ignoreSwipesOverSliders } from '../../ui/controls/slider-swipes.ts'
import { keepFocusInPage } from '../../ui/focus.ts'
import { listenToHost } from '../embed/host.ts'
import type { Page } from '../page.ts'
import { setUpPrinting } from './printing.ts'
import { setUpSessionRestore } from './session-restore.ts'
import type { TabSnapshot } from './session-snapshot.ts'
import { openLinkedRuns, syncUrl } from './url-sync.ts'

/** Starts focus, touch and print handling, URL sync, session restore and embedding. The snapshot is that of the page's address. */
export function setUpBrowser(page: Page, snapshot: TabSnapshot | null): void {
  keepFocusInPage()
  ignoreSwipesOverSliders()
  setUpPrinting(page)
  syncUrl(page, setUpSessionRestore(page, snapshot))
  openLinkedRuns(page)
  listenToHost(page, window.playground)
}
