/** Answers with a row of so many numbers, which may hold anything and is good until the next is asked for. */
export type Room<Row> = (length: number) => Row

/**
 * Room for what a thread posts again and again. Posting copies a row, so that the next one of its length can be written over
 * it: a browser takes longer to make a short row than to copy it.
 */
export function createRoom<Row extends ArrayLike<number>>(Kind: new (length: number) => Row): Room<Row> {
  let row = new Kind(0)
  return (length) => {
    if (row.length !== length) row = new Kind(length)
    return row
  }
}
