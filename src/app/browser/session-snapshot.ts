/** Stores a snapshot of the tab's run in sessionStorage. */

import type { Visit } from '../../session/state.ts'
import { readTabValue, writeTabValue } from '../../session/storage/storage.ts'
import type { GuideState } from '../playground/guide/guide-state.ts'

/**
 * What a tab showed last, for a return or a reload. The URL lags during playback and holds only
 * one branch, so it is just the fallback for browsers without storage.
 */
export interface TabSnapshot {
  /**
   * The URL without its fragment. It differs for a lesson and for another copy of the page on the same host.
   */
  readonly place: string
  /** The fragment that was in the URL. */
  readonly address: string
  /**
   * The few fragments before that. A reload uses the URL from when it began, while the old page may still
   * change it.
   */
  readonly former?: readonly string[]
  /** The fragment for the moment of saving. */
  readonly fragment: string
  /** The run as a file, if it has several branches or is too long for a link. */
  readonly file: string | null
  /** The next two are missing from the snapshots of earlier releases. */
  readonly guide?: GuideState
  readonly visits?: readonly Visit[]
  /** Whether the editor was open, outside a lesson. */
  readonly isEditing?: boolean
  /** Where a frame has backed up the same run. */
  readonly backupKey?: string | undefined
}

const KEY = 'gossip-playground-left'

/** The page's URL without the fragment. */
const currentPath = (): string => location.pathname + location.search

/** Returns the snapshot saved for this URL; null on a fresh navigation. */
export function readTabSnapshot(): TabSnapshot | null {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (arrival?.type === 'navigate') return null
  try {
    const snapshot = JSON.parse(readTabValue(KEY) ?? 'null') as TabSnapshot | null
    if (snapshot?.place !== currentPath()) return null
    return [snapshot.address, snapshot.fragment, ...(snapshot.former ?? [])].includes(location.hash)
      ? snapshot
      : null
  } catch {
    return null
  }
}

/** Removes the snapshot. */
export function clearTabSnapshot(): void {
  writeTabValue(KEY, null)
}

/** Stores the snapshot, if the browser allows it. Returns whether that included a file. */
export function writeTabSnapshot(snapshot: Omit<TabSnapshot, 'place'>): boolean {
  const isStored = writeTabValue(KEY, JSON.stringify({ ...snapshot, place: currentPath() }))
  // If it is too large, retry without the other branches. The URL remains as the fallback.
  if (!isStored && snapshot.file !== null)
    writeTabSnapshot({ ...snapshot, file: null, visits: [], backupKey: undefined })
  return isStored && snapshot.file !== null
}
