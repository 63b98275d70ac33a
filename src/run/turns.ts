/** The queue that serialises all changes to a session, and the context that its commands share. */

/** Queues a command. Each command can check whether it is still the latest. */
export type Enqueue = <T>(work: (isLast: () => boolean) => Promise<T>) => Promise<T>

/** Creates a queue. A command that fails does not block the next. */
export function createCommandQueue(): Enqueue {
  let last: Promise<unknown> = Promise.resolve()
  let count = 0
  return (work) => {
    const id = ++count
    const result = last.then(() => work(() => count === id))
    last = result.catch(() => undefined)
    return result
  }
}
