/** How much memory this thread has for messages. It can end a run, but never changes a round that is completed. */

export interface MemoryBudget {
  /** A round whose messages are estimated at no more than this always runs. */
  readonly limitBytes: number
  /** Whether memory is about to run out. `flightBytes` is the estimate for the messages in flight. */
  isExhausted(flightBytes: number): boolean
  /** Set under the page's memory guard: how many threads may be filling the memory at once. */
  guardedThreads?: number
}

export const MB = 1_000_000

/** Every machine allows this much. Lowering it would stop stored runs that complete today. */
export const MIN_LIMIT_BYTES = 350 * MB

/** A worker cannot measure its heap. In Chromium, all workers of a page share 4 GB. */
const BROWSER_BUDGET: MemoryBudget = {
  limitBytes: MIN_LIMIT_BYTES,
  isExhausted: (flightBytes) => flightBytes > 3500 * MB,
}

/** The library also runs in browsers, so it cannot import Node's modules or their types. */
interface NodeProcess {
  getBuiltinModule?(name: 'os'): { totalmem(): number }
  getBuiltinModule?(name: 'v8'): {
    getHeapStatistics(): Record<'heap_size_limit' | 'used_heap_size' | 'external_memory', number>
    getHeapSpaceStatistics(): { space_name: string; space_size: number }[]
  }
}

export function budgetOf(process: NodeProcess | undefined): MemoryBudget {
  if (!process?.getBuiltinModule) return BROWSER_BUDGET
  const v8 = process.getBuiltinModule('v8')
  const machineBytes = process.getBuiltinModule('os').totalmem()
  const heapBytes = v8.getHeapStatistics().heap_size_limit
  return {
    limitBytes: Math.max(MIN_LIMIT_BYTES, heapBytes / 3),
    isExhausted() {
      const { used_heap_size: used, external_memory: external } = v8.getHeapStatistics()
      // The heap's limit includes the young generation, where messages cannot stay.
      const young = v8.getHeapSpaceStatistics().find((space) => space.space_name === 'new_space')
      const capacity = heapBytes - (young?.space_size ?? 0)
      // Typed arrays are stored outside the heap.
      return used > 0.9 * capacity || external > machineBytes / 2
    },
  }
}

export const THREAD_BUDGET = budgetOf((globalThis as { process?: NodeProcess }).process)
