/** Connects the running page to the browser: URL, session restore, printing and embedding. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ignoreSwipesOverSliders } from '../../ui/controls/slider-swipes.ts'
import { keepFocusInPage } from '../../ui/focus.ts'
import { listenToHost } from '../embed/host.ts'
import { setUpPrinting } from './printing.ts'
import { setUpSessionRestore } from './session-restore.ts'
import type { TabSnapshot } from './session-snapshot.ts'
import { openLinkedRuns, syncUrl } from './url-sync.ts'

interface BrowserSetup {
  /** Returns the messages in the page's current language. */
  getMessages(): Messages
  /** The snapshot for the address at which the page was loaded. */
  readonly snapshot: TabSnapshot | null
}

/** Starts focus, touch and print handling, URL sync, session restore and embedding. */
export function setUpBrowser(run: Run, { getMessages, snapshot }: BrowserSetup): void {
  keepFocusInPage()
  ignoreSwipesOverSliders()
  setUpPrinting()
  syncUrl(run, setUpSessionRestore(run, snapshot))
  openLinkedRuns(run)
  listenToHost(run, window.playground, getMessages)
}
