/**
 * Drives Firefox through Marionette. WebDriver BiDi is avoided: while a BiDi session is open, a worker that starts
 * another can block in `new Worker` for ever.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { reservePort } from '../../support/ports.ts'
import { type Browser, COMMANDS, steer } from './browser.ts'
import { end, start, until } from './process.ts'

/** Starts Firefox with a fresh profile, changing only its port and its background requests. */
export async function startFirefox(program: string): Promise<Browser> {
  const port = await reservePort()
  const profile = await mkdtemp(join(tmpdir(), 'gossip-firefox-'))
  const preferences = {
    'marionette.port': port,
    'app.update.enabled': false,
    'browser.shell.checkDefaultBrowser': false,
    'browser.startup.homepage_override.mstone': 'ignore',
    'datareporting.policy.dataSubmissionEnabled': false,
    'network.captive-portal-service.enabled': false,
    'network.connectivity-service.enabled': false,
    'services.settings.server': 'data:,',
    'toolkit.telemetry.server': 'data:,',
  }
  const lines = Object.entries(preferences).map(
    ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});`,
  )
  await writeFile(join(profile, 'user.js'), lines.join('\n'))
  const process = start(program, ['--headless', '--marionette', '--no-remote', '--profile', profile])
  const socket = await until(process, () => dial(port))
  const ask = speak(socket)
  await ask('WebDriver:NewSession', { capabilities: {} })
  return steer(
    (command, parameters) => ask(COMMANDS[command].name, parameters),
    async () => {
      socket.destroy()
      await end(process)
      await rm(profile, { recursive: true, force: true, maxRetries: 5 })
    },
  )
}

function dial(port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1', () => resolve(socket))
    socket.once('error', reject)
  })
}

/** Each frame is a length, a colon and a text: a numbered call or its response. */
function speak(socket: Socket): (name: string, parameters?: object) => Promise<unknown> {
  const calls = new Map<number, (error: { message: string } | null, answer: unknown) => void>()
  let received = Buffer.alloc(0)
  let last = 0
  socket.on('data', (data) => {
    received = Buffer.concat([received, data])
    for (let colon = received.indexOf(':'); colon > 0; colon = received.indexOf(':')) {
      const end = colon + 1 + Number(received.subarray(0, colon))
      if (received.length < end) return
      const frame: unknown = JSON.parse(String(received.subarray(colon + 1, end)))
      received = received.subarray(end)
      // The first frame is a greeting.
      if (Array.isArray(frame)) calls.get(frame[1])?.(frame[2], frame[3])
    }
  })
  return (name, parameters = {}) =>
    new Promise((resolve, reject) => {
      const id = ++last
      const lost = () => reject(new Error(`Firefox ended during ${name}`))
      socket.once('close', lost)
      calls.set(id, (error, answer) => {
        calls.delete(id)
        socket.off('close', lost)
        if (error) reject(new Error(`${name}: ${error.message}`))
        else resolve((answer as { value?: unknown } | null)?.value)
      })
      const text = JSON.stringify([0, id, name, parameters])
      socket.write(`${Buffer.byteLength(text)}:${text}`)
    })
}
