import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '../../../../scripts/testing/find-program.mjs'
import { isFree, reservePort } from '../../../support/ports.ts'
import { endAll, soon, type Talker, talk } from './processes.ts'

/** The path of the executable, or undefined if it is not installed. */
export const REDIS = findProgram('redis')

/** A real server of a Redis Cluster. */
export interface Server extends Talker {
  readonly port: number
  /** Sends a command and returns the reply. */
  ask(...words: readonly (string | number)[]): Promise<string>
  /** Returns its flags for the server at a port, such as `master`, `master,fail?` or `master,fail`. */
  flagsOf(port: number): Promise<string>
  /** The same flags, as saved in its nodes.conf. */
  saved(port: number): string
  /** Restarts the server with its nodes.conf after it has exited. */
  again(): Server
}

const SLOTS = 16_384
/** The offset of the cluster bus port from the client port. */
const BUS = 10_000

const folders = new Set<string>()

/** Stops all servers and cleans up. */
export async function endServers(): Promise<void> {
  await endAll()
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
}

/** Returns free ports whose bus ports are also free. */
async function portsFor(servers: number): Promise<number[]> {
  const ports: number[] = []
  while (ports.length < servers) {
    const port = await reservePort()
    if (await isFree(port + BUS)) ports.push(port)
  }
  return ports
}

/** Starts the given number of masters, which know each other and each other's slots. */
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
    // The majority counts only masters known to serve slots. Until then, a single one could flag FAIL.
    for (const server of all)
      if (!(await server.ask('CLUSTER', 'INFO')).includes(`cluster_size:${servers}`))
        throw new Error('the slots have not been assigned yet')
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
  // Under another name, the same executable acts as a file checker.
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

/** A node list has one line per node, whether queried or saved. */
function flagsIn(nodes: string, port: number): string {
  const line = nodes.split('\n').find((text) => text.includes(`:${port}@`))
  return line?.split(' ')[2] ?? 'unknown'
}

/** Sends one command on a new connection. A Redis error becomes an error here. */
async function askAt(port: number, line: string): Promise<string> {
  const socket = connect(port, '127.0.0.1')
  await once(socket, 'connect')
  socket.end(`${line}\r\n`)
  let answer = ''
  for await (const part of socket) answer += part
  if (answer.startsWith('-')) throw new Error(answer)
  return answer
}
