/**
 * The page inside another one. The host posts `PING` until it hears `PONG`, which brings it a port; over that it calls what is
 * on `window.playground`, and hears what happens. Nobody but the page around this one, or the one that opened it, is heard.
 */
import type { LaterMessages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import type { Playground } from '../door/door.ts'
import { newestDone } from '../lessons/done.ts'
import { askForHeight, heightFor } from './height.ts'
import { readRequest } from './request.ts'
import { watchRun } from './watch-run.ts'

/** A host that asks again gets another port; so many stay open. */
const MOST_PORTS = 8

/** Begins to listen. */
export function listenToHost(run: Run, door: Playground, fetchWords: () => Promise<LaterMessages>): void {
  const ports: MessagePort[] = []
  const tell = (message: object): void => {
    for (const port of ports) port.postMessage(message)
  }
  watchRun(run, door, tell)
  askForHeight(tell)
  newestDone.watch(() => tell({ event: 'lesson', lesson: newestDone.get().name }))

  const obey = async (port: MessagePort, raw: unknown): Promise<void> => {
    const request = readRequest(raw)
    if (request === null) return
    const { id, command, args } = request
    try {
      if (!Object.hasOwn(door, command)) throw new Error((await fetchWords()).embed.noCommand(command))
      const call = door[command as keyof Playground] as (...all: readonly unknown[]) => Promise<unknown>
      port.postMessage({ id, answer: await call(...args) })
    } catch (error) {
      port.postMessage({ id, error: error instanceof Error ? error.message : String(error) })
    }
  }

  addEventListener('message', ({ source, data }) => {
    const isHost = source !== null && source !== window && (source === parent || source === opener)
    if (!isHost || data !== 'PING') return
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = (event) => void obey(port1, event.data)
    ports.push(port1)
    if (ports.length > MOST_PORTS)
      ports.shift()?.close()
      // The port is for whoever asked, wherever that page comes from: it may be a file.
    ;(source as Window).postMessage('PONG', { targetOrigin: '*', transfer: [port2] })
    port1.postMessage({ event: 'height', height: heightFor(innerWidth) })
  })
}
