/**
 * Keeps the user's stored text from a host of another origin. Any site can put the page into a hidden frame, and the
 * page may then open a script or a caption from the browser's storage by itself.
 */

import { digestOfText } from '../../sim/core/records/digest.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import type { Playground } from '../api/api.ts'
import type { Page } from '../page.ts'

/** The methods whose answer holds the run's script or its caption. */
const RETURNS_TEXT: readonly (keyof Playground)[] = ['link', 'edit', 'twin']

/** A history entry remembers this many of the host's texts. */
const MAX_HOST_TEXTS = 50

export interface StoredTextGuard {
  /** Starts noting what the frame opens for its host, so that Back does not make it look like the user's text. */
  watchHostTexts(): void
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

function createStoredTextGuard({ run, route, language }: Page): StoredTextGuard {
  let hasStoredRun = false
  let isUsed = false

  const shownTexts = (): string[] => {
    const { scenario, wantedScenario } = run.store.get()
    const texts = [scenario.code?.text, wantedScenario.code?.text, run.viewState.get().caption]
    return texts.filter((text) => typeof text === 'string')
  }
  /** Spares computing a script's digest on every change of the run. */
  const knownTexts = new Set<string>()
  const isHostText = (text: string): boolean =>
    knownTexts.has(text) || route.hostTexts().includes(digestOfText(text))
  const noteHostText = (text: string): void => {
    if (!isHostText(text))
      route.storeHostTexts([...route.hostTexts(), digestOfText(text)].slice(-MAX_HOST_TEXTS))
    knownTexts.add(text)
  }
  const refuseStoredText = (): void => {
    if (!isUsed && hasStoredRun && !shownTexts().every(isHostText))
      throw new Error(language.get().t.embed.storedText)
  }
  return {
    watchHostTexts() {
      const note = (): void => {
        if (!isUsed && !hasStoredRun) shownTexts().forEach(noteHostText)
      }
      for (const { watch } of [run.store, run.viewState]) watch(note)
      note()
    },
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
      const loaded = command === 'load' && (answer as Scenario).code
      if (loaded) noteHostText(loaded.text)
      // The stored run may have opened while the call was waiting.
      if (returnsText) refuseStoredText()
      return answer
    },
  }
}
