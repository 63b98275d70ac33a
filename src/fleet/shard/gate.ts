/**
 * The gate of a shard in a worker: it lets the shard run a window once all blocks of messages have come in that were
 * posted in the windows before it. Peers that run the same window already may be quicker than an old block on another
 * port, so what counts is not how many blocks came but when they were posted.
 */
export interface Gate<Block> {
  /** A block has come in that was posted in this window. Windows are numbered in their order. */
  arrive(window: number, block: Block): void
  /** Hands over all that was posted before this window, as soon as so many such blocks have come since the beginning. */
  whenHolding(expect: number, window: number, run: (blocks: readonly Block[]) => void): void
  /** Begins anew, and knows nothing of what was posted before this window. */
  reset(window: number): void
}

interface Arrived<Block> {
  readonly window: number
  readonly block: Block
}

/** A gate before any block. */
export function createGate<Block>(): Gate<Block> {
  let first = 0
  let arrived: Arrived<Block>[] = []
  /** How many blocks were handed over. */
  let handed = 0
  let waiting: {
    readonly expect: number
    readonly window: number
    run(blocks: readonly Block[]): void
  } | null = null

  const tryRun = (): void => {
    if (waiting === null || handed + arrived.length < waiting.expect) return
    const { expect, window, run } = waiting
    const due: Block[] = []
    const later: Arrived<Block>[] = []
    for (let i = 0; i < arrived.length; i++) {
      const one = arrived[i] as Arrived<Block>
      if (one.window < window) due.push(one.block)
      else later.push(one)
    }
    if (handed + due.length < expect) return
    arrived = later
    handed += due.length
    waiting = null
    run(due)
  }

  return {
    arrive(window, block) {
      if (window < first) return
      arrived.push({ window, block })
      tryRun()
    },
    whenHolding(expect, window, run) {
      waiting = { expect, window, run }
      tryRun()
    },
    reset(window) {
      first = window
      arrived = []
      handed = 0
      waiting = null
    },
  }
}
