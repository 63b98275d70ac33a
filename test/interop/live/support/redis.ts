import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '../../../../scripts/programs.mjs'
import { endAll, isFree, soon, type Talker, talk } from './processes.ts'

/** The program; undefined where there is none. */
export const REDIS = findProgram('redis')

/** A real server of a Redis Cluster. */
export interface Server extends Talker {
  readonly port: number
  /** Sends a command, and answers with the text that comes back. */
  ask(...words: readonly (string | number)[]): Promise<string>
  /** What it holds of the server at a port: `master`, `master,fail?` or `master,fail`, for example. */
  flagsOf(port: number): Promise<string>
  /** The same as it stands in its nodes.conf. */
  saved(port: number): string
  /** Starts the server again, when it has ended, with its nodes.conf. */
  again(): Server
}

const SLOTS = 16_384
/** The port at which the servers talk to each other lies so far above their own. */
const BUS = 10_000

const folders = new Set<string>()

/** Ends all servers, and leaves nothing behind. */
export async function endServers(): Promise<void> {
  await endAll()
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
}

/**
 * So many ports that are free with those of the bus, and below the ones that connections are given. Processes side by side
 * look elsewhere.
 */
async function portsFor(servers: number): Promise<number[]> {
  const ports: number[] = []
  for (let port = BUS + ((101 * process.pid) % BUS); ports.length < servers; port++)
    if ((await isFree(port)) && (await isFree(port + BUS))) ports.push(port)
  return ports
}

/** Starts so many masters that know each other and which slots each of them serves. */
export async function startCluster(servers: number, nodeTimeoutMs: number): Promise<readonly Server[]> {
  const ports = await portsFor(servers)
  const all = ports.map((port, i) => startServer(`r${i}`, port, nodeTimeoutMs))
  await soon(async () => void (await Promise.all(all.map(({ ask }) => ask('PING')))))
  for (const [i, server] of all.entries()) {
    const first = Math.floor((i * SLOTS) / servers)
    await server.ask('CLUSTER', 'SET-CONFIG-EPOCH', i + 1)
    await server.ask('CLUSTER', 'ADDSLOTSRANGE', first, Math.floor(((i + 1) * SLOTS) / servers) - 1)
    if (i > 0) await server.ask('CLUSTER', 'MEET', '127.0.0.1', ports[0] ?? 0)
  }
  await soon(async () => {
    for (const server of all)
      for (const port of ports)
        if (!(await server.flagsOf(port)).endsWith('master'))
          throw new Error('they do not know each other yet')
    // A majority is one of those that are known to serve slots: before, a single one may condemn.
    for (const server of all)
      if (!(await server.ask('CLUSTER', 'INFO')).includes(`cluster_size:${servers}`))
        throw new Error('they do not know yet who serves slots')
  })
  return all
}

function startServer(
  name: string,
  port: number,
  nodeTimeoutMs: number,
  folder = mkdtempSync(join(tmpdir(), 'gossip-redis-')),
): Server {
  folders.add(folder)
  const settings = [
    '--port',
    `${port}`,
    '--bind',
    '127.0.0.1',
    '--dir',
    folder,
    '--save',
    '',
    '--appendonly',
    'no',
    '--cluster-enabled',
    'yes',
    '--cluster-node-timeout',
    `${nodeTimeoutMs}`,
  ]
  // The same program is also a tool that looks files through, under another name.
  const talker = talk(name, REDIS ?? 'redis-server', settings, 'redis-server')
  const ask = (...words: readonly (string | number)[]): Promise<string> => askAt(port, words.join(' '))
  return {
    ...talker,
    port,
    ask,
    flagsOf: async (of) => flagsIn(await ask('CLUSTER', 'NODES'), of),
    saved: (of) => flagsIn(readFileSync(join(folder, 'nodes.conf'), 'utf8'), of),
    again: () => startServer(name, port, nodeTimeoutMs, folder),
  }
}

/** A list of nodes has a line for each, whether it is asked for or saved. */
function flagsIn(nodes: string, port: number): string {
  const line = nodes.split('\n').find((text) => text.includes(`:${port}@`))
  return line?.split(' ')[2] ?? 'unknown'
}

/** One command over a connection of its own; what is an error for Redis is one here. */
async function askAt(port: number, line: string): Promise<string> {
  const socket = connect(port, '127.0.0.1')
  await once(socket, 'connect')
  socket.end(`${line}\r\n`)
  let answer = ''
  for await (const part of socket) answer += part
  if (answer.startsWith('-')) throw new Error(answer)
  return answer
}
