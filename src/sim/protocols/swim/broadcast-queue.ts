/**
 * The broadcast queue of updates to piggyback. The least transmitted go first, then the largest, then the
 * newest. An update is dropped at the retransmit limit, and replaced by a newer one about the same subject.
 *
 * In a large cluster a queue can hold a thousand updates and be searched a hundred times per round. So it is
 * stored in columns with the first update last, where pushing and popping moves nothing.
 */
export interface BroadcastQueue<T> {
  readonly updates: T[]
  /** The subject of each update. */
  readonly subjects: number[]
  /** The sort key of each update; lower goes first. */
  readonly sortKeys: number[]
  nextId: number
}

/** What one message may piggyback. */
export interface PiggybackBudget {
  /** The retransmit limit. */
  readonly transmits: number
  readonly count: number
  readonly bytes: number
  /** Extra bytes per update. */
  readonly overhead: number
}

/**
 * Beyond this length the lowest-priority updates are dropped. That takes many hundreds of simultaneous
 * changes, as when a cluster of thousands is partitioned.
 */
const MAX_QUEUED = 1024
const TRIMMED_LENGTH = 768

/**
 * A sort key packs, from the most significant part: the transmit count, MAX_BYTES minus the size, and the
 * age.
 */
const MAX_BYTES = 2048
const IDS = 4_294_967_296
const ONCE = MAX_BYTES * IDS

export function emptyQueue<T>(): BroadcastQueue<T> {
  return { updates: [], subjects: [], sortKeys: [], nextId: 0 }
}

/**
 * Queues an update, replacing any about the same subject. `transmits` is how often it has been sent already.
 */
export function enqueue<T>(
  queue: BroadcastQueue<T>,
  subject: number,
  update: T,
  bytes: number,
  transmits = 0,
): void {
  dequeue(queue, subject)
  const key = transmits * ONCE + (MAX_BYTES - 1 - bytes) * IDS + (IDS - 1 - queue.nextId++)
  // A new update usually goes first.
  if (key < (queue.sortKeys.at(-1) ?? Number.POSITIVE_INFINITY)) {
    queue.updates.push(update)
    queue.subjects.push(subject)
    queue.sortKeys.push(key)
  } else insertSorted(queue, { updates: [update], subjects: [subject], sortKeys: [key] })
  if (queue.sortKeys.length > MAX_QUEUED) removeFrom(queue, 0, queue.sortKeys.length - TRIMMED_LENGTH)
}

/** Drops the update about a subject, if there is one. */
export function dequeue<T>(queue: BroadcastQueue<T>, subject: number): void {
  const index = queue.subjects.indexOf(subject)
  if (index >= 0) removeFrom(queue, index, 1)
}

/** Returns the updates for the next message and counts them as transmitted. */
export function takeBroadcasts<T>(queue: BroadcastQueue<T>, budget: PiggybackBudget): T[] {
  const { sortKeys } = queue
  const taken = takesAll(sortKeys, budget) ? takeAll(queue) : takeSome(queue, budget)
  // Exhausted updates sort to the start of the arrays. Each is sent at least once, whatever the limit.
  const spent = Math.max(1, budget.transmits) * ONCE
  let count = 0
  while (count < sortKeys.length && (sortKeys[count] as number) >= spent) count++
  if (count > 0) removeFrom(queue, 0, count)
  return taken
}

function takesAll(sortKeys: readonly number[], { count, bytes, overhead }: PiggybackBudget): boolean {
  let size = 0
  for (let index = sortKeys.length - 1; index >= 0 && size <= bytes; index--)
    size += bytesOf(sortKeys[index] as number) + overhead
  return sortKeys.length <= count && size <= bytes
}

/** Fast path: when everything fits, the order does not change. */
function takeAll<T>({ updates, sortKeys }: BroadcastQueue<T>): T[] {
  for (let index = 0; index < sortKeys.length; index++) sortKeys[index] = (sortKeys[index] as number) + ONCE
  return updates.length === 1 ? updates.slice() : updates.toReversed()
}

function takeSome<T>(queue: BroadcastQueue<T>, { count, bytes, overhead }: PiggybackBudget): T[] {
  const { sortKeys } = queue
  const taken: T[] = []
  const back: Entries<T>[] = []
  let free = bytes
  let until = sortKeys.length
  while (until > 0 && taken.length < count) {
    const first = sortKeys[until - 1] as number
    if (bytesOf(first) + overhead > free) {
      // Equal transmit counts are sorted by size, so binary search finds the next update that may fit.
      until = Math.min(until - 1, insertionIndex(keyFor(first, free - overhead), sortKeys))
      continue
    }
    let from = until
    for (; from > 0 && taken.length + until - from < count; from--) {
      const size = bytesOf(sortKeys[from - 1] as number) + overhead
      if (size > free) break
      free -= size
    }
    const some = removeFrom(queue, from, until - from)
    for (let index = some.updates.length - 1; index >= 0; index--) taken.push(some.updates[index] as T)
    for (let index = 0; index < some.sortKeys.length; index++)
      some.sortKeys[index] = (some.sortKeys[index] as number) + ONCE
    back.push(some)
    until = from
  }
  for (const some of back) insertSorted(queue, some)
  return taken
}

type Entries<T> = Pick<BroadcastQueue<T>, 'updates' | 'subjects' | 'sortKeys'>

function bytesOf(key: number): number {
  return MAX_BYTES - 1 - (Math.floor(key / IDS) % MAX_BYTES)
}

/** Returns the lowest key with the same transmit count as `other` and a size of at most `bytes`. */
function keyFor(other: number, bytes: number): number {
  return Math.floor(other / ONCE) * ONCE + (MAX_BYTES - 1 - Math.max(-1, bytes)) * IDS
}

function removeFrom<T>(
  { updates, subjects, sortKeys }: BroadcastQueue<T>,
  from: number,
  count: number,
): Entries<T> {
  return {
    updates: updates.splice(from, count),
    subjects: subjects.splice(from, count),
    sortKeys: sortKeys.splice(from, count),
  }
}

/** Merges sorted entries into the queue in one pass from its end, where most of them belong. */
function insertSorted<T>(queue: BroadcastQueue<T>, entries: Entries<T>): void {
  const move = (source: Entries<T>, from: number, to: number): void => {
    queue.updates[to] = source.updates[from] as T
    queue.subjects[to] = source.subjects[from] as number
    queue.sortKeys[to] = source.sortKeys[from] as number
  }
  let old = queue.sortKeys.length
  let left = entries.sortKeys.length
  // Grow the columns in order, so that they never have holes.
  for (let index = 0; index < left; index++) move(entries, index, old + index)
  while (left > 0) {
    const to = old + left - 1
    if (old > 0 && (queue.sortKeys[old - 1] as number) < (entries.sortKeys[left - 1] as number))
      move(queue, --old, to)
    else move(entries, --left, to)
  }
}

/** Returns a key's insertion index: after all greater keys. */
function insertionIndex(key: number, sortKeys: readonly number[]): number {
  let [low, high] = [0, sortKeys.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((sortKeys[middle] as number) > key) low = middle + 1
    else high = middle
  }
  return low
}
