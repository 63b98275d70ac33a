/**
 * Keeps what the user has typed into a form through a reload. It stays in the tab's sessionStorage, because a pasted
 * text may hold secrets, and because two tabs may have the same form open.
 */
import { readTabValue, reportUnsaved, type WorkFile, writeTabValue } from './storage.ts'

export interface TypedWork<T> {
  /** Returns undefined if nothing is kept. */
  read(): T | undefined
  /** Keeps a value, or forgets it with undefined. */
  write(value: T | undefined): void
}

/** A longer text would leave too little of the tab's storage for its run. */
const MAX_LENGTH = 1_000_000

/**
 * Returns the place for one form or field. Its value is plain data. With `toFile`, the user is warned and offered that
 * file for as long as the value cannot be kept.
 */
export function typedWork<T>(name: string, toFile?: (value: T) => WorkFile): TypedWork<T> {
  const key = `gossip-playground-typed-${name}`
  return {
    read() {
      try {
        return JSON.parse(readTabValue(key) ?? '', readNaN)
      } catch {
        return undefined
      }
    },
    write(value) {
      const json = value === undefined ? null : JSON.stringify(value, writeNaN)
      const isKept = json !== null && json.length <= MAX_LENGTH && writeTabValue(key, json)
      // An older version must not come back as if it were the latest.
      if (!isKept) writeTabValue(key, null)
      reportUnsaved(key, isKept || value === undefined || !toFile ? undefined : () => toFile(value))
    },
  }
}

/** A form holds NaN for an invalid number, which JSON would turn into null. */
function writeNaN(_key: string, value: unknown): unknown {
  return Number.isNaN(value) ? { isNaN: true } : value
}

function readNaN(_key: string, value: unknown): unknown {
  return Object(value).isNaN === true ? Number.NaN : value
}
