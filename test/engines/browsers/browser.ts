/** A browser controlled with WebDriver commands, over any transport. */

/** Sends a command and returns the browser's response. */
export type Send = (command: Command, parameters?: object) => Promise<unknown>

/** The browser commands: each has an HTTP path for WebDriver and a name for Firefox's Marionette. */
export const COMMANDS = {
  open: { path: 'url', name: 'WebDriver:Navigate' },
  back: { path: 'back', name: 'WebDriver:Back' },
  resize: { path: 'window/rect', name: 'WebDriver:SetWindowRect' },
  timeouts: { path: 'timeouts', name: 'WebDriver:SetTimeouts' },
  run: { path: 'execute/async', name: 'WebDriver:ExecuteAsyncScript' },
  act: { path: 'actions', name: 'WebDriver:PerformActions' },
} as const

type Command = keyof typeof COMMANDS

export interface Browser {
  open(url: string): Promise<void>
  /** Goes back in the tab's history. */
  back(): Promise<void>
  /** Resizes the outer window. */
  resize(width: number, height: number): Promise<void>
  /** Runs a function in the page and returns its awaited result. The function can use only its arguments. */
  run<Args extends readonly unknown[], Answer>(
    what: (...args: Args) => Answer,
    ...args: Args
  ): Promise<Awaited<Answer>>
  /** Presses keys in sequence with native events. A name such as `ArrowRight` is one key. */
  press(...keys: readonly (keyof typeof KEYS | (string & {}))[]): Promise<void>
  pressWithControl(key: string): Promise<void>
  /** Clicks the first element that matches a selector. */
  click(selector: string): Promise<void>
  close(): Promise<void>
}

/** The WebDriver code points of non-printing keys. */
const KEYS = { ArrowLeft: '\ue012', ArrowRight: '\ue014', Escape: '\ue00c', Enter: '\ue007', Tab: '\ue004' }
const CONTROL = '\ue009'

/** The timeout for a page to respond. */
const TIMEOUT_MS = 120_000

/** Wraps a command transport with an open session as a browser. */
export async function steer(send: Send, close: () => Promise<void>): Promise<Browser> {
  await send('timeouts', { script: TIMEOUT_MS, pageLoad: TIMEOUT_MS })
  const run: Browser['run'] = async (what, ...args) => {
    const script = `const done = arguments[arguments.length - 1]
      Promise.resolve().then(() => (${what})(...JSON.parse(arguments[0]))).then(
        (answer) => done(JSON.stringify({ answer })), (error) => done(JSON.stringify({ error: String(error) })))`
    const response = JSON.parse(String(await send('run', { script, args: [JSON.stringify(args)] })))
    if (response.error !== undefined) throw new Error(response.error)
    return response.answer
  }
  const act = (source: object) => send('act', { actions: [source] })
  return {
    run,
    close,
    open: async (url) => void (await send('open', { url })),
    back: async () => void (await send('back', {})),
    resize: async (width, height) => void (await send('resize', { width, height })),
    async press(...keys) {
      const values = keys.map((key) => (KEYS as Readonly<Record<string, string>>)[key] ?? key)
      const actions = values.flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })))
      await act({ type: 'key', id: 'keyboard', actions })
    },
    async pressWithControl(key) {
      const down = [CONTROL, key].map((value) => ({ type: 'keyDown', value }))
      const up = [key, CONTROL].map((value) => ({ type: 'keyUp', value }))
      await act({ type: 'key', id: 'keyboard', actions: [...down, ...up] })
    },
    async click(selector) {
      const at = await run((wanted) => {
        const found = document.querySelector(wanted)
        if (!found) throw new Error(`there is no ${wanted}`)
        found.scrollIntoView({ block: 'nearest', behavior: 'instant' })
        const { x, y, width, height } = found.getBoundingClientRect()
        return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) }
      }, selector)
      const actions = [
        { type: 'pointerMove', duration: 0, ...at },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ]
      await act({ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions })
    },
  }
}
