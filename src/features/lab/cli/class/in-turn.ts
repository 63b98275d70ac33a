/** Array methods for asynchronous callbacks. Each call waits for the last, so few files are in memory at once. */

type Test<T> = (item: T) => boolean | Promise<boolean>

export async function mapInTurn<T, U>(items: readonly T[], map: (item: T) => Promise<U>): Promise<U[]> {
  const results: U[] = []
  for (const item of items) results.push(await map(item))
  return results
}

export async function filterInTurn<T>(items: readonly T[], test: Test<T>): Promise<T[]> {
  const kept: T[] = []
  for (const item of items) if (await test(item)) kept.push(item)
  return kept
}

export async function someInTurn<T>(items: readonly T[], test: Test<T>): Promise<boolean> {
  for (const item of items) if (await test(item)) return true
  return false
}
