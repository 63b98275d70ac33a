/**
 * Keeps what a person has done in an embedded page through a crash or a reload of its host. The tab's snapshot cannot:
 * all frames share it, and a host opens each frame at its first link again. So every frame has a backup of its own.
 * The next frame with that link offers it, and does not open it unasked, because the host expects its own run.
 */
import type { Session } from '../../session/session.ts'
import { parseRunFile, type SavedRun, serializeRunFile } from '../../session/share/file.ts'
import { listTabKeys, readTabValue, writeTabValue } from '../../session/storage/storage.ts'
import { createStore } from '../../session/store.ts'
import { digestOfText } from '../../sim/core/records/digest.ts'
import { waitForLessonToClose } from '../lessons/student-run.ts'
import { firstLinkDigest, navigate, type Route, route, routeUrl } from '../route.ts'

interface FrameBackup {
  readonly key: string
  /** Stores the run, if it was restored or has changed since a person first used the frame. */
  save(saved: SavedRun): void
}

interface StoredBackup {
  readonly place: Route
  readonly file: string
}

/** The keys of the backups that earlier frames with this link have left, oldest first. */
export const offeredBackups = createStore<{ readonly keys: readonly string[] }>({ keys: [] })

/** The backups that this frame's run includes. They stay stored until its own has been written. */
const restoredKeys: string[] = []
/** Tells the other frames with this link which backups they should not offer. */
let channel: BroadcastChannel | null = null

const ROLL_CALL = 'roll-call'
/** A frame that answers later still withdraws the offer of its backup. */
const ROLL_CALL_MS = 500

/** Starts this frame's backup, and offers the others. `restoredKey` is that of a run which the snapshot has restored. */
export function setUpFrameBackup(run: Session, restoredKey: string | undefined): FrameBackup {
  // The element names its frame, because the frame's link changes with the element's attributes.
  const link = window.name.startsWith('gossip-playground ') ? digestOfText(window.name) : firstLinkDigest()
  const prefix = `gossip-playground-backup-${link}-`
  const key = `${prefix}${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))}`
  if (restoredKey && listTabKeys(prefix).includes(restoredKey)) restoredKeys.push(restoredKey)
  offerAbandonedBackups(prefix, key)

  const isChanged = watchForChanges(run)
  return {
    key,
    save(saved) {
      if (restoredKeys.length === 0 && !isChanged()) return
      const file = serializeRunFile(saved)
      if (!file.ok) return
      const backup: StoredBackup = { place: route.get(), file: file.value }
      if (!writeTabValue(key, JSON.stringify(backup))) return
      for (const old of restoredKeys) writeTabValue(old, null)
    },
  }
}

/** Opens the offered backups beside the current run. Any that fails, or that the user declines, is offered again. */
export async function restoreBackups(run: Session): Promise<void> {
  const { keys } = offeredBackups.get()
  offeredBackups.set({ keys: [] })
  for (const key of keys) if (await restoreBackup(run, key)) restoredKeys.push(key)
  channel?.postMessage(restoredKeys)
  offeredBackups.set({ keys: keys.filter((key) => !restoredKeys.includes(key)) })
}

export function discardBackups(): void {
  const { keys } = offeredBackups.get()
  for (const key of keys) writeTabValue(key, null)
  channel?.postMessage(keys)
  offeredBackups.set({ keys: [] })
}

/** Returns a test for whether the run has changed since a person first touched the page. Moving the cursor is no change. */
function watchForChanges(run: Session): () => boolean {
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
function offerAbandonedBackups(prefix: string, ownKey: string): void {
  try {
    channel = new BroadcastChannel(prefix)
  } catch {
    // A browser that denies the frame its storage may deny this too.
    return
  }
  let abandoned = listTabKeys(prefix).filter((key) => !restoredKeys.includes(key))
  channel.onmessage = ({ data }: MessageEvent<typeof ROLL_CALL | readonly string[]>) => {
    if (data === ROLL_CALL) return channel?.postMessage([ownKey, ...restoredKeys])
    const isLeft = (key: string): boolean => !data.includes(key)
    abandoned = abandoned.filter(isLeft)
    offeredBackups.set({ keys: offeredBackups.get().keys.filter(isLeft) })
  }
  addEventListener('pagehide', () => {
    channel?.close()
    channel = null
  })
  if (restoredKeys.length > 0) channel.postMessage(restoredKeys)
  if (abandoned.length === 0) return
  channel.postMessage(ROLL_CALL)
  setTimeout(() => offeredBackups.set({ keys: abandoned.toSorted() }), ROLL_CALL_MS)
}

/** Resolves to whether nothing is left to restore. */
async function restoreBackup(run: Session, key: string): Promise<boolean> {
  const stored = readTabValue(key)
  // Another frame with this link has taken it.
  if (stored === null) return true
  const { place, file } = JSON.parse(stored) as StoredBackup
  const saved = run.reportError(parseRunFile(file, run.loadRegistry))
  if (!saved.ok) return false
  // As after a reload, the branches come first, and a lesson then finds its own among them.
  if (routeUrl(place).href !== routeUrl(route.get()).href) {
    navigate({})
    await waitForLessonToClose(run)
  }
  // The backup may come from a frame with other controls or another language.
  const { hide, language, present } = run.viewState.get()
  const viewState = { ...saved.value.viewState, hide, language, present }
  const opened = await run.openSaved({ ...saved.value, viewState })
  if (opened.ok) navigate(place)
  return opened.ok
}
