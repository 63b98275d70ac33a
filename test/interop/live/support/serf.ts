import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { findProgram } from '../../../../scripts/testing/find-program.mjs'
import { reservePort } from '../../../support/ports.ts'
import { type Line, type Talker, talk } from './processes.ts'

/** The path of the executable, or undefined if it is not installed. */
export const SERF = findProgram('serf')

/** A real Serf agent. */
export interface Agent extends Talker {
  readonly port: number
  /** Returns its status for each member. */
  members(): Promise<Readonly<Record<string, string>>>
  /** Runs a `serf` command against it and returns the output. */
  command(name: string, ...args: readonly string[]): Promise<string>
  /** Leaves gracefully. */
  leave(): Promise<void>
  /** Returns the log lines that contain the given text. */
  logLines(words: string | RegExp, fromMs?: number): readonly Line[]
}

/** Starts an agent, alone or joining another's cluster. */
export async function startAgent(
  name: string,
  through?: Agent,
  flags: readonly string[] = [],
): Promise<Agent> {
  const program = SERF ?? 'serf'
  const port = await reservePort()
  const rpc = await reservePort()
  const talker = talk(name, program, [
    'agent',
    '-node',
    name,
    '-bind',
    `127.0.0.1:${port}`,
    '-rpc-addr',
    `127.0.0.1:${rpc}`,
    '-log-level',
    'debug',
    ...(through ? ['-join', `127.0.0.1:${through.port}`] : []),
    ...flags,
  ])
  const ask = async (name: string, ...args: readonly string[]): Promise<string> =>
    (await promisify(execFile)(program, [name, '-rpc-addr', `127.0.0.1:${rpc}`, ...args])).stdout
  return {
    ...talker,
    port,
    command: ask,
    async members() {
      const { members } = JSON.parse(await ask('members', '-format', 'json')) as {
        readonly members: readonly { readonly name: string; readonly status: string }[]
      }
      return Object.fromEntries(members.map((member) => [member.name, member.status]))
    },
    async leave() {
      await ask('leave')
    },
    logLines: (words, fromMs = 0) =>
      talker.lines.filter(({ atMs, text }) => atMs >= fromMs && new RegExp(words).test(text)),
  }
}
