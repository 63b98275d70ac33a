/** Fills in the advisor's form from the text of a configuration. */
import { DEFAULT_QUESTION } from '../../../experiments/advisor/plan.ts'
import { readConfigInWorker } from '../../../interop/config/page/read-in-worker.ts'
import { type Config, NO_CONFIG, readConfig, settingsOf } from '../../../interop/config/read.ts'
import { formState } from '../form-state.ts'

/** A longer text is too slow to read at every key, so a worker reads it when typing pauses. */
const LONG_TEXT = 20_000
const TYPING_PAUSE_MS = 300

let reading = new AbortController()

/** A text that identifies no system is read as `chosenId`'s. That choice stays while the text is edited. */
export function pasteConfig(text: string, chosenId = formState.get().pasted?.chosenId): void {
  reading.abort()
  if (text.trim() === '') {
    applyConfig(text, NO_CONFIG)
    return
  }
  if (text.length <= LONG_TEXT) {
    applyConfig(text, readConfig(text, chosenId), chosenId)
    return
  }
  const config = formState.get().pasted?.config ?? NO_CONFIG
  formState.set({ pasted: { text, config, chosenId, isReading: true } })
  reading = new AbortController()
  const { signal } = reading
  setTimeout(async () => {
    if (!signal.aborted) applyConfig(text, await readConfigInWorker(text, signal, chosenId), chosenId)
  }, TYPING_PAUSE_MS)
}

function applyConfig(text: string, config: Config, chosenId?: string): void {
  const question = formState.get().question ?? DEFAULT_QUESTION
  const { system } =
    config.systems.find((one) => one.system === question.system) ?? config.systems[0] ?? question
  const identifiesSystem =
    config.systems.length > 0 && !config.warnings.some(({ code }) => code === 'assumed')
  formState.set({
    pasted: { text, config, chosenId: identifiesSystem ? undefined : chosenId, isReading: false },
    question: { ...question, system, settings: settingsOf(config, system) },
  })
}
