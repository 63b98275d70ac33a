/** Calls into a worker: `connectWorker` on the calling thread, `serveCalls` in the worker. */
import { type DownloadKind, NOT_DOWNLOADED, reportFailedDownload } from './downloads.ts'
import type { Thread } from './thread-messages.ts'
import { createWatchdog } from './watchdog.ts'

/** The functions that a worker offers. */
type Api = Readonly<Record<string, (...args: never[]) => unknown>>

export interface RpcRequest {
  readonly id: number
  readonly method: string
  readonly args: readonly unknown[]
}

export type RpcMessage<Event = never> =
  | { readonly type: 'result'; readonly id: number; readonly value: unknown }
  /** Sent at any time, such as an interim result. */
  | { readonly type: 'event'; readonly event: Event }
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'heartbeat' }

export interface WorkerClient<Calls extends Api> {
  /** Resolves to null if the worker is lost, before or during the call. */
  call<Method extends keyof Calls & string>(
    method: Method,
    ...args: Parameters<Calls[Method]>
  ): Promise<Awaited<ReturnType<Calls[Method]>> | null>
  /** Terminates the worker. Pending calls never resolve. */
  dispose(): void
}

interface ClientOptions<Event> {
  onEvent?(event: Event): void
  /** Called once if the worker throws or times out. It has been terminated by then. */
  onLost?(message: string): void
  /** The longest silence, for a worker that sends heartbeats. */
  readonly timeoutMs?: number
  /** What the user is told is missing if a script does not arrive. */
  readonly downloadKind?: DownloadKind
  /** Whether a method's result proves that the worker has all its scripts. By default any result does. */
  provesLoaded?(method: string): boolean
}

/**
 * Starts a worker and returns its client. If one of the worker's scripts fails to download, the calls wait. When the
 * user tries again, they are repeated in a new worker.
 */
export function connectWorker<Calls extends Api, Event = never>(
  start: () => Worker,
  {
    onEvent,
    onLost,
    timeoutMs,
    downloadKind = 'feature',
    provesLoaded = () => true,
  }: ClientOptions<Event> = {},
): WorkerClient<Calls> {
  const pending = new Map<number, (value: unknown) => void>()
  /** All requests so far, or null once the worker has loaded. */
  let earlyRequests: RpcRequest[] | null = []
  let withdrawFailure: (() => void) | undefined
  let worker: Worker
  let nextId = 0
  let isLost = false
  let isRepeated = false
  const dispose = (): void => {
    withdrawFailure?.()
    watchdog?.stop()
    worker.onmessage = null
    worker.onerror = null
    worker.terminate()
  }
  const fail = (message: string): void => {
    dispose()
    if (earlyRequests && message.endsWith(NOT_DOWNLOADED)) {
      withdrawFailure = reportFailedDownload({ kind: downloadKind, isRepeated, retry: connect })
      return
    }
    isLost = true
    onLost?.(message)
    for (const resolve of pending.values()) resolve(null)
    pending.clear()
  }
  const watchdog = timeoutMs ? createWatchdog(timeoutMs, () => fail('no answer')) : null
  const receive = ({ data }: MessageEvent<RpcMessage<Event>>): void => {
    watchdog?.feed()
    if (data.type === 'event') onEvent?.(data.event)
    else if (data.type === 'failed') fail(data.message)
    else if (data.type === 'result') {
      if (earlyRequests?.some(({ id, method }) => id === data.id && provesLoaded(method)))
        earlyRequests = null
      pending.get(data.id)?.(data.value)
      pending.delete(data.id)
    }
  }
  const connect = (isByUser: boolean): void => {
    isRepeated = isByUser
    worker = start()
    watchdog?.feed()
    // Only the error of a script that has run has a message.
    worker.onerror = (event) => fail(event.message || NOT_DOWNLOADED)
    worker.onmessage = receive
    for (const request of earlyRequests ?? []) worker.postMessage(request)
  }
  connect(false)
  return {
    call(method, ...args) {
      if (isLost) return Promise.resolve(null)
      const request: RpcRequest = { id: nextId++, method, args }
      earlyRequests?.push(request)
      return new Promise((resolve) => {
        pending.set(request.id, resolve as (value: unknown) => void)
        worker.postMessage(request)
      })
    },
    dispose,
  }
}

/**
 * Runs a client's calls one at a time, in order of arrival. A call that throws fails the worker. `transferOf`
 * names the buffers of a result that are moved instead of copied.
 */
export function serveCalls<Calls extends Api>(
  thread: Thread<RpcRequest, RpcMessage>,
  calls: Calls,
  transferOf: (result: unknown) => Transferable[] = () => [],
): void {
  let last = Promise.resolve()
  thread.onmessage = ({ data: { id, method, args } }) => {
    last = last
      .then(async () => {
        const value = await calls[method]?.(...(args as never[]))
        thread.postMessage({ type: 'result', id, value }, transferOf(value))
      })
      // A rejection raises no event outside the worker, and the caller would wait forever.
      .catch((error: unknown) => thread.postMessage({ type: 'failed', message: String(error) }))
  }
}

/** Sends an event to a worker's client. */
export function emitEvent<Event>(thread: Thread<RpcRequest, RpcMessage<Event>>, event: Event): void {
  thread.postMessage({ type: 'event', event })
}
