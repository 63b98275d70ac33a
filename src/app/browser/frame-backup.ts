/**
 * Keeps what a person has done in an embedded page through a crash or a reload of its host. The tab's snapshot cannot:
 * all frames share it, and a host opens each frame at its first link again. So every frame has a backup of its own.
 * The next frame with that link offers it, and does not open it unasked, because the host expects its own run.
 */

import { withOlderVisits } from '../../migrations/older-visits.ts'
import { pageSettings } from '../../session/page-parts.ts'
import type { SessionHandle } from '../../session/session.ts'
import { parseRunFile, type SavedRun, serializeRunFile } from '../../session/share/file.ts'
import { listTabKeys, readTabValue, writeTabValue } from '../../session/storage/storage.ts'
import { digestOfText } from '../../sim/core/records/digest.ts'
import type { Page } from '../page.ts'
import { type Route, routeUrl, waitForLessonToClose } from '../route.ts'

interface FrameBackup {
  readonly key: string
  /** Stores the run, if it was restored or has changed since a person first used the frame. */
  save(saved: SavedRun): void
}

interface StoredBackup extends Pick<SavedRun, 'visits'> {
  readonly place: Route
  readonly file: string
}

const ROLL_CALL = 'roll-call'
/** A frame that answers later still withdraws the offer of its backup. */
const ROLL_CALL_MS = 500

/** Starts this frame's backup, and offers the others. `restoredKey` is that of a run which the snapshot has restored. */
export function setUpFrameBackup(page: Page, restoredKey: string | undefined): FrameBackup {
  // The element names its frame, because the frame's link changes with the element's attributes.
  const link = window.name.startsWith('gossip-playground ') ? digestOfText(window.name) : page.route.firstLink
  const prefix = `gossip-playground-backup-${link}-`
  const key = `${prefix}${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))}`
  /** The backups that this frame's run includes. They stay stored until its own has been written. */
  const restoredKeys = listTabKeys(prefix).filter((stored) => stored === restoredKey)
  offerAbandonedBackups(page, prefix, key, restoredKeys)

  const isChanged = watchForChanges(page.run)
  return {
    key,
    save(saved) {
      if (restoredKeys.length === 0 && !isChanged()) return
      const file = serializeRunFile(saved)
      if (!file.ok) return
      const { visits } = page.run.store.get()
      const backup: StoredBackup = { place: page.route.get(), file: file.value, visits }
      if (!writeTabValue(key, JSON.stringify(backup))) return
      for (const old of restoredKeys) writeTabValue(old, null)
    },
  }
}

/** Returns a test for whether the run has changed since a person first touched the page. Moving the cursor is no change. */
function watchForChanges(run: SessionHandle): () => boolean {
  const work = (): readonly unknown[] => {
    const { wantedScenario, branches } = run.store.get()
    const { caption, twin } = run.viewState.get()
    return [wantedScenario, branches, caption, twin]
  }
  let untouched: readonly unknown[] | null = null
  const onInput = (): void => {
    untouched ??= work()
  }
  for (const type of ['pointerdown', 'click', 'keydown', 'input', 'drop'])
    addEventListener(type, onInput, { capture: true })
  return () => untouched !== null && work().some((part, at) => part !== untouched?.[at])
}

/** A host may show the same link twice, so the frames that still run answer a roll call with their keys. */
function offerAbandonedBackups(page: Page, prefix: string, ownKey: string, restoredKeys: string[]): void {
  /** Tells the other frames with this link which backups they should not offer. */
  let channel: BroadcastChannel | null
  try {
    channel = new BroadcastChannel(prefix)
  } catch {
    // A browser that denies the frame its storage may deny this too.
    return
  }
  /** The keys on offer, oldest first. */
  let offered: readonly string[] = []
  const offer = (keys: readonly string[]): void => {
    offered = keys
    page.backups.set({ offer: keys.length === 0 ? null : { count: keys.length, restore, discard } })
  }
  /** Opens the backups beside the current run. Any that fails, or that the user declines, is offered again. */
  const restore = async (): Promise<void> => {
    const keys = offered
    offer([])
    for (const key of keys) if (await restoreBackup(page, key)) restoredKeys.push(key)
    channel?.postMessage(restoredKeys)
    offer(keys.filter((key) => !restoredKeys.includes(key)))
  }
  const discard = (): void => {
    for (const key of offered) writeTabValue(key, null)
    channel?.postMessage(offered)
    offer([])
  }

  let abandoned = listTabKeys(prefix).filter((key) => !restoredKeys.includes(key))
  channel.onmessage = ({ data }: MessageEvent<typeof ROLL_CALL | readonly string[]>) => {
    if (data === ROLL_CALL) return channel?.postMessage([ownKey, ...restoredKeys])
    const isLeft = (key: string): boolean => !data.includes(key)
    abandoned = abandoned.filter(isLeft)
    offer(offered.filter(isLeft))
  }
  addEventListener('pagehide', () => {
    channel?.close()
    channel = null
  })
  if (restoredKeys.length > 0) channel.postMessage(restoredKeys)
  if (abandoned.length === 0) return
  channel.postMessage(ROLL_CALL)
  setTimeout(() => offer(abandoned.toSorted()), ROLL_CALL_MS)
}

/** Resolves to whether nothing is left to restore. */
async function restoreBackup({ run, route }: Page, key: string): Promise<boolean> {
  const stored = readTabValue(key)
  // Another frame with this link has taken it.
  if (stored === null) return true
  const { place, file, visits } = JSON.parse(stored) as StoredBackup
  const saved = run.reportError(parseRunFile(file, run.loadRegistry))
  if (!saved.ok) return false
  // As after a reload, the branches come first, and a lesson then finds its own among them.
  if (routeUrl(place).href !== routeUrl(route.get()).href) {
    route.navigate({})
    await waitForLessonToClose()
  }
  // The backup may come from a frame with other controls or another language.
  const viewState = { ...saved.value.viewState, ...pageSettings(run.viewState.get()) }
  const whole = visits
    ? { ...saved.value, visits }
    : withOlderVisits(saved.value, place.lesson !== null, readTabValue)
  const opened = await run.openSaved({ ...whole, viewState })
  if (opened.ok) route.navigate(place)
  return opened.ok
}
