import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { findProgram } from '../../../../scripts/programs.mjs'
import { freePorts, type Line, type Talker, talk } from './processes.ts'

/** The program; undefined where there is none. */
export const SERF = findProgram('serf')

/** A real agent of Serf's. */
export interface Agent extends Talker {
  readonly port: number
  /** What it holds of each member. */
  members(): Promise<Readonly<Record<string, string>>>
  /** Leaves politely. */
  leave(): Promise<void>
  /** The lines of its log that say some words. */
  said(words: string | RegExp, fromMs?: number): readonly Line[]
}

/** Starts an agent, alone or in the cluster of another. */
export async function startAgent(name: string, through?: Agent): Promise<Agent> {
  const program = SERF ?? 'serf'
  const [port = 0, rpc = 0] = await freePorts(2)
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
  ])
  const ask = async (...words: readonly string[]): Promise<string> =>
    (await promisify(execFile)(program, [...words, '-rpc-addr', `127.0.0.1:${rpc}`])).stdout
  return {
    ...talker,
    port,
    async members() {
      const { members } = JSON.parse(await ask('members', '-format', 'json')) as {
        readonly members: readonly { readonly name: string; readonly status: string }[]
      }
      return Object.fromEntries(members.map((member) => [member.name, member.status]))
    },
    async leave() {
      await ask('leave')
    },
    said: (words, fromMs = 0) =>
      talker.lines.filter(({ atMs, text }) => atMs >= fromMs && new RegExp(words).test(text)),
  }
}
