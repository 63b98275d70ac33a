/**
 * Keeps the user's stored text from a host of another origin. Any site can put the page into a hidden frame, and the
 * page may then open a script or a caption from the browser's storage by itself.
 */

import type { Scenario } from '../../sim/core/scenario.ts'
import type { Playground } from '../api/api.ts'
import type { Page } from '../page.ts'

/** The methods whose answer holds the run's script or its caption. */
const RETURNS_TEXT: readonly (keyof Playground)[] = ['link', 'edit', 'twin']

export interface StoredTextGuard {
  /** Call this before the page opens a run from storage without being asked by the user. */
  noteStoredRun(): void
  /** Call this when the user clicks or types in the page. */
  noteUse(): void
  /** Makes a host's call. It rejects instead of returning stored text, until the user has used the page. */
  call(command: keyof Playground, send: () => Promise<unknown>): Promise<unknown>
}

/** Whether the page has been at this history entry before. The address and the tab's snapshot may then hold the user's text. */
export function isRevisitedEntry(): boolean {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return history.state !== null || arrival?.type === 'back_forward'
}

export const storedTextGuardOf = (page: Page): StoredTextGuard => page.feature(createStoredTextGuard)

function createStoredTextGuard({ run, language }: Page): StoredTextGuard {
  let hasStoredRun = false
  let isUsed = false
  const hostScripts = new Set<string | undefined>([undefined])

  const refuseStoredText = (): void => {
    if (isUsed || !hasStoredRun) return
    const { scenario, wantedScenario } = run.store.get()
    const hasStoredScript = [scenario, wantedScenario].some(({ code }) => !hostScripts.has(code?.text))
    if (hasStoredScript || run.viewState.get().caption !== null)
      throw new Error(language.get().t.embed.storedText)
  }
  return {
    noteStoredRun() {
      hasStoredRun = true
    },
    noteUse() {
      isUsed = true
    },
    async call(command, send) {
      const returnsText = RETURNS_TEXT.includes(command)
      if (returnsText) refuseStoredText()
      const answer = await send().catch((error: unknown) => {
        // An error may quote the script, or list the settings that it declares.
        refuseStoredText()
        throw error
      })
      if (command === 'load') hostScripts.add((answer as Scenario).code?.text)
      // The stored run may have opened while the call was waiting.
      if (returnsText) refuseStoredText()
      return answer
    },
  }
}
