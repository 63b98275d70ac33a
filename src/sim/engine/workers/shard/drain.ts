/**
 * Drains a shard's channels before a process ends. Firefox loses messages on a new channel if the worker that
 * opened it ends a moment later, and the receiver then waits forever. Channels preserve order, so a peer's
 * reply to a final query proves that everything has arrived.
 */

export interface Drain {
  /** Queries the peers and calls `done` when all have settled. */
  ask(peers: Iterable<number>, send: (peer: number) => void, done: () => void): void
  /** Marks a peer as having replied or ended. */
  settle(peer: number): void
}

/** The query and its reply: the only strings sent between peers. */
export const DRAIN_MESSAGES = { request: 'drain', response: 'drained' } as const

export function createDrain(): Drain {
  const pending = new Set<number>()
  let onDrained = (): void => undefined
  const check = (): void => {
    if (pending.size > 0) return
    const once = onDrained
    onDrained = () => undefined
    once()
  }
  return {
    ask(peers, send, done) {
      onDrained = done
      for (const peer of peers) {
        pending.add(peer)
        send(peer)
      }
      check()
    },
    settle(peer) {
      if (pending.delete(peer)) check()
    },
  }
}
