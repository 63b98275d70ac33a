/** The host's side of the embedding protocol (docs/embedding.md). */

const PING_INTERVAL_MS = 100
const CONNECT_TIMEOUT_MS = 60_000

export interface Connection {
  /**
   * Calls a method of the frame's `window.playground`. Calls made before the page has started wait for it, in
   * order.
   */
  call(command: string, args: readonly unknown[]): Promise<unknown>
  /** Rejects all pending and later calls with this reason. */
  close(reason: string): void
}

interface Reply {
  readonly id?: number
  readonly answer?: unknown
  readonly error?: string
  readonly event?: string
}

export function connect(
  frame: HTMLIFrameElement,
  onEvent: (name: string, data: Readonly<Record<string, unknown>>) => void,
): Connection {
  const pending = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  const handshake = new AbortController()
  const ready = new Promise((resolve) => handshake.signal.addEventListener('abort', resolve))
  let port: MessagePort | undefined
  let closed: Error | undefined
  let nextId = 0

  const onReply = ({ data: { id = -1, answer, error, event, ...data } }: MessageEvent<Reply>): void => {
    if (event !== undefined) onEvent(event, data)
    else if (error === undefined) pending.get(id)?.resolve(answer)
    else pending.get(id)?.reject(new Error(error))
    pending.delete(id)
  }

  const ping = setInterval(() => frame.contentWindow?.postMessage('PING', '*'), PING_INTERVAL_MS)
  const timeout = setTimeout(
    () => close(`No Gossip Playground answered at ${frame.src.split(/[?#]/)[0]}. Check the "src" attribute.`),
    CONNECT_TIMEOUT_MS,
  )
  const endHandshake = (): void => {
    clearInterval(ping)
    clearTimeout(timeout)
    handshake.abort()
  }
  const onPong = ({ source, data, ports }: MessageEvent): void => {
    if (source !== frame.contentWindow || data !== 'PONG' || !ports[0]) return
    endHandshake()
    port = ports[0]
    port.onmessage = onReply
  }
  addEventListener('message', onPong, { signal: handshake.signal })

  function close(reason: string): void {
    closed ??= new Error(reason)
    endHandshake()
    port?.close()
    for (const { reject } of pending.values()) reject(closed)
    pending.clear()
  }

  return {
    close,
    async call(command, args) {
      await ready
      if (closed) throw closed
      const id = nextId++
      port?.postMessage({ id, command, args })
      return new Promise((resolve, reject) => pending.set(id, { resolve, reject }))
    },
  }
}
