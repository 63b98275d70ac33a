/**
 * The embedding protocol. The host posts `PING` until it receives `PONG` with a port. Over that port it calls
 * the methods of `window.playground` and receives events. Only the parent window and the opener are accepted.
 */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import type { Playground } from '../door/door.ts'
import { lastCompleted } from '../lessons/done.ts'
import { embedHeightFor, requestEmbedHeight } from './height.ts'
import { readHostRequest } from './request.ts'
import { watchRun } from './watch-run.ts'

/** Each `PING` gets a new port. The oldest is closed beyond this many. */
const MAX_PORTS = 8

/** Starts listening for a host page. */
export function listenToHost(run: Run, api: Playground, fetchWords: () => Promise<Messages>): void {
  const ports: MessagePort[] = []
  const emit = (message: object): void => {
    for (const port of ports) port.postMessage(message)
  }
  watchRun(run, api, emit)
  requestEmbedHeight(emit)
  lastCompleted.watch(() => emit({ event: 'lesson', lesson: lastCompleted.get().name }))

  const handleRequest = async (port: MessagePort, raw: unknown): Promise<void> => {
    const request = readHostRequest(raw)
    if (request === null) return
    const { id, command, args } = request
    try {
      if (!Object.hasOwn(api, command)) throw new Error((await fetchWords()).embed.noCommand(command))
      const call = api[command as keyof Playground] as (...all: readonly unknown[]) => Promise<unknown>
      port.postMessage({ id, answer: await call(...args) })
    } catch (error) {
      port.postMessage({ id, error: error instanceof Error ? error.message : String(error) })
    }
  }

  addEventListener('message', ({ source, data }) => {
    const isHost = source !== null && source !== window && (source === parent || source === opener)
    if (!isHost || data !== 'PING') return
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = (event) => void handleRequest(port1, event.data)
    ports.push(port1)
    if (ports.length > MAX_PORTS)
      ports.shift()?.close()
      // Any origin, because the host may be a local file.
    ;(source as Window).postMessage('PONG', { targetOrigin: '*', transfer: [port2] })
    port1.postMessage({ event: 'height', height: embedHeightFor(innerWidth) })
  })
}
