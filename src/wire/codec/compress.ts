import { CLEAR, END, FIRST, MAX_CODE_BITS, MIN_CODE_BITS } from './decompress.ts'

/** The last code is never assigned: the table is cleared first. */
const FULL = (1 << MAX_CODE_BITS) - 1

/** Compresses to the same bytes as Go's compress/lzw. */
export function compress(input: Uint8Array): Uint8Array {
  const bytes: number[] = []
  const table = new Map<number, number>()
  let width = MIN_CODE_BITS
  let newest = FIRST - 1
  let bitBuffer = 0
  let bits = 0
  const write = (code: number): void => {
    bitBuffer |= code << bits
    for (bits += width; bits >= 8; bits -= 8) {
      bytes.push(bitBuffer & 0xff)
      bitBuffer >>>= 8
    }
  }
  const count = (): void => {
    newest++
    if (newest === 1 << width) width++
    if (newest < FULL) return
    write(CLEAR)
    table.clear()
    width = MIN_CODE_BITS
    newest = FIRST - 1
  }

  write(CLEAR)
  let code = input[0]
  if (code !== undefined) {
    for (const byte of input.subarray(1)) {
      const key = code * CLEAR + byte
      const longer = table.get(key)
      if (longer !== undefined) {
        code = longer
        continue
      }
      write(code)
      code = byte
      count()
      if (newest >= FIRST) table.set(key, newest)
    }
    write(code)
    count()
  }
  write(END)
  if (bits > 0) bytes.push(bitBuffer)
  return Uint8Array.from(bytes)
}
