/** Sends a request to many shards with limited concurrency, and waits until each has responded or is lost. */
import { createWatchdog } from '../watchdog.ts'

export interface PendingRequests {
  /** Whether any response is outstanding. */
  isPending(): boolean
  /** Sends to the shards that have a worker, `concurrency` at a time. Calls must not overlap. */
  ask(shards: readonly number[], concurrency: number, send: (shard: number) => void): Promise<void>
  /** Marks a shard as having responded or being lost. */
  settle(shard: number): void
  /** Rejects the pending promise. */
  fail(error: Error): void
}

interface RequestBatch {
  /** The shards that have not responded yet. */
  readonly asked: Set<number>
  /** Sends to further shards, up to the concurrency limit. */
  askMore(): void
  done(): void
  fail(error: Error): void
}

export interface PendingRequestsOptions {
  /** How long to wait without any response. */
  readonly timeoutMs: number
  isThere(shard: number): boolean
  /** Called with the shards that timed out. It must settle them or fail the batch. */
  onTimeout(shards: readonly number[]): void
  /** Called when a batch completes, before its promise resolves. */
  onComplete(): void
}

export function createPendingRequests({
  timeoutMs,
  isThere,
  onTimeout,
  onComplete,
}: PendingRequestsOptions): PendingRequests {
  let batch: RequestBatch | null = null
  const watchdog = createWatchdog(timeoutMs, () => onTimeout([...(batch?.asked ?? [])]))
  return {
    isPending: () => batch !== null,
    ask(shards, concurrency, send) {
      const queued = shards.filter(isThere).reverse()
      if (queued.length === 0) return Promise.resolve()
      return new Promise((done, fail) => {
        const asked = new Set<number>()
        const askMore = (): void => {
          while (asked.size < concurrency) {
            const shard = queued.pop()
            if (shard === undefined) return
            if (!isThere(shard)) continue
            asked.add(shard)
            send(shard)
          }
        }
        batch = { asked, askMore, done, fail }
        watchdog.feed()
        askMore()
      })
    },
    settle(shard) {
      if (!batch?.asked.delete(shard)) return
      watchdog.feed()
      batch.askMore()
      if (batch.asked.size > 0) return
      watchdog.stop()
      const { done } = batch
      batch = null
      onComplete()
      done()
    },
    fail(error) {
      watchdog.stop()
      batch?.fail(error)
      batch = null
    },
  }
}
