import { createWatchdog } from '../thread/watchdog.ts'

/** Asks shards something, a few at a time, and waits until each has answered or is lost. */
export interface Errands {
  /** Whether anybody is waited for. */
  isUnderWay(): boolean
  /** Asks those that have a worker, so many at a time; one errand is over before the next begins. */
  ask(shards: readonly number[], atOnce: number, say: (shard: number) => void): Promise<void>
  /** This shard has answered, or is lost. */
  settle(shard: number): void
  /** Rejects the promise of what is under way. */
  fail(error: Error): void
}

interface Errand {
  /** Who has not answered yet. */
  readonly asked: Set<number>
  /** Asks as many others as may be waited for. */
  askMore(): void
  done(): void
  fail(error: Error): void
}

export interface ErrandsOptions {
  /** Nobody answers for so long. */
  readonly patienceMs: number
  isThere(shard: number): boolean
  /** These did not answer in time, and are to be settled, unless all fails. */
  silent(shards: readonly number[]): void
  /** An errand is over, and whoever waits for it does not know yet. */
  over(): void
}

/** No errand yet. */
export function createErrands({ patienceMs, isThere, silent, over }: ErrandsOptions): Errands {
  let errand: Errand | null = null
  const watchdog = createWatchdog(patienceMs, () => silent([...(errand?.asked ?? [])]))
  return {
    isUnderWay: () => errand !== null,
    ask(shards, atOnce, say) {
      const others = shards.filter(isThere).reverse()
      if (others.length === 0) return Promise.resolve()
      return new Promise((done, fail) => {
        const asked = new Set<number>()
        const askMore = (): void => {
          while (asked.size < atOnce) {
            const shard = others.pop()
            if (shard === undefined) return
            if (!isThere(shard)) continue
            asked.add(shard)
            say(shard)
          }
        }
        errand = { asked, askMore, done, fail }
        watchdog.feed()
        askMore()
      })
    },
    settle(shard) {
      if (!errand?.asked.delete(shard)) return
      watchdog.feed()
      errand.askMore()
      if (errand.asked.size > 0) return
      watchdog.rest()
      const { done } = errand
      errand = null
      over()
      done()
    },
    fail(error) {
      watchdog.rest()
      errand?.fail(error)
      errand = null
    },
  }
}
