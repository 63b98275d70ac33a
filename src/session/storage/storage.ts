/**
 * The page's access to browser storage. All tabs share localStorage, so a tab never writes back a copy that it
 * read earlier. It saves an update instead, which changes one part of whatever is stored by then. If storage is
 * full or disabled, the update stays in memory, shows in this tab's reads, and is retried with the next one.
 */
import { createCounter, createStore } from '../store.ts'

export type StorageArea = Pick<Storage, 'getItem' | 'setItem'>

/** Changes the storage that it is given, and nothing else. It may run many times. */
export type Update = (storage: StorageArea) => void

/** A piece of the user's work, as a file to download. */
export interface WorkFile {
  readonly name: string
  readonly text: string
  /** Whether only progress in the course is unsaved, such as a prediction, and no text that the user wrote. */
  readonly isProgress?: boolean
}

/** The updates that storage has refused, by the name of the part that each one changes. */
const pending = new Map<string, Update>()

/** The work that would be lost with this tab, by name. */
export const unsavedWork = createStore<{ readonly files: ReadonlyMap<string, () => WorkFile> }>({
  files: new Map(),
})

/** Counts the changes to stored state, by this tab and by others. */
export const storageChanges = createCounter()

// Node has no such global, and no other tabs.
globalThis.addEventListener?.('storage', storageChanges.increment)

/** Returns localStorage itself. It throws if storage is disabled. */
export const sharedStorage = (): StorageArea => localStorage

/** Returns a copy of storage with this tab's pending updates applied. It never throws. */
export function storageView(): StorageArea {
  const written = new Map<string, string>()
  const view: StorageArea = {
    getItem: (key) => written.get(key) ?? attempt(() => localStorage.getItem(key)) ?? null,
    setItem: (key, value) => void written.set(key, value),
  }
  for (const update of pending.values()) update(view)
  return view
}

/** Returns a key's JSON value, or undefined if it is missing or damaged. */
export function readJson(key: string, storage: StorageArea = storageView()): unknown {
  // Only the parser may fail silently: an update must not mistake unreadable storage for empty storage.
  const text = storage.getItem(key)
  return text === null ? undefined : attempt(() => JSON.parse(text))
}

/**
 * Saves an update, which replaces a pending one of the same name. If it holds the user's work, pass `toFile`:
 * the user is then warned for as long as it is not saved.
 */
export function save(name: string, update: Update, toFile?: () => WorkFile): void {
  pending.delete(name)
  pending.set(name, update)
  retryPending()
  reportUnsaved(name, pending.has(name) ? toFile : undefined)
  storageChanges.increment()
}

export const isPending = (name: string): boolean => pending.has(name)

/** Writes the pending updates that storage now accepts. */
export function retryPending(): void {
  for (const [name, update] of [...pending]) {
    if (!succeeds(() => update(localStorage))) continue
    pending.delete(name)
    reportUnsaved(name, undefined)
  }
}

/** Adds work to `unsavedWork`, or removes it if there is no file. */
export function reportUnsaved(name: string, toFile: (() => WorkFile) | undefined): void {
  const files = new Map(unsavedWork.get().files)
  if (toFile) files.set(name, toFile)
  else if (!files.delete(name)) return
  unsavedWork.set({ files })
}

/** Reads from sessionStorage, which belongs to this tab alone. */
export function readTabValue(key: string): string | null {
  return attempt(() => sessionStorage.getItem(key)) ?? null
}

/** Lists the keys in sessionStorage that start with `prefix`. */
export function listTabKeys(prefix: string): string[] {
  return attempt(() => Object.keys(sessionStorage).filter((key) => key.startsWith(prefix))) ?? []
}

/** Writes to sessionStorage, or removes the key with null. Returns false if the browser refuses. */
export function writeTabValue(key: string, value: string | null): boolean {
  return succeeds(() =>
    value === null ? sessionStorage.removeItem(key) : sessionStorage.setItem(key, value),
  )
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}

function succeeds(work: () => void): boolean {
  try {
    work()
    return true
  } catch {
    return false
  }
}
