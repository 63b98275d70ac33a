/** Keeps asynchronous work in order, and stops waiting for work that is no longer needed. */

export type Enqueue = <T>(work: () => Promise<T>) => Promise<T>

/** Creates a queue that runs one piece of work at a time. One that fails does not block the next. */
export function createCommandQueue(): Enqueue {
  let last: Promise<unknown> = Promise.resolve()
  return (work) => {
    const result = last.then(work)
    last = result.catch(() => undefined)
    return result
  }
}

/** Resolves with the work's result, or with null as soon as the signal is aborted. */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const giveUp = (): void => resolve(null)
    if (signal.aborted) giveUp()
    signal.addEventListener('abort', giveUp)
    void work.then(resolve, reject).then(() => signal.removeEventListener('abort', giveUp))
  })
}

/**
 * Runs a session's commands in order. Most take effect at once. A search, such as Next step, must read the
 * recording to know where it leads, so the commands after it wait.
 */
export interface Commands {
  /** Runs a command that makes its change before its first `await`. */
  readonly run: Enqueue
  /** Runs a command that later ones wait for. */
  readonly hold: Enqueue
  /** Like `hold`, but resolves to null if it is cancelled. */
  search<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T | null>
  /** Announces a command that does not wait for its turn, such as Play. */
  begin(): void
  cancelSearches(): void
  readonly isHeld: boolean
}

/** A search is cancelled once it has kept another kind of command waiting this long. */
export const MAX_WAIT_MS = 1000

/** `onCommand` is called as each command is given, which may be before its turn. */
export function createCommands(onCommand: () => void = () => undefined): Commands {
  const waiting: (() => void)[] = []
  let holds = 0
  let searches = new AbortController()

  const runWaiting = (): void => {
    while (holds === 0 && waiting.length > 0) {
      // A watcher may issue a command while this one is halfway through its change.
      holds++
      waiting.shift()?.()
      holds--
    }
  }
  const inTurn: Enqueue = (work) =>
    new Promise((resolve, reject) => {
      onCommand()
      const start = async () => work()
      waiting.push(() => void start().then(resolve, reject))
      runWaiting()
    })
  const holdDuring: Enqueue = async (work) => {
    holds++
    try {
      return await work()
    } finally {
      holds--
      runWaiting()
    }
  }
  const cancelSearches = (): void => {
    searches.abort()
    searches = new AbortController()
  }
  const run: Enqueue = (work) => {
    const timer = holds > 0 ? setTimeout(cancelSearches, MAX_WAIT_MS) : undefined
    return inTurn(() => {
      clearTimeout(timer)
      return work()
    })
  }

  return {
    run,
    hold: (work) => run(() => holdDuring(work)),
    search(work) {
      const { signal } = searches
      return inTurn(async () =>
        signal.aborted ? null : holdDuring(() => unlessAborted(work(signal), signal)),
      )
    },
    begin: onCommand,
    cancelSearches,
    get isHeld() {
      return holds > 0
    },
  }
}
