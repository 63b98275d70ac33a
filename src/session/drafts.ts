/** Persists script drafts and the user's own protocol in localStorage, where it is available. */
import { type Code, readCode } from '../sim/core/custom-protocol.ts'

const DRAFTS_KEY = 'gossip-playground-texts'

/** The limit on drafts of scripts that are not a built-in listing. The oldest is dropped. */
const MAX_IMPORTED_DRAFTS = 20

type Drafts = Readonly<Record<string, string>>

/** While storage is blocked or full, the drafts last until the page is closed. */
let unstoredDrafts: Drafts | null = null

/**
 * Returns the draft based on `origin`, or null. For a built-in listing, `origin` is the protocol's name,
 * since the listing may change; for any other script it is the source itself.
 */
export function readDraft(origin: string): string | null {
  const drafts = readDrafts()
  return Object.hasOwn(drafts, origin) ? (drafts[origin] ?? null) : null
}

/** Saves a draft, or deletes it with null. */
export function saveDraft(origin: string, text: string | null): void {
  const { [origin]: _, ...others } = readDrafts()
  const drafts = Object.entries(text === null ? others : { ...others, [origin]: text })
  const isForeign = ([began]: readonly [string, string]): boolean => began.includes('\n')
  const foreign = drafts.filter(isForeign).slice(-MAX_IMPORTED_DRAFTS)
  const own = drafts.filter((draft) => !isForeign(draft))
  const all = Object.fromEntries([...own, ...foreign])
  try {
    localStorage.setItem(DRAFTS_KEY, JSON.stringify(all))
    unstoredDrafts = null
  } catch {
    unstoredDrafts = all
  }
}

/**
 * Clears the draft of `origin` once it runs and is therefore in the link. A protocol's own draft is kept, and
 * updated to the newest version.
 */
export function settleDraft(protocol: string, origin: string, text: string): void {
  if (origin === protocol) return
  if (readDraft(protocol) === origin) saveDraft(protocol, text)
  saveDraft(origin, null)
}

function readDrafts(): Drafts {
  if (unstoredDrafts) return unstoredDrafts
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(DRAFTS_KEY) ?? '{}')
    const texts = Object.entries(Object(stored)).filter(([, text]) => typeof text === 'string')
    return Object.fromEntries(texts) as Drafts
  } catch {
    return {}
  }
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
