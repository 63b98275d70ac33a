/** Drives WebKit, Safari's engine, in WebKitGTK's MiniBrowser: plain HTTP requests, on a virtual display. */

import { reservePort } from '../../support/ports.ts'
import { type Browser, COMMANDS, steer } from './browser.ts'
import { end, start, until } from './process.ts'

/** Starts WebKit and its driver. */
export async function startWebKit(program: string): Promise<Browser> {
  const port = await reservePort()
  const driver = [program, '--host=127.0.0.1', `--port=${port}`]
  const screen = ['--auto-servernum', '--server-args=-screen 0 1440x900x24']
  // Otherwise it would wait for a GPU that does not exist.
  const env = { WEBKIT_DISABLE_DMABUF_RENDERER: '1', GTK_A11Y: 'none' }
  const process = start('xvfb-run', [...screen, 'dbus-run-session', '--', ...driver], env)
  const ask = async (method: string, path: string, body?: object): Promise<unknown> => {
    const answer = await fetch(`http://127.0.0.1:${port}/${path}`, { method, body: JSON.stringify(body) })
    const { value } = (await answer.json()) as { value: { message?: string } }
    if (!answer.ok) throw new Error(`${path}: ${value.message}`)
    return value
  }
  await until(process, () => ask('GET', 'status'))
  const { sessionId } = (await ask('POST', 'session', { capabilities: {} })) as { sessionId: string }
  return steer(
    (command, parameters) => ask('POST', `session/${sessionId}/${COMMANDS[command].path}`, parameters),
    async () => {
      await ask('DELETE', `session/${sessionId}`).catch(() => undefined)
      await end(process)
    },
  )
}
