/** The page's client for the worker that steps through scripts. */

import type { ScriptOutput } from '../../sim/engine/traced/script-output.ts'
import followScript from '../../sim/engine/workers/follow/follow.worker.ts?worker&url'
import type {
  FollowerCalls,
  FollowRequest,
  OutputRequest,
} from '../../sim/engine/workers/follow/follow-thread.ts'
import { connectWorker, type WorkerClient } from '../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../sim/engine/workers/start-worker.ts'
import type { FollowedCall } from '../../sim/script/explain/explain-entry.ts'

export interface CallStepper {
  /**
   * Steps through a call, or the next call in which a line runs. Only the latest request of each kind
   * resolves; to null if no script code ran or the worker was lost.
   */
  follow(request: FollowRequest): Promise<FollowedCall | null>
  /** Reads what the script has printed. Only the latest request resolves; to null if the worker was lost. */
  output(request: OutputRequest): Promise<ScriptOutput | null>
  dispose(): void
}

/** The kinds of request, by priority. The displayed call goes first, since searching for a line can be slow. */
const KINDS = ['call', 'line', 'output'] as const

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
  const waiting = new Map<string, () => Promise<void>>()
  const sendNext = async (): Promise<void> => {
    const send = KINDS.map((kind) => waiting.get(kind)).find(Boolean)
    isBusy = send !== undefined
    if (!send) return
    await send()
    void sendNext()
  }
  const enqueue = <Answer>(
    kind: (typeof KINDS)[number],
    ask: (worker: WorkerClient<FollowerCalls>) => Promise<Answer>,
  ): Promise<Answer> =>
    new Promise((resolve) => {
      waiting.set(kind, async () => {
        waiting.delete(kind)
        client ??= connect()
        const answer = await ask(client)
        if (!waiting.has(kind)) resolve(answer)
      })
      if (!isBusy) void sendNext()
    })
  return {
    follow: (request) =>
      enqueue(request.line === undefined ? 'call' : 'line', (worker) => worker.call('follow', request)),
    output: (request) => enqueue('output', (worker) => worker.call('output', request)),
    dispose: () => client?.dispose(),
  }
}
