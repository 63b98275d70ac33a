/**
 * The embedding protocol. The host posts `PING` until it receives `PONG` with a port. Over that port it calls
 * the methods of `window.playground` and receives events. A host is the parent window, or an opener of the same origin.
 */

import { peek } from '../../session/session.ts'
import { watchPart } from '../../session/store.ts'
import type { Playground } from '../api/api.ts'
import { playgroundStateOf } from '../api/state.ts'
import type { Page } from '../page.ts'
import { embedHeightFor, requestEmbedHeight } from './height.ts'
import { storedTextGuardOf } from './stored-text.ts'
import { watchRun } from './watch-run.ts'

/** Each `PING` gets a new port. All of them answer calls, but only this many receive events. */
const MAX_LISTENERS = 8
/** A `PING` this soon after another is taken for a retry. A hidden tab's timers fire once a second. */
const RETRY_WINDOW_MS = 2000

/** Starts listening for a host page. */
export function listenToHost(page: Page, api: Playground): void {
  const run = peek(page.run)
  const guard = storedTextGuardOf(page)
  if (parent !== window) guard.watchHostTexts()
  // Scrolling past the frame is no use of it, so a mere touch does not count.
  for (const type of ['click', 'keydown'])
    addEventListener(type, ({ isTrusted }) => isTrusted && guard.noteUse(), { capture: true })
  const listeners: MessagePort[] = []
  // A busy page answers a whole backlog of retries at once, and a host keeps the first or the last of those
  // ports. The ones in between are spare.
  const spare = new WeakSet<MessagePort>()
  let lastPingMs = Number.NEGATIVE_INFINITY
  let unusedRetry: MessagePort | null = null
  const subscribe = (port: MessagePort): void => {
    if (listeners.includes(port)) return
    if (listeners.length === MAX_LISTENERS) {
      // A spare port makes room, or else the oldest.
      const lastSpare = listeners.findLastIndex((one) => spare.has(one))
      listeners.splice(Math.max(lastSpare, 0), 1)
    }
    listeners.push(port)
  }
  const emit = (message: object): void => {
    for (const port of listeners) port.postMessage(message)
  }
  requestEmbedHeight(emit)
  returnKeysOnEscape()
  watchPart(page.course, 'completed', (completed) => emit({ event: 'lesson', lesson: completed?.name }))

  const handleRequest = async (port: MessagePort, raw: unknown, isOwnOrigin: boolean): Promise<void> => {
    const request = readHostRequest(raw)
    if (request === null) return
    const { id, command, args } = request
    try {
      if (!Object.hasOwn(api, command)) throw new Error(page.language.get().t.embed.noCommand(command))
      const name = command as keyof Playground
      const call = (): Promise<unknown> => Reflect.apply(api[name], undefined, args)
      port.postMessage({ id, answer: await (isOwnOrigin ? call() : guard.call(name, call)) })
    } catch (error) {
      port.postMessage({ id, error: error instanceof Error ? error.message : String(error) })
    }
  }

  addEventListener('message', ({ source, origin, data, timeStamp }) => {
    // Local files and sandboxed frames all report the origin 'null', without sharing one.
    const isOwnOrigin = origin === window.origin && origin !== 'null'
    // A window that another site has opened looks like any other, so its user cannot know that the site is watching.
    const isHost =
      source !== null && source !== window && (source === parent || (source === opener && isOwnOrigin))
    if (!isHost || data !== 'PING') return
    // A host may only listen, and never make a call.
    const claimed = run.memoryGuard.claimLink()
    const state = async () => {
      await claimed
      return playgroundStateOf(run)
    }
    // Reading the state copies the whole frame, so a page without a host never does.
    if (listeners.length === 0) watchRun(run, { state }, emit)
    const { port1, port2 } = new MessageChannel()
    const isRetry = timeStamp - lastPingMs < RETRY_WINDOW_MS
    if (isRetry && unusedRetry) spare.add(unusedRetry)
    unusedRetry = isRetry ? port1 : null
    lastPingMs = timeStamp
    subscribe(port1)
    port1.onmessage = (event) => {
      if (unusedRetry === port1) unusedRetry = null
      spare.delete(port1)
      subscribe(port1)
      void handleRequest(port1, event.data, isOwnOrigin)
    }
    const host = source as Window
    // The host may have gone to another site since its PING. A local file has no origin that could be named.
    host.postMessage('PONG', { targetOrigin: isOwnOrigin ? origin : '*', transfer: [port2] })
    port1.postMessage({ event: 'height', height: embedHeightFor(innerWidth) })
  })
}

/**
 * A frame that has been clicked gets every key, including those of the clicker that drives the slides around it. So
 * Escape moves the focus to the host page, unless the key has something to close.
 */
function returnKeysOnEscape(): void {
  if (parent === window) return
  addEventListener('keydown', ({ key, target, isComposing }) => {
    if (key !== 'Escape' || isComposing || document.querySelector('dialog[open], .menu:popover-open')) return
    // In the code editor, Escape frees the Tab key.
    if (target instanceof Element && target.closest('[data-text-input]')) return
    // The SCORM package's launch page has no use for keys.
    if (!frameElement?.hasAttribute('data-keeps-keys')) parent.focus()
  })
}

/** A validated call from the host page. */
interface HostRequest {
  readonly id: number | string
  readonly command: string
  readonly args: readonly unknown[]
}

const MAX_CHARACTERS = 100
const MAX_ARGUMENTS = 4

/** Parses an untrusted message; null if it is not a call. It does not check that the command exists. */
function readHostRequest(raw: unknown): HostRequest | null {
  if (typeof raw !== 'object' || raw === null) return null
  const { id, command, args = [] } = raw as Partial<Record<keyof HostRequest, unknown>>
  if (!isName(command) || !(isName(id) || Number.isSafeInteger(id))) return null
  if (!Array.isArray(args) || args.length > MAX_ARGUMENTS) return null
  return { id: id as HostRequest['id'], command, args }
}

function isName(value: unknown): value is string {
  return typeof value === 'string' && value.length <= MAX_CHARACTERS
}
