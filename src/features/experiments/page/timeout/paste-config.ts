/** Fills in the advisor's form from the text of a configuration. */

import type { Store } from '../../../../session/store.ts'
import { DEFAULT_QUESTION } from '../../advisor/plan.ts'
import type { System } from '../../advisor/systems.ts'
import { type Config, NO_CONFIG, needsNaming, readConfig, readingOf, settingsOf } from '../../config/read.ts'
import { readConfigInWorker } from '../../worker/read-in-worker.ts'
import type { FormState } from '../form-state.ts'

/** A longer text is too slow to read at every key, so a worker reads it when typing pauses. */
const LONG_TEXT = 10_000
const TYPING_PAUSE_MS = 300

/**
 * Reads a text and selects its system, unless the user has just `chosen` one. For a text that identifies no system, that
 * choice stays while the text is edited.
 */
export function pasteConfig(forms: Store<FormState>, text: string, chosen?: System): void {
  const chosenId = chosen?.id ?? forms.get().pasted?.chosenId
  const apply = (config: Config): void => applyConfig(forms, text, config, chosenId, chosen)
  forms.get().pasted?.reading?.abort()
  if (text.trim() === '') {
    applyConfig(forms, text, NO_CONFIG, chosen?.id, chosen)
    return
  }
  if (text.length <= LONG_TEXT) {
    apply(readConfig(text, chosenId))
    return
  }
  const config = forms.get().pasted?.config ?? NO_CONFIG
  const reading = new AbortController()
  forms.set({ pasted: { text, config, chosenId, reading } })
  const { signal } = reading
  setTimeout(async () => {
    if (!signal.aborted) apply(await readConfigInWorker(text, signal, chosenId))
  }, TYPING_PAUSE_MS)
}

function applyConfig(
  forms: Store<FormState>,
  text: string,
  config: Config,
  chosenId?: string,
  chosen?: System,
): void {
  const question = forms.get().question ?? DEFAULT_QUESTION
  const detected = readingOf(config, question.system) ? question : (config.systems[0] ?? question)
  const system = chosen ?? detected.system
  const identifiesSystem = config.systems.length > 0 && !needsNaming(config)
  forms.set({
    pasted: { text, config, chosenId: identifiesSystem ? undefined : chosenId },
    question: { ...question, system, settings: settingsOf(config, system) },
  })
}
