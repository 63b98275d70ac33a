/** Keeps the scripts that the user has replaced in the editor, whose own undo history ends when it closes. */
import { readJson, type StorageArea, save } from './storage.ts'

const KEY = 'gossip-playground-earlier-scripts'

/** For each protocol. The oldest is dropped. */
const MAX_SCRIPTS = 20

export interface EarlierScript {
  readonly protocol: string
  readonly text: string
  /** When it was replaced, in ms since 1970. */
  readonly savedAt: number
}

/** Returns a protocol's replaced scripts, newest first. */
export function earlierScripts(protocol: string): EarlierScript[] {
  return readAll().filter((script) => script.protocol === protocol)
}

export function keepEarlierScript(script: EarlierScript): void {
  const { protocol, text } = script
  const update = (storage: StorageArea): void => {
    const all = readAll(storage)
    const older = all
      .filter((one) => one.protocol === protocol && one.text !== text)
      .slice(0, MAX_SCRIPTS - 1)
    const others = all.filter((one) => one.protocol !== protocol)
    storage.setItem(KEY, JSON.stringify([script, ...older, ...others]))
  }
  save(`${KEY} ${protocol} ${text}`, update, () => ({ name: 'earlier-script.txt', text }))
}

function readAll(storage?: StorageArea): EarlierScript[] {
  const stored = readJson(KEY, storage)
  if (!Array.isArray(stored)) return []
  return stored.filter((one) => typeof one?.text === 'string' && typeof one.savedAt === 'number')
}
