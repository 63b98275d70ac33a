import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'

/** A process and its children, which are terminated together. */
export interface Started {
  readonly child: ChildProcess
  readonly name: string
  /** Returns its error output. */
  output(): string
}

export function start(name: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Started {
  const options = { detached: true, env: { ...process.env, ...env } } as const
  const child = spawn(name, args, { ...options, stdio: ['ignore', 'ignore', 'pipe'] })
  let output = ''
  child.stderr.on('data', (data) => {
    output = `${output}${data}`.slice(-2000)
  })
  child.on('error', (error) => {
    output += String(error)
  })
  return { child, name, output: () => output }
}

const TIMEOUT_MS = 90_000

/** Retries until the process exits or the timeout expires. */
export async function until<T>(started: Started, attempt: () => Promise<T>): Promise<T> {
  const { child, name, output } = started
  const began = performance.now()
  for (;;) {
    try {
      return await attempt()
    } catch (error) {
      if (child.exitCode !== null || child.pid === undefined || performance.now() - began > TIMEOUT_MS) {
        await end(started)
        throw new Error(`${name} failed to start: ${output() || error}`)
      }
      await wait(50)
    }
  }
}

/** Terminates a process and its children. */
export async function end({ child }: Started): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null) return
  const gone = once(child, 'exit')
  process.kill(-child.pid, 'SIGTERM')
  const killTimer = setTimeout(() => process.kill(-(child.pid as number), 'SIGKILL'), 3000)
  await gone
  clearTimeout(killTimer)
}
