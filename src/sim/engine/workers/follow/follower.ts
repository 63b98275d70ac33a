/** The page's client for the worker that steps through scripts. */
import { startWorker } from '../start-worker.ts'
import followScript from './follow.worker.ts?worker&url'
import type { FollowedCall, FollowRequest } from './follow-thread.ts'

export interface Follower {
  /**
   * Steps through a call, or the next call in which a line runs. Only the latest request of each kind
   * resolves; to null if no script code ran or the worker was lost.
   */
  follow(order: FollowRequest): Promise<FollowedCall | null>
  dispose(): void
}

interface PendingRequest {
  readonly order: FollowRequest
  readonly answer: (followed: FollowedCall | null) => void
}

/** Whether a request is for the displayed call or searches for a line. */
const kindOf = ({ line }: FollowRequest): 'call' | 'line' => (line === undefined ? 'call' : 'line')

export function startFollower(): Follower {
  const worker = startWorker(followScript, 'follower')
  let running: PendingRequest | null = null
  const waiting = new Map<ReturnType<typeof kindOf>, PendingRequest>()
  const begin = (): void => {
    // Calls go first, since searching for a line can be slow.
    running = waiting.get('call') ?? waiting.get('line') ?? null
    if (running === null) return
    waiting.delete(kindOf(running.order))
    worker.postMessage(running.order)
  }
  const end = (followed: FollowedCall | null): void => {
    if (running !== null && !waiting.has(kindOf(running.order))) running.answer(followed)
    begin()
  }
  worker.onmessage = ({ data }: MessageEvent<FollowedCall | null>) => end(data)
  worker.onerror = () => end(null)
  return {
    follow: (order) =>
      new Promise((answer) => {
        waiting.set(kindOf(order), { order, answer })
        if (running === null) begin()
      }),
    dispose: () => worker.terminate(),
  }
}
