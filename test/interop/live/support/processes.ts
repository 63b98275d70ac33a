import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { vi } from 'vitest'
import type { AgentEvent } from '../../../../src/features/live/events.ts'

/** A line of a process's output, with the time it was read. */
export interface Line {
  readonly atMs: number
  readonly text: string
}

/** A process and its output so far. */
export interface Talker {
  readonly name: string
  readonly process: ChildProcess
  readonly lines: readonly Line[]
  kill(signal: NodeJS.Signals): void
}

const running = new Set<ChildProcess>()

/** Starts a program, optionally under another name, and captures stdout and stderr. */
export function talk(name: string, program: string, args: readonly string[], argv0 = program): Talker {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], argv0 })
  running.add(child)
  child.once('exit', () => running.delete(child))
  const lines: Line[] = []
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (text) => lines.push({ atMs: performance.now(), text }))
  return { name, process: child, lines, kill: (signal) => void child.kill(signal) }
}

/** Waits for a process to exit, if it has not already. */
export async function endOf({ process }: Talker): Promise<void> {
  if (process.exitCode === null && process.signalCode === null) await once(process, 'exit')
}

/** Kills all remaining processes, including stopped ones. */
export async function endAll(): Promise<void> {
  await Promise.all(
    [...running].map(async (child) => {
      child.kill('SIGKILL')
      await once(child, 'exit')
    }),
  )
}

/** Waits up to the given number of seconds for a condition to hold. */
export function soon(claim: () => void | Promise<void>, seconds = 30): Promise<void> {
  return vi.waitFor(claim, { timeout: 1000 * seconds, interval: 100 })
}

/** One of our nodes, in a process of its own. */
export interface Ours extends Talker {
  readonly events: readonly (AgentEvent & { readonly heardMs: number })[]
  /** Its latest belief about each known member. */
  readonly beliefs: Readonly<Record<string, string>>
}

const LIVE = fileURLToPath(new URL('../../../../scripts/cli/cluster-commands.mjs', import.meta.url))

/** Starts one of our nodes, which joins through a local port. */
export function joinThrough(port: number, name: string, at: number, flags: readonly string[] = []): Ours {
  const words = ['join', `127.0.0.1:${port}`, '--name', name, '--bind', `127.0.0.1:${at}`, '--json']
  const talker = talk(name, process.execPath, [LIVE, ...words, ...flags])
  return {
    ...talker,
    get events() {
      return talker.lines
        .filter(({ text }) => text.startsWith('{'))
        .map(({ atMs, text }) => ({ heardMs: atMs, ...(JSON.parse(text) as AgentEvent) }))
    },
    get beliefs() {
      return Object.fromEntries(
        this.events.flatMap((item) => (item.event === 'belief' ? [[item.member, item.belief]] : [])),
      )
    },
  }
}

/**
 * Returns when a node first held a belief about a member, at or after a given time, or NaN if it never did.
 */
export function whenBelieved({ events }: Ours, member: string, belief: string, fromMs: number): number {
  const found = events.find(
    (item) =>
      item.event === 'belief' && item.member === member && item.belief === belief && item.heardMs >= fromMs,
  )
  return found?.heardMs ?? Number.NaN
}

/** Returns all reports of a suspicion from a given time on. */
export function suspicions({ events }: Ours, fromMs: number): readonly AgentEvent[] {
  return events.filter(
    (item) =>
      item.heardMs >= fromMs &&
      (item.event === 'refuted' || (item.event === 'belief' && ['suspect', 'dead'].includes(item.belief))),
  )
}

export function sleep(seconds: number): Promise<void> {
  return new Promise((done) => setTimeout(done, 1000 * seconds))
}
