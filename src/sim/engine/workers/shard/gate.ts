/**
 * Holds a shard back until all message blocks sent in earlier windows have arrived. A peer's block from the
 * current window can overtake an older block on another port, so blocks are counted by the window in which
 * they were sent.
 */

export interface Gate<Block> {
  /** Adds a block that was sent in `window`. */
  arrive(window: number, block: Block): void
  /**
   * Calls `run` with the new blocks from before `window`, once `expect` such blocks have arrived in total.
   */
  whenReceived(expect: number, window: number, run: (blocks: readonly Block[]) => void): void
  /** Resets the count and ignores blocks sent before `window` from now on. */
  reset(window: number): void
}

interface Arrived<Block> {
  readonly window: number
  readonly block: Block
}

export function createGate<Block>(): Gate<Block> {
  let first = 0
  let arrived: Arrived<Block>[] = []
  /** The number of blocks passed on so far. */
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
    const deferred: Arrived<Block>[] = []
    for (let i = 0; i < arrived.length; i++) {
      const one = arrived[i] as Arrived<Block>
      if (one.window < window) due.push(one.block)
      else deferred.push(one)
    }
    if (handed + due.length < expect) return
    arrived = deferred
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
    whenReceived(expect, window, run) {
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
