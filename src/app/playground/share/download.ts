/** Saves files from the page. */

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
export function runFileName(seed: number, round: number, extension: string): string {
  return `gossip-seed-${seed}-round-${round}.${extension}`
}
