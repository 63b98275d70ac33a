/**
 * A process may only end when all that it has said has come in. Firefox loses what was posted through a new channel when the
 * worker that opened it ends a moment later, and then the receiver waits for ever. So whoever is about to end asks each of
 * its peers; since a channel keeps the order, an answer means that nothing is under way any more.
 */
export interface LastWords {
  /** Asks these peers, and goes on when none of them is waited for any more. */
  ask(peers: Iterable<number>, say: (peer: number) => void, allCame: () => void): void
  /** This peer has answered, or has itself ended. */
  settle(peer: number): void
}

/** What the peers say to each other about it; nothing else that they say is a text. */
export const ALL_CAME = { question: 'all came?', answer: 'all came' } as const

/** Nobody is waited for yet. */
export function createLastWords(): LastWords {
  const silent = new Set<number>()
  let goOn = (): void => undefined
  const look = (): void => {
    if (silent.size > 0) return
    const once = goOn
    goOn = () => undefined
    once()
  }
  return {
    ask(peers, say, allCame) {
      goOn = allCame
      for (const peer of peers) {
        silent.add(peer)
        say(peer)
      }
      look()
    },
    settle(peer) {
      if (silent.delete(peer)) look()
    },
  }
}
