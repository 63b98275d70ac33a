/** Whoever follows calls on the page asks here; the work is done in a worker. */

import { startWorker } from '../thread/script-url.ts'
import followScript from './follow.worker.ts?worker&url'
import type { FollowedCall, FollowOrder } from './follow-thread.ts'

export interface Follower {
  /**
   * Follows a call, or the next in which a line runs. Of calls only the last that was asked for is answered, and of lines too:
   * with null when none of the text ran then, or when the worker was lost.
   */
  follow(order: FollowOrder): Promise<FollowedCall | null>
  dispose(): void
}

interface Asked {
  readonly order: FollowOrder
  readonly answer: (followed: FollowedCall | null) => void
}

/** What an order is about: the call that is on the page, or a line that somebody looks for. */
const aimOf = ({ line }: FollowOrder): 'call' | 'line' => (line === undefined ? 'call' : 'line')

/** Starts a worker that has followed nothing yet. */
export function startFollower(): Follower {
  const worker = startWorker(followScript, 'follower')
  let underWay: Asked | null = null
  const waiting = new Map<ReturnType<typeof aimOf>, Asked>()
  const begin = (): void => {
    // To find a line may take long.
    underWay = waiting.get('call') ?? waiting.get('line') ?? null
    if (underWay === null) return
    waiting.delete(aimOf(underWay.order))
    worker.postMessage(underWay.order)
  }
  const end = (followed: FollowedCall | null): void => {
    if (underWay !== null && !waiting.has(aimOf(underWay.order))) underWay.answer(followed)
    begin()
  }
  worker.onmessage = ({ data }: MessageEvent<FollowedCall | null>) => end(data)
  worker.onerror = () => end(null)
  return {
    follow: (order) =>
      new Promise((answer) => {
        waiting.set(aimOf(order), { order, answer })
        if (underWay === null) begin()
      }),
    dispose: () => worker.terminate(),
  }
}
