/** Saves texts so that an edit never destroys a version that its author has not seen, such as another tab's. */

import { isPending, readJson, type StorageArea, save, type WorkFile } from './storage.ts'

const KEY = 'gossip-playground-replaced-texts'

/** The limit on replaced versions of one text. The oldest is dropped. */
const MAX_VERSIONS = 20

/** A stored version that an edit overwrote. It is kept until the user discards it, or newer ones displace it. */
export interface ReplacedText {
  /** The name of the text that it is a version of. */
  readonly name: string
  readonly text: string
}

interface TextEdit {
  readonly name: string
  /** The version that the user changed. */
  readonly base: string | null
  /** The new version, or null to delete the text. */
  readonly text: string | null
  read(storage: StorageArea): string | null
  write(storage: StorageArea): void
  toFile(text: string): WorkFile
}

/** By name, the base of the first edit that is still pending. Storage has seen none of the later ones. */
const pendingBases = new Map<string, string | null>()

/** Saves an edit. If storage holds neither its base nor its result, that version is kept first. */
export function saveText({ name, base, text, read, write, toFile }: TextEdit): void {
  if (!isPending(name)) pendingBases.set(name, base)
  const expected = [null, base, text, pendingBases.get(name)]
  const update = (storage: StorageArea): void => {
    const stored = read(storage)
    if (stored !== null && !expected.includes(stored)) {
      const replaced = { name, text: stored }
      const all = [...allExcept(replaced, storage), replaced]
      const dropped = all.filter((one) => one.name === name).slice(0, -MAX_VERSIONS)
      storage.setItem(KEY, JSON.stringify(all.filter((one) => !dropped.includes(one))))
    }
    write(storage)
  }
  save(name, update, text === null ? undefined : () => toFile(text))
  if (!isPending(name)) pendingBases.delete(name)
}

/** Returns the replaced versions of all texts, oldest first. */
export function replacedTexts(storage?: StorageArea): ReplacedText[] {
  const stored = readJson(KEY, storage)
  if (!Array.isArray(stored)) return []
  return stored.filter((entry) => typeof entry?.name === 'string' && typeof entry.text === 'string')
}

export function discardReplaced(replaced: ReplacedText): void {
  save(`${KEY} ${replaced.name} ${replaced.text}`, (storage) =>
    storage.setItem(KEY, JSON.stringify(allExcept(replaced, storage))),
  )
}

function allExcept({ name, text }: ReplacedText, storage: StorageArea): ReplacedText[] {
  return replacedTexts(storage).filter((other) => other.name !== name || other.text !== text)
}
