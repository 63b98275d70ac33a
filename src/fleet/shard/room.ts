/** Returns an array of the given length with arbitrary contents, valid until the next call. */
export type BufferPool<Row> = (length: number) => Row

/**
 * Creates a reusable buffer for repeated posts. Posting copies the array, so it can be overwritten
 * afterwards, and browsers take longer to allocate a short array than to copy one.
 */
export function createBufferPool<Row extends ArrayLike<number>>(
  Kind: new (length: number) => Row,
): BufferPool<Row> {
  let row = new Kind(0)
  return (length) => {
    if (row.length !== length) row = new Kind(length)
    return row
  }
}
