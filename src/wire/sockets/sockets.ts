/** The two sockets of a member: one for datagrams and one for streams, at the same address and port. */
import { createSocket, type Socket as Datagrams } from 'node:dgram'
import { once } from 'node:events'
import { createServer, type Server, type Socket as Stream } from 'node:net'
import { type Address, canonical, writeAddress } from '../address.ts'
import type { Speech } from '../codec/stream.ts'
import { hearOne } from './hear.ts'
import { codeOf, fine, type SocketResult, type Trouble, trouble } from './trouble.ts'

/** What comes in. */
export interface Ears {
  datagram(bytes: Uint8Array, from: Address): void
  /** Something said on a stream; false when it will not be answered. The answer ends the stream. */
  speech(speech: Speech, from: Address, reply: (bytes: Uint8Array) => void): boolean
}

export interface Sockets {
  readonly address: Address
  send(to: Address, bytes: Uint8Array): void
  /** Closes both, once all that was sent has left. */
  close(): Promise<void>
}

const MOST_STREAMS = 64
/** Whoever lets the system choose a port gets one that is free for streams; for datagrams it may be taken. */
const TRIES = 8

/** Opens both; port 0 is any that is free. */
export async function openSockets(at: Address, ears: Ears): Promise<SocketResult<Sockets>> {
  for (let tries = 1; ; tries++) {
    const opened = await open(at, ears)
    if (opened.ok || at.port !== 0 || opened.trouble.what !== 'port-taken' || tries === TRIES) return opened
  }
}

async function open(at: Address, ears: Ears): Promise<SocketResult<Sockets>> {
  const streams = new Set<Stream>()
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    streams.add(socket)
    socket.once('close', () => streams.delete(socket))
    void attend(socket, ears)
  })
  server.maxConnections = MOST_STREAMS
  const datagrams = createSocket(at.host.includes(':') ? 'udp6' : 'udp4')
  let address = at
  try {
    server.listen({ host: at.host, port: at.port, exclusive: true })
    await once(server, 'listening')
    const bound = server.address()
    if (bound !== null && typeof bound === 'object') address = { host: at.host, port: bound.port }
    datagrams.bind({ address: at.host, port: address.port, exclusive: true })
    await once(datagrams, 'listening')
  } catch (error) {
    server.close()
    closeQuietly(datagrams)
    return trouble(troubleOf(codeOf(error), address))
  }
  // A datagram that cannot be sent is lost, as any other may be.
  datagrams.on('error', ignore)
  server.on('error', ignore)
  datagrams.on('message', (bytes, { address: host, port }) =>
    ears.datagram(bytes, { host: canonical(host), port }),
  )
  return fine(socketsOf(address, datagrams, server, streams))
}

function socketsOf(
  address: Address,
  datagrams: Datagrams,
  server: Server,
  streams: ReadonlySet<Stream>,
): Sockets {
  let leaving: Promise<unknown> = Promise.resolve()
  return {
    address,
    send({ host, port }, bytes) {
      // Nobody can be reached at port 0, whoever says so.
      if (port === 0) return
      const sent = new Promise<void>((done) => datagrams.send(bytes, port, host, () => done()))
      leaving = Promise.all([leaving, sent])
    },
    async close() {
      await leaving
      server.close()
      for (const stream of streams) stream.destroy()
      closeQuietly(datagrams)
    },
  }
}

/** Hears one stream. */
async function attend(socket: Stream, ears: Ears): Promise<void> {
  const host = canonical(socket.remoteAddress ?? '')
  const from = { host, port: socket.remotePort ?? 0 }
  const hearing = await hearOne(socket)
  if (!hearing.ok) socket.destroy()
  else if (!ears.speech(hearing.value, from, (bytes) => socket.end(bytes))) socket.end()
}

function troubleOf(code: string, at: Address): Trouble {
  const address = writeAddress(at)
  if (code === 'EADDRINUSE') return { what: 'port-taken', address }
  if (code === 'EADDRNOTAVAIL') return { what: 'no-such-address', address }
  return { what: 'no-socket', address, code }
}

function closeQuietly(datagrams: Datagrams): void {
  try {
    datagrams.close()
  } catch {
    // It was never opened.
  }
}

function ignore(): void {
  // The next datagram tries again.
}
