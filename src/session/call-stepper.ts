/** The page's client for the worker that steps through scripts. */

import followScript from '../sim/engine/workers/follow/follow.worker.ts?worker&url'
import type { FollowerCalls, FollowRequest } from '../sim/engine/workers/follow/follow-thread.ts'
import { connectWorker, type WorkerClient } from '../sim/engine/workers/rpc.ts'
import { startWorker } from '../sim/engine/workers/start-worker.ts'
import type { FollowedCall } from '../sim/script/replay-call.ts'

export interface CallStepper {
  /**
   * Steps through a call, or the next call in which a line runs. Only the latest request of each kind
   * resolves; to null if no script code ran or the worker was lost.
   */
  follow(request: FollowRequest): Promise<FollowedCall | null>
  dispose(): void
}

/** Whether a request is for the displayed call or searches for a line. */
const kindOf = ({ line }: FollowRequest): 'call' | 'line' => (line === undefined ? 'call' : 'line')

export function startCallStepper(): CallStepper {
  /** Null after a failure, so that the next request starts a new worker. */
  let client: WorkerClient<FollowerCalls> | null = null
  const connect = (): WorkerClient<FollowerCalls> =>
    connectWorker(() => startWorker(followScript, 'follower'), {
      onLost() {
        client = null
      },
    })
  client = connect()
  let isBusy = false
  const waiting = new Map<string, readonly [FollowRequest, (followed: FollowedCall | null) => void]>()
  const sendNext = async (): Promise<void> => {
    // Calls go first, since searching for a line can be slow.
    const next = waiting.get('call') ?? waiting.get('line')
    isBusy = next !== undefined
    if (!next) return
    const [request, resolve] = next
    waiting.delete(kindOf(request))
    client ??= connect()
    const followed = await client.call('follow', request)
    if (!waiting.has(kindOf(request))) resolve(followed)
    void sendNext()
  }
  return {
    follow: (request) =>
      new Promise((resolve) => {
        waiting.set(kindOf(request), [request, resolve])
        if (!isBusy) void sendNext()
      }),
    dispose: () => client?.dispose(),
  }
}
