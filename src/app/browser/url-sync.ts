/** Keeps the page's URL in step with the run. */
import { capabilitiesOf } from '../../model/capabilities.ts'
import { pageSettings } from '../../session/page-parts.ts'
import { isRunFragment, readFragment } from '../../session/share/link.ts'
import type { Page } from '../page.ts'
import { waitForLessonToClose } from '../route.ts'
import type { SessionRestore } from './session-restore.ts'

/** The URL is updated after this much quiet, because browsers reject more than a few changes a second. */
export const URL_DEBOUNCE_MS = 400

/**
 * Keeps the URL and the tab's snapshot in step with the run, without adding history entries. Returns a function that
 * stops.
 */
export function syncUrl(
  { run, route, opening }: Page,
  { isRestored, recordFormerUrl, saveForCrash }: SessionRestore,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const writeUrl = (): void => {
    const fragment = run.fragment()
    // If the run is too long for a link, keep the last URL that a reload can read.
    const stored = fragment.ok ? fragment.value : route.runFragment()
    // Someone who copies the address during an incident must not take it for a link to the logs. The history
    // entry keeps the run for a reload.
    const shown = capabilitiesOf(run).hasScenario ? stored : ''
    if (route.runFragment() === stored && (route.get().page !== 'playground' || location.hash === shown))
      return
    recordFormerUrl(location.hash)
    route.storeRunFragment(stored, shown || location.pathname + location.search)
  }
  const write = (): void => {
    if (opening.isUnclaimed()) return
    // Until the run is restored, only the URL knows its destination.
    if (!isRestored()) schedule()
    // The history entry keeps the run to return to after a lesson.
    else if (route.get().lesson === null) writeUrl()
    // The snapshot comes second, because it is only valid for the URL that it was saved with.
    saveForCrash()
  }
  const schedule = (): void => {
    clearTimeout(timer)
    timer = setTimeout(write, URL_DEBOUNCE_MS)
  }
  const stops = [run.store, run.viewState].map(({ watch }) => watch(schedule))
  // Playback moves the cursor all the time, which would keep a fault from ever being written.
  stops.push(run.player.store.watch(() => run.player.store.get().playing || schedule()))
  // A pasted link must stay in the address until it has been opened.
  stops.push(route.watch(() => route.isSessionEntry() && schedule()))
  // A large cluster that is being restored may crash the tab before it changes anything.
  schedule()
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
}

/** Opens the run of a link within the page, such as an experiment's trial. The user's run stays as a branch. */
export function openLinkedRuns({ run, route }: Page): void {
  const open = async (fragment: string): Promise<void> => {
    await waitForLessonToClose()
    const read = run.reportError(readFragment(fragment, run.loadRegistry))
    if (!read.ok) return
    await run.openLink({
      ...read.value,
      viewState: { ...pageSettings(run.viewState.get()), ...read.value.viewState },
    })
  }
  route.watch(() => {
    const { fragment } = route.get()
    if (!isRunFragment(fragment)) return
    route.update({ fragment: '' })
    void open(fragment)
  })
}
