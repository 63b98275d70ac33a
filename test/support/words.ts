/** The low word of an integer that may be negative or wider than 32 bits. */
export function lowWord(ms: number): number {
  return ms >>> 0
}

export function highWord(ms: number): number {
  return Math.floor(ms / 4294967296) >>> 0
}
