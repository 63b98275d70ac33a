/** Saves files from the page. */
import type { Run } from '../../../session/session.ts'

const BLOCKED_EVENT = 'download-blocked'

/** Of the kinds of file that the page saves, those that Chromium accepts from a page without HTTPS. */
const ALLOWED_WITHOUT_HTTPS = /\.(txt|json|csv|png|gif|webm|mp4)$/

/** Saves a file through the browser's download. */
export function download(name: string, parts: readonly BlobPart[], mime: string): void {
  const url = URL.createObjectURL(new Blob([...parts], { type: mime }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  // The browser starts reading by the next task. Free the memory some time after that.
  setTimeout(() => URL.revokeObjectURL(url), 10_000)
  if (isBlocked(name)) window.dispatchEvent(new CustomEvent(BLOCKED_EVENT, { detail: name }))
}

/** Calls `listener` with the name of each file that waits for the user's consent. Returns a function that stops. */
export function onBlockedDownload(listener: (name: string) => void): () => void {
  const notify = (event: Event): void => listener((event as CustomEvent<string>).detail)
  window.addEventListener(BLOCKED_EVENT, notify)
  return () => window.removeEventListener(BLOCKED_EVENT, notify)
}

/** The browser does not tell the page, so this repeats its rule. */
function isBlocked(name: string): boolean {
  const isChromium = navigator.userAgent.includes('Chrome/')
  return isChromium && !window.isSecureContext && !ALLOWED_WITHOUT_HTTPS.test(name)
}

/** Builds a file name from the seed and the round. */
export function runFileName({ store, player, trace }: Run, extension: string): string {
  const round = Math.floor(player.store.get().cursorTick / trace.ticksPerRound)
  return `gossip-seed-${store.get().scenario.seed}-round-${round}.${extension}`
}
