/** Returns the items and fails if there are none, because a loop over nothing would pass vacuously. */
export function some<T>(things: Iterable<T>): readonly T[] {
  const all = [...things]
  if (all.length === 0) throw new Error('there is nothing of which this could be claimed')
  return all
}
