/**
 * Keeps an embedded page's run through a crash. The tab's snapshot cannot: all frames share it, and a host opens each
 * frame at its first link again. So every frame has a backup of its own, which it removes when it is left. A backup
 * that outlives its frame is offered to the user. It is not opened unasked, because the host expects its own run.
 */
import type { Session } from '../../session/session.ts'
import { parseRunFile, type SavedRun, serializeRunFile } from '../../session/share/file.ts'
import { writeFragment } from '../../session/share/link.ts'
import { listTabKeys, readTabValue, writeTabValue } from '../../session/storage.ts'
import { createStore } from '../../session/store.ts'
import { firstLinkDigest, navigate, route } from '../route.ts'

export interface Backup {
  readonly key: string
  readonly saved: SavedRun
}

/** The backups that crashed frames with this link have left. */
export const offeredBackups = createStore<{ readonly backups: readonly Backup[] }>({ backups: [] })

const ROLL_CALL = 'roll-call'
/** A frame that answers later still withdraws the offer of its backup. */
const ROLL_CALL_MS = 500

/** Looks for the backups of crashed frames. Returns a function that saves this frame's. */
export function setUpFrameBackup(run: Session): (saved: SavedRun) => void {
  const prefix = `gossip-playground-backup-${firstLinkDigest()}-`
  const ownKey = prefix + crypto.getRandomValues(new Uint32Array(2)).join('-')
  const unclaimed = new Set(listTabKeys(prefix))

  // A host may show the same link twice, so running frames answer with their keys. Web Locks would need no
  // waiting, but they are missing over plain HTTP.
  const channel = new BroadcastChannel(prefix)
  channel.onmessage = ({ data }: MessageEvent<string>) => {
    if (data === ROLL_CALL) return channel.postMessage(ownKey)
    unclaimed.delete(data)
    withdrawOffer(data)
  }
  if (unclaimed.size > 0) {
    channel.postMessage(ROLL_CALL)
    setTimeout(() => {
      for (const key of unclaimed) offerBackup(run, key)
    }, ROLL_CALL_MS)
  }
  addEventListener('pagehide', () => {
    channel.close()
    writeTabValue(ownKey, null)
  })
  return (saved) => {
    const file = serializeRunFile(saved)
    if (file.ok) writeTabValue(ownKey, file.value)
  }
}

/** Opens a backup's branches beside the current run. If that fails or the user declines, the offer returns. */
export async function restoreBackup(run: Session, { key, saved }: Backup): Promise<void> {
  withdrawOffer(key)
  const opened = await run.openSaved(saved)
  if (!opened.ok) return offerBackup(run, key)
  discardBackup(key)
  if (route.get().page !== 'playground') navigate({})
}

export function discardBackup(key: string): void {
  withdrawOffer(key)
  writeTabValue(key, null)
}

function offerBackup(run: Session, key: string): void {
  const read = parseRunFile(readTabValue(key) ?? '', run.loadRegistry)
  if (!read.ok) return
  if (isShown(run, read.value)) discardBackup(key)
  else offeredBackups.set({ backups: [...offeredBackups.get().backups, { key, saved: read.value }] })
}

/** Whether the page shows all that a backup holds, as it does if nobody had touched the frame. */
function isShown(run: Session, saved: SavedRun): boolean {
  const [kept, shown] = [saved, run.saved()].map((one) =>
    writeFragment({ ...one, digest: null }, run.registry),
  )
  return saved.branches.length === 1 && kept === shown
}

function withdrawOffer(key: string): void {
  offeredBackups.set({ backups: offeredBackups.get().backups.filter((backup) => backup.key !== key) })
}
