/** Saves the run for a reload or a return to the page, and restores it then. */

import { rootBranch } from '../../session/branches.ts'
import { megabytesToConfirm } from '../../session/samples/limits.ts'
import { defaultScenario, type Run } from '../../session/session.ts'
import { type SavedRun, serializeRunFile } from '../../session/share/file.ts'
import { openFile } from '../../session/share/saving.ts'
import { scriptEditor } from '../../views/requests/script-editor.ts'
import { isUnclaimed } from '../opening.ts'
import { guideState } from '../playground/guide/guide-state.ts'
import { route, storeRunFragment } from '../route.ts'
import { openPastedLinks } from './pasted-link.ts'
import { clearTabSnapshot, type TabSnapshot, writeTabSnapshot } from './session-snapshot.ts'

/** How many replaced URLs still restore the run. */
const MAX_FORMER_URLS = 4

/** What the URL writer needs from session restore. */
export interface SessionRestore {
  /** Whether the run has reached the linked or the saved position. */
  isRestored(): boolean
  /** Records a URL that is about to be replaced. */
  recordFormerUrl(address: string): void
  /** Saves the session now. A tab that crashes or is discarded gets no `pagehide` event. */
  saveForCrash(): void
}

/** Restores the saved branches and the editor, and saves the session whenever the page is left. */
export function setUpSessionRestore(run: Run, snapshot: TabSnapshot | null): SessionRestore {
  let isBack = false
  let former: readonly string[] = []
  if (snapshot?.isEditing) scriptEditor.set({ request: { line: 1 } })
  // The file also contains the run that the URL has already opened.
  void (snapshot?.file ? openFile(run, snapshot.file, true) : run.opened).finally(() => {
    isBack = true
  })
  let isOpeningAnotherLink = false
  let attemptsToLeave = 0
  openPastedLinks(run, () => {
    isOpeningAnotherLink = true
    attemptsToLeave = 0
    location.reload()
  })
  addEventListener('beforeunload', () => {
    // A second attempt means that the user was asked about that reload, and chose to stay.
    if (++attemptsToLeave > 1) isOpeningAnotherLink = false
  })
  addEventListener('pagehide', () => {
    if (isOpeningAnotherLink || isUnclaimed(run)) clearTabSnapshot()
    else if (isBack) saveSession(run, former)
    // Left again before the restore finished: keep the earlier snapshot, or else just the link.
    else if (snapshot !== null) writeTabSnapshot({ ...snapshot, address: location.hash })
    else clearTabSnapshot()
  })
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted) return
    // The page came from the back/forward cache, but its workers were stopped when it was left.
    const fragment = run.fragment()
    if (fragment.ok && route.get().lesson === null && !isUnclaimed(run)) storeRunFragment(fragment.value)
    location.reload()
  })
  return {
    isRestored: () => isBack,
    recordFormerUrl(address) {
      former = [...former, address].slice(-MAX_FORMER_URLS)
    },
    saveForCrash() {
      // The frames of a tab share one snapshot, which another frame may not have read yet.
      if (parent !== window) return
      const place = placeAfterCrash(run)
      if (place) saveSession(run, former, place)
      else clearTabSnapshot()
    },
  }
}

/** Returns where to reopen after a crash, away from what may have caused it. Null leaves that to the URL. */
function placeAfterCrash(run: Run): Partial<SavedRun> | null {
  const { scenario, wantedScenario } = run.store.get()
  if (megabytesToConfirm(wantedScenario, run.registry, run.device) === null) {
    const reachedTick = scenario === wantedScenario ? run.player.store.get().cursorTick : 0
    return { tick: Math.min(run.wantedTick, reachedTick) }
  }
  // A link asks before it starts so large a cluster. A snapshot does not, so it opens on a small one.
  const { branches } = run.saved()
  if (branches.length === 1 && run.fragment().ok) return null
  const small = rootBranch(branches.length, defaultScenario(run.registry))
  const { hide, language, present } = run.viewState.get()
  return {
    branches: [...branches, small],
    branch: small.id,
    scenario: small.scenario,
    tick: 0,
    digest: null,
    viewState: { hide, language, present },
  }
}

/** Saves all branches, at the current place unless another is given. */
function saveSession(run: Run, former: readonly string[], place: Partial<SavedRun> = {}): void {
  const fragment = run.fragment(place)
  const saved = { ...run.saved(), ...place }
  const written = saved.branches.length > 1 || !fragment.ok ? serializeRunFile(saved) : null
  writeTabSnapshot({
    address: location.hash,
    former,
    fragment: fragment.ok ? fragment.value : location.hash,
    file: written?.ok ? written.value : null,
    guide: guideState.get(),
    isEditing: route.get().lesson === null && scriptEditor.get().request !== null,
  })
}
