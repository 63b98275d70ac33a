/** Edit distance with insertions, deletions, substitutions and adjacent transpositions (Damerau 1964). */
export function editDistance(one: string, other: string): number {
  let last: readonly number[] = []
  let row = Array.from({ length: other.length + 1 }, (_, at) => at)
  for (let i = 1; i <= one.length; i++) {
    const next = [i]
    for (let j = 1; j <= other.length; j++) {
      const changed = (row[j - 1] as number) + (one[i - 1] === other[j - 1] ? 0 : 1)
      const isExchanged = one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1]
      const exchanged = isExchanged ? (last[j - 2] as number) + 1 : changed
      next.push(Math.min(changed, exchanged, (row[j] as number) + 1, (next[j - 1] as number) + 1))
    }
    last = row
    row = next
  }
  return row[other.length] as number
}
