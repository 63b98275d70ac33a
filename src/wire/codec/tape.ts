/** A contiguous buffer for a stream's bytes. It grows by doubling, so appends take amortised linear time. */
export interface StreamBuffer {
  /** Appends a chunk. Returns false if that would exceed the size limit. */
  add(chunk: Uint8Array): boolean
  readonly bytes: Uint8Array
}

const FIRST_BYTES = 4096

/** Creates an empty buffer with a size limit. */
export function createStreamBuffer(maxBytes: number): StreamBuffer {
  let buffer = new Uint8Array(FIRST_BYTES)
  let size = 0
  return {
    add(chunk) {
      const needed = size + chunk.length
      if (needed > maxBytes) return false
      if (needed > buffer.length) {
        const longer = new Uint8Array(Math.max(needed, 2 * buffer.length))
        longer.set(buffer)
        buffer = longer
      }
      buffer.set(chunk, size)
      size = needed
      return true
    },
    get bytes() {
      return buffer.subarray(0, size)
    },
  }
}
