/** Saves the run for a reload or a return to the page, and restores it then. */

import { withOlderVisits } from '../../migrations/older-visits.ts'
import { checkBranchLimit, rootBranch } from '../../session/branches.ts'
import { defaultScenario } from '../../session/default-scenario.ts'
import { pageSettings } from '../../session/page-parts.ts'
import { megabytesToConfirm } from '../../session/samples/limits.ts'
import { peek, type RunHandle } from '../../session/session.ts'
import { parseRunFile, type SavedRun, serializeRunFile } from '../../session/share/file.ts'
import { readTabValue } from '../../session/storage/storage.ts'
import { ok } from '../../sim/core/result.ts'
import type { Page } from '../page.ts'
import { setUpFrameBackup } from './frame-backup.ts'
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
export function setUpSessionRestore(page: Page, snapshot: TabSnapshot | null): SessionRestore {
  const { run, route } = page
  let isBack = false
  let former: readonly string[] = []
  if (snapshot?.isEditing) page.editor.set({ line: 1 })
  void (snapshot ? restoreBranches(page, snapshot) : run.opened).finally(() => {
    isBack = true
  })
  const backup = parent === window ? null : setUpFrameBackup(page, snapshot?.backupKey)
  let isOpeningAnotherLink = false
  let attemptsToLeave = 0
  openPastedLinks(page, () => {
    isOpeningAnotherLink = true
    attemptsToLeave = 0
    location.reload()
  })
  addEventListener('beforeunload', () => {
    // A second attempt means that the user was asked about that reload, and chose to stay.
    if (++attemptsToLeave > 1) isOpeningAnotherLink = false
  })
  addEventListener('pagehide', () => {
    const backupKey = backup?.key
    if (isOpeningAnotherLink || page.opening.isUnclaimed()) clearTabSnapshot()
    else if (isBack) saveSession(page, { former, backupKey })
    // Left again before the restore finished: keep the earlier snapshot, or else just the link.
    else if (snapshot !== null)
      writeTabSnapshot({ ...snapshot, address: location.hash, guide: page.guide.get(), backupKey })
    else clearTabSnapshot()
    backup?.save({ ...run.saved(), tick: reachedTick(run) })
  })
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted) return
    // The page came from the back/forward cache, but its workers were stopped when it was left.
    const fragment = run.fragment()
    if (fragment.ok && route.get().lesson === null && !page.opening.isUnclaimed())
      route.storeRunFragment(fragment.value)
    location.reload()
  })
  return {
    isRestored: () => isBack,
    recordFormerUrl(address) {
      former = [...former, address].slice(-MAX_FORMER_URLS)
    },
    saveForCrash() {
      const { wantedScenario, branches } = run.store.get()
      const isLarge = megabytesToConfirm(wantedScenario, run.registry, run.device) !== null
      if (backup) {
        const place = isLarge && branches.length > 1 ? smallCluster(run) : null
        backup.save({ ...run.saved(), tick: reachedTick(run), ...place })
      } else if (isLarge) saveLargeCluster(page, former)
      else if (isBack) saveSession(page, { former }, { tick: reachedTick(run) })
    },
  }
}

/** The file also contains the run that the URL has already opened. */
async function restoreBranches({ run, route }: Page, { file, visits }: TabSnapshot): Promise<unknown> {
  const read = file ? run.reportError(parseRunFile(file, run.loadRegistry)) : ok(run.saved())
  if (!read.ok) return
  const saved = visits
    ? { ...read.value, visits }
    : withOlderVisits(read.value, route.get().lesson !== null, readTabValue)
  return file || saved.visits?.length ? run.openSaved(saved, true) : run.opened
}

/** A round that has not been reached yet may be the one that crashes the tab. */
function reachedTick(run: RunHandle): number {
  const { scenario, wantedScenario } = run.store.get()
  return scenario === wantedScenario ? Math.min(peek(run).wantedTick, run.player.store.get().cursorTick) : 0
}

/** An added branch to reopen on, because a large cluster may crash the tab again. Null if there is no room for it. */
function smallCluster(run: RunHandle): Partial<SavedRun> | null {
  const { branches } = run.saved()
  if (!checkBranchLimit(branches).ok) return null
  const small = rootBranch(branches.length, defaultScenario(run.registry))
  const now = run.viewState.get()
  return {
    branches: [...branches, small],
    branch: small.id,
    scenario: small.scenario,
    tick: 0,
    digest: null,
    viewState: { ...pageSettings(now), caption: now.caption },
  }
}

/**
 * A link asks before it starts a cluster that needs much memory, but a snapshot does not. So this leaves the run to the
 * URL, or else saves its branches behind a small cluster.
 */
function saveLargeCluster(page: Page, former: readonly string[]): void {
  const { run } = page
  const needsFile = run.store.get().branches.length > 1 || !run.fragment().ok
  const place = needsFile ? smallCluster(run) : null
  if (!place || !saveSession(page, { former }, place)) clearTabSnapshot()
}

/** Saves all branches, at the current place unless another is given. Returns whether their file was stored. */
function saveSession(
  page: Page,
  extras: Pick<TabSnapshot, 'former' | 'backupKey'>,
  place: Partial<SavedRun> = {},
): boolean {
  const { run, route } = page
  const fragment = run.fragment(place)
  const saved = { ...run.saved(), ...place }
  const written = saved.branches.length > 1 || !fragment.ok ? serializeRunFile(saved) : null
  return writeTabSnapshot({
    ...extras,
    address: location.hash,
    fragment: fragment.ok ? fragment.value : location.hash,
    file: written?.ok ? written.value : null,
    visits: written?.ok === false ? [] : run.store.get().visits,
    guide: page.guide.get(),
    isEditing: route.get().lesson === null && page.editor.get().line !== null,
  })
}
