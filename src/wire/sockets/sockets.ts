/** A member's UDP and TCP sockets, bound to the same address and port. */
import { createSocket, type Socket as Datagrams } from 'node:dgram'
import { once } from 'node:events'
import { createServer, type Server, type Socket as Stream } from 'node:net'
import { type Address, canonicalIp, formatHostPort } from '../address.ts'
import type { StreamMessage } from '../codec/stream.ts'
import { receiveMessage } from './hear.ts'
import { type ConnectionError, type SocketResult, socketErr, socketOk, systemErrorCode } from './trouble.ts'

/** Handlers for incoming messages. */
export interface SocketHandlers {
  datagram(bytes: Uint8Array, from: Address): void
  /** Handles a stream's message. Returns false if there will be no reply. Replying ends the stream. */
  stream(speech: StreamMessage, from: Address, reply: (bytes: Uint8Array) => void): boolean
}

export interface Sockets {
  readonly address: Address
  send(to: Address, bytes: Uint8Array): void
  /** Closes both sockets once pending datagrams have been sent. */
  close(): Promise<void>
}

const MAX_STREAMS = 64
/** A port that the system picks is free for TCP but may be taken for UDP, so retry. */
const TRIES = 8

/** Opens both sockets. Port 0 picks a free port. */
export async function openSockets(at: Address, handlers: SocketHandlers): Promise<SocketResult<Sockets>> {
  for (let tries = 1; ; tries++) {
    const opened = await open(at, handlers)
    if (opened.ok || at.port !== 0 || opened.trouble.what !== 'port-taken' || tries === TRIES) return opened
  }
}

async function open(at: Address, handlers: SocketHandlers): Promise<SocketResult<Sockets>> {
  const streams = new Set<Stream>()
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    streams.add(socket)
    socket.once('close', () => streams.delete(socket))
    void serveConnection(socket, handlers)
  })
  server.maxConnections = MAX_STREAMS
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
    return socketErr(bindError(systemErrorCode(error), address))
  }
  // A datagram that cannot be sent counts as lost.
  datagrams.on('error', ignore)
  server.on('error', ignore)
  datagrams.on('message', (bytes, { address: host, port }) =>
    handlers.datagram(bytes, { host: canonicalIp(host), port }),
  )
  return socketOk(socketsOf(address, datagrams, server, streams))
}

function socketsOf(
  address: Address,
  datagrams: Datagrams,
  server: Server,
  streams: ReadonlySet<Stream>,
): Sockets {
  let pendingSends: Promise<unknown> = Promise.resolve()
  return {
    address,
    send({ host, port }, bytes) {
      // Port 0 is unreachable, even if a member advertises it.
      if (port === 0) return
      const sent = new Promise<void>((done) => datagrams.send(bytes, port, host, () => done()))
      pendingSends = Promise.all([pendingSends, sent])
    },
    async close() {
      await pendingSends
      server.close()
      for (const stream of streams) stream.destroy()
      closeQuietly(datagrams)
    },
  }
}

/** Serves one incoming connection. */
async function serveConnection(socket: Stream, handlers: SocketHandlers): Promise<void> {
  const host = canonicalIp(socket.remoteAddress ?? '')
  const from = { host, port: socket.remotePort ?? 0 }
  const result = await receiveMessage(socket)
  if (!result.ok) socket.destroy()
  else if (!handlers.stream(result.value, from, (bytes) => socket.end(bytes))) socket.end()
}

function bindError(code: string, at: Address): ConnectionError {
  const address = formatHostPort(at)
  if (code === 'EADDRINUSE') return { what: 'port-taken', address }
  if (code === 'EADDRNOTAVAIL') return { what: 'no-such-address', address }
  return { what: 'no-socket', address, code }
}

function closeQuietly(datagrams: Datagrams): void {
  try {
    datagrams.close()
  } catch {
    // The socket was never bound.
  }
}

function ignore(): void {
  // The next datagram tries again.
}
