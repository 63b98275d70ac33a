/** What the page has to do with the tab, the server and the pages around it, once it is there. */
import type { LaterMessages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import { listenToHost } from '../embed/host.ts'
import { keepAddress } from './address.ts'
import { keepForReturn } from './leaving.ts'
import { keepPage } from './offline.ts'
import { mindPrinting } from './printing.ts'
import { renewWhenParted } from './renewal.ts'

export interface Surroundings {
  /** Vouches for the address of a script of the page's own. */
  trusted(url: string): unknown
  /** The page's language at the time. */
  fetchWords(): Promise<LaterMessages>
}

/** Begins to mind all of them. */
export function mindSurroundings(run: Run, { trusted, fetchWords }: Surroundings): void {
  renewWhenParted()
  mindPrinting()
  keepAddress(run, keepForReturn(run))
  listenToHost(run, window.playground, fetchWords)
  void keepPage(trusted)
}
