/** Saves files from the page. */
import type { Run } from '../../../session/session.ts'

/** Saves a file through the browser's download. */
export function download(name: string, parts: readonly BlobPart[], mime: string): void {
  const url = URL.createObjectURL(new Blob([...parts], { type: mime }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  // The browser starts reading by the next task. Free the memory some time after that.
  setTimeout(() => URL.revokeObjectURL(url), 10_000)
}

/** Builds a file name from the seed and the round. */
export function runFileName({ store, player, trace }: Run, extension: string): string {
  const round = Math.floor(player.store.get().cursorTick / trace.ticksPerRound)
  return `gossip-seed-${store.get().scenario.seed}-round-${round}.${extension}`
}
