/** Keeps the page's URL in step with the run. */
import type { Run } from '../../session/session.ts'
import { dialogOf } from '../../session/share/link.ts'
import type { SessionRestore } from './session-restore.ts'

/** The URL is updated after this much quiet, because browsers reject more than a few changes a second. */
export const URL_DEBOUNCE_MS = 400

/** Keeps the URL in step with the run, without adding history entries. Returns a function that stops. */
export function syncUrl(run: Run, { isRestored, recordFormerUrl }: SessionRestore): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const write = (): void => {
    // A lesson has its own URL, and the run to return to afterwards keeps its fragment.
    if (new URLSearchParams(location.search).has('lesson')) return
    // So do an experiment and a large cluster while their dialog is open.
    if (dialogOf(location.hash)) return
    // Until the run is restored, only the URL knows its destination.
    if (!isRestored()) {
      schedule()
      return
    }
    const fragment = run.fragment()
    // If the run is too long for a link, keep the last URL that a reload can read.
    if (!fragment.ok || location.hash === fragment.value) return
    recordFormerUrl(location.hash)
    history.replaceState(null, '', fragment.value)
  }
  const schedule = (): void => {
    clearTimeout(timer)
    // During playback the URL would always be out of date.
    if (!run.player.store.get().playing) timer = setTimeout(write, URL_DEBOUNCE_MS)
  }
  const stops = [run.store, run.player.store, run.viewState].map(({ watch }) => watch(schedule))
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
}
