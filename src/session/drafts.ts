/** Persists script drafts and the user's own protocol in localStorage, where it is available. */
import { type Code, readCode } from '../sim/core/custom-protocol.ts'
import { taskOfSource } from './task-sources.ts'

const DRAFTS_KEY = 'gossip-playground-texts'

/** The limit on drafts of scripts that are neither a listing nor a task. The oldest is dropped. */
const MAX_IMPORTED_DRAFTS = 20

const TASK_KEY_PREFIX = 'task:'

/** By key, oldest first. */
type Drafts = Map<string, string>

/** While storage is blocked or full, the drafts last until the page is closed. */
let unstoredDrafts: Drafts | null = null

/** The student's versions of a task's script that have run on this page, each with the task's key. */
const taskVersions = new Map<string, string>()

/**
 * Returns the draft based on `origin`, or null. For a built-in listing, `origin` is the protocol's name,
 * since the listing may change; for any other script it is the source itself.
 */
export function readDraft(origin: string): string | null {
  return readDrafts().get(keyOf(origin)) ?? null
}

/** Saves a draft, or goes back to `origin` with null. */
export function saveDraft(origin: string, text: string | null): void {
  const drafts = readDrafts()
  const key = keyOf(origin)
  const draft = text ?? (taskVersions.has(origin) ? origin : null)
  // The newest draft goes last.
  drafts.delete(key)
  if (draft !== null) drafts.set(key, draft)
  const imported = [...drafts.keys()].filter((one) => one.includes('\n'))
  for (const oldest of imported.slice(0, -MAX_IMPORTED_DRAFTS)) drafts.delete(oldest)
  try {
    localStorage.setItem(DRAFTS_KEY, JSON.stringify(Object.fromEntries(drafts)))
    unstoredDrafts = null
  } catch {
    unstoredDrafts = drafts
  }
}

/**
 * Clears the draft of `origin` once it runs and is therefore in the link. A protocol's own draft is kept, and
 * updated to the newest version. So is a task's, whose link holds no script.
 */
export function settleDraft(protocol: string, origin: string, text: string): void {
  const key = keyOf(origin)
  if (key.startsWith(TASK_KEY_PREFIX)) {
    if (taskOfSource(text) === undefined) taskVersions.set(text, key)
    return
  }
  taskVersions.delete(text)
  if (origin === protocol) return
  if (readDraft(protocol) === origin) saveDraft(protocol, text)
  saveDraft(origin, null)
}

/** A task's draft is stored under the task's name, since its source may change. */
function keyOf(origin: string): string {
  const task = taskOfSource(origin)
  return task === undefined ? (taskVersions.get(origin) ?? origin) : TASK_KEY_PREFIX + task
}

function readDrafts(): Drafts {
  if (unstoredDrafts) return new Map(unstoredDrafts)
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(DRAFTS_KEY) ?? '{}')
    const texts = Object.entries(Object(stored)).filter(([, text]) => typeof text === 'string')
    return withTaskKeys(new Map(texts as [string, string][]))
  } catch {
    return new Map()
  }
}

/**
 * Renames the drafts that earlier releases stored under a task's source. If a task has several, the newest gets
 * the name, and the others wait until that one is discarded.
 */
function withTaskKeys(drafts: Drafts): Drafts {
  for (const [origin, text] of [...drafts].reverse()) {
    const task = taskOfSource(origin)
    if (task === undefined || drafts.has(TASK_KEY_PREFIX + task)) continue
    drafts.delete(origin)
    drafts.set(TASK_KEY_PREFIX + task, text)
  }
  return drafts
}

const PROTOCOL_KEY = 'gossip-playground-protocol'

/** Returns the user's most recent protocol, or null. */
export function readOwnCode(): Code | null {
  try {
    const read = readCode(JSON.parse(localStorage.getItem(PROTOCOL_KEY) ?? 'null'))
    return read.ok && read.value.declares ? read.value : null
  } catch {
    return null
  }
}

/** Saves the user's protocol: its script and declaration. */
export function saveOwnCode(code: Code): void {
  try {
    localStorage.setItem(PROTOCOL_KEY, JSON.stringify(code))
  } catch {
    // Without storage, it lasts until the page is closed.
  }
}
