/** Fills in the advisor's form from the text of a configuration. */
import { DEFAULT_QUESTION } from '../../../experiments/advisor/plan.ts'
import { readConfigInWorker } from '../../../interop/config/page/read-in-worker.ts'
import {
  type Config,
  NO_CONFIG,
  needsNaming,
  readConfig,
  readingOf,
  settingsOf,
} from '../../../interop/config/read.ts'
import type { Store } from '../../../session/store.ts'
import type { FormState } from '../form-state.ts'

/** A longer text is too slow to read at every key, so a worker reads it when typing pauses. */
const LONG_TEXT = 10_000
const TYPING_PAUSE_MS = 300

/** A text that identifies no system is read as `chosenId`'s. That choice stays while the text is edited. */
export function pasteConfig(
  forms: Store<FormState>,
  text: string,
  chosenId = forms.get().pasted?.chosenId,
): void {
  forms.get().pasted?.reading?.abort()
  if (text.trim() === '') {
    applyConfig(forms, text, NO_CONFIG)
    return
  }
  if (text.length <= LONG_TEXT) {
    applyConfig(forms, text, readConfig(text, chosenId), chosenId)
    return
  }
  const config = forms.get().pasted?.config ?? NO_CONFIG
  const reading = new AbortController()
  forms.set({ pasted: { text, config, chosenId, reading } })
  const { signal } = reading
  setTimeout(async () => {
    if (!signal.aborted) applyConfig(forms, text, await readConfigInWorker(text, signal, chosenId), chosenId)
  }, TYPING_PAUSE_MS)
}

function applyConfig(forms: Store<FormState>, text: string, config: Config, chosenId?: string): void {
  const question = forms.get().question ?? DEFAULT_QUESTION
  const { system } = readingOf(config, question.system) ? question : (config.systems[0] ?? question)
  const identifiesSystem = config.systems.length > 0 && !needsNaming(config)
  forms.set({
    pasted: { text, config, chosenId: identifiesSystem ? undefined : chosenId },
    question: { ...question, system, settings: settingsOf(config, system) },
  })
}
