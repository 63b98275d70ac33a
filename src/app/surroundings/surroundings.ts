import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import { listenToHost } from '../embed/host.ts'
import { keepAddress } from './address.ts'
import { keepForReturn } from './leaving.ts'
import { keepPage } from './offline.ts'
import { mindPrinting } from './printing.ts'
import { renewWhenParted } from './renewal.ts'

export interface Surroundings {
  /** Wraps the URL of one of the page's own scripts for Trusted Types. */
  trusted(url: string): unknown
  /** Loads the messages in the page's current language. */
  fetchWords(): Promise<Messages>
}

/** Starts reloading on new versions, print handling, URL sync, session restore, embedding and offline caching. */
export function mindSurroundings(run: Run, { trusted, fetchWords }: Surroundings): void {
  renewWhenParted()
  mindPrinting()
  keepAddress(run, keepForReturn(run))
  listenToHost(run, window.playground, fetchWords)
  void keepPage(trusted)
}
