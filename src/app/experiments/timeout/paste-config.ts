/** Fills in the advisor's form from the text of a configuration. */
import { DEFAULT_QUESTION } from '../../../experiments/advisor/plan.ts'
import { readConfigInWorker } from '../../../interop/config/page/read-in-worker.ts'
import { type Config, NO_CONFIG, readConfig, settingsOf } from '../../../interop/config/read.ts'
import { formState } from '../form-state.ts'

/** A longer text is too slow to read at every key, so a worker reads it when typing pauses. */
const LONG_TEXT = 20_000
const TYPING_PAUSE_MS = 300

let reading = new AbortController()

export function pasteConfig(text: string, chosenId?: string): void {
  reading.abort()
  if (text.length <= LONG_TEXT) {
    applyConfig(text, text.trim() === '' ? NO_CONFIG : readConfig(text, chosenId))
    return
  }
  formState.set({ pasted: { text, config: formState.get().pasted?.config ?? NO_CONFIG, isReading: true } })
  reading = new AbortController()
  const { signal } = reading
  setTimeout(async () => {
    if (!signal.aborted) applyConfig(text, await readConfigInWorker(text, signal, chosenId))
  }, TYPING_PAUSE_MS)
}

function applyConfig(text: string, config: Config): void {
  const question = formState.get().question ?? DEFAULT_QUESTION
  const { system } =
    config.systems.find((one) => one.system === question.system) ?? config.systems[0] ?? question
  formState.set({
    pasted: { text, config, isReading: false },
    question: { ...question, system, settings: settingsOf(config, system) },
  })
}
