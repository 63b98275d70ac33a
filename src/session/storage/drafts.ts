/** Persists script drafts and the user's own protocol. */

import { TASK_KEY_PREFIX, taskOfSource, withTaskKeys } from '../../migrations/task-sources.ts'
import { RULES_EDITION } from '../../sim/core/records/digest.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import {
  type Code,
  CUSTOM_PROTOCOL,
  type CustomDeclaration,
  readCode,
} from '../../sim/core/user-code/custom-protocol.ts'
import { type ReplacedText, replacedTexts, saveText } from './replaced-texts.ts'
import { readJson, type StorageArea, save, type WorkFile } from './storage.ts'

const DRAFTS_KEY = 'gossip-playground-texts'

/** The limit on drafts of scripts that are neither a listing nor a task. The oldest is dropped. */
const MAX_IMPORTED_DRAFTS = 20

/** By key, oldest first. */
type Drafts = Map<string, string>

/** The student's versions of a task's script that have run on this page, each with the task's key. */
const taskVersions = new Map<string, string>()

/**
 * Returns the `origin` of a scenario's draft. For a built-in listing it is the protocol's name, since the listing may
 * change; for any other script it is the source itself.
 */
export function draftKeyOf({ code, protocol }: Scenario): string {
  return code?.text ?? protocol
}

/** Returns the draft based on `origin`, or null. */
export function readDraft(origin: string): string | null {
  return readDrafts().get(keyOf(origin)) ?? null
}

/** Returns the versions of a draft that were overwritten, such as those of another tab. */
export function replacedDrafts(origin: string): ReplacedText[] {
  return replacedTexts().filter(({ name }) => name === nameOf(keyOf(origin)))
}

/** Saves a draft, or goes back to `origin` with null. `base` is the text before the edit. */
export function saveDraft(origin: string, text: string | null, base = readDraft(origin)): void {
  const key = keyOf(origin)
  const name = nameOf(key)
  const draft = text ?? (taskVersions.has(origin) ? origin : null)
  saveText({
    name,
    base,
    text: draft,
    read: (storage) => readDrafts(storage).get(key) ?? null,
    write: (storage) => writeDraft(storage, key, draft),
    toFile: (source) => fileOfText({ name, text: source }),
  })
}

const nameOf = (key: string): string => `${DRAFTS_KEY} ${key}`

function writeDraft(storage: StorageArea, key: string, draft: string | null): void {
  const drafts = readDrafts(storage)
  // The newest draft goes last.
  drafts.delete(key)
  if (draft !== null) drafts.set(key, draft)
  const imported = [...drafts.keys()].filter((one) => one.includes('\n'))
  for (const oldest of imported.slice(0, -MAX_IMPORTED_DRAFTS)) drafts.delete(oldest)
  storage.setItem(DRAFTS_KEY, JSON.stringify(Object.fromEntries(drafts)))
}

/**
 * Clears the draft of `origin` once it runs and is therefore in the link. A protocol's own draft is kept, and
 * updated to the newest version. So is a task's, whose link holds no script. Edits that were made after `text` become
 * its draft.
 */
export function settleDraft(protocol: string, origin: string, text: string): void {
  if (origin === text) return
  const key = keyOf(origin)
  if (key.startsWith(TASK_KEY_PREFIX)) {
    if (taskOfSource(text) === undefined) taskVersions.set(text, key)
    return
  }
  taskVersions.delete(text)
  const latest = readDraft(origin) ?? text
  if (latest !== text) saveDraft(text, latest, text)
  if (origin === protocol) return
  if (readDraft(protocol) === origin) saveDraft(protocol, text)
  saveDraft(origin, null, latest)
}

/** A task's draft is stored under the task's name, since its source may change. */
function keyOf(origin: string): string {
  const task = taskOfSource(origin)
  return task === undefined ? (taskVersions.get(origin) ?? origin) : TASK_KEY_PREFIX + task
}

function readDrafts(storage?: StorageArea): Drafts {
  const entries = Object.entries(Object(readJson(DRAFTS_KEY, storage)))
  return withTaskKeys(new Map(entries.filter(([, text]) => typeof text === 'string') as [string, string][]))
}

const PROTOCOL_KEY = 'gossip-playground-protocol'

/** Returns the user's most recent protocol, or null. */
export function readOwnCode(storage?: StorageArea): Code | null {
  const read = readCode(readJson(PROTOCOL_KEY, storage))
  return read.ok && read.value.declares ? read.value : null
}

/** Saves the user's protocol: its script and declaration. `base` is the protocol before the edit. */
export function saveOwnCode(code: Code, base: Code): void {
  saveText({
    name: PROTOCOL_KEY,
    base: comparable(base),
    text: comparable(code),
    read: (storage) => comparable(readOwnCode(storage)),
    write: (storage) => storage.setItem(PROTOCOL_KEY, JSON.stringify(code)),
    toFile: (text) => fileOfText({ name: PROTOCOL_KEY, text }),
  })
}

const EDITED_DECLARATION_KEY = 'gossip-playground-edited-declaration'

/** Whether the saved protocol's declaration is an edit of this one that has not run yet. */
export function isEditedDeclaration(declares: CustomDeclaration | undefined): boolean {
  return (
    declares !== undefined && JSON.stringify(readJson(EDITED_DECLARATION_KEY)) === JSON.stringify(declares)
  )
}

/** Saves which declaration the user has edited, or null if there is no such edit. */
export function saveEditedDeclaration(declares: CustomDeclaration | null): void {
  const text = JSON.stringify(declares)
  if (text !== JSON.stringify(readJson(EDITED_DECLARATION_KEY) ?? null))
    save(EDITED_DECLARATION_KEY, (storage) => storage.setItem(EDITED_DECLARATION_KEY, text))
}

const SETTINGS_KEY = 'gossip-playground-protocol-settings'

/** Returns the values that the user last gave their protocol's settings. They are not validated. */
export function readOwnSettings(): Readonly<Record<string, unknown>> {
  return Object(readJson(SETTINGS_KEY))
}

export function saveOwnSettings(values: object): void {
  const text = JSON.stringify(values)
  if (text !== JSON.stringify(readOwnSettings()))
    save(SETTINGS_KEY, (storage) => storage.setItem(SETTINGS_KEY, text))
}

/** Returns a protocol as JSON with its keys in a fixed order. */
function comparable(code: Code | null): string | null {
  const read = readCode(code)
  return code && JSON.stringify(read.ok ? read.value : code)
}

/** Returns a draft as a script, or the user's protocol as a scenario that the page can open. */
export function fileOfText({ name, text }: ReplacedText): WorkFile {
  if (name !== PROTOCOL_KEY) return { name: 'script.txt', text }
  const scenario = `{"rules":${RULES_EDITION},"protocol":"${CUSTOM_PROTOCOL}","code":${text}}`
  return { name: 'protocol.json', text: scenario }
}
