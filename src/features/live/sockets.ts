/**
 * A member's UDP and TCP sockets, bound to the same address and port, and its outgoing TCP requests. They add
 * and remove the cluster's label and encryption, and drop what lacks them.
 */
import { createSocket, type Socket as Datagrams } from 'node:dgram'
import { once } from 'node:events'
import { connect, createServer, type Server, type Socket, type Socket as Stream } from 'node:net'
import { type Address, canonicalIp, formatHostPort } from './address.ts'
import { after } from './clock.ts'
import {
  type Envelope,
  openDatagram,
  openStream,
  overheadOf,
  type StreamSide,
  sealDatagram,
  sealStream,
} from './codec/envelope.ts'
import { type Decoded, type DecodeError, decodeErr } from './codec/result.ts'
import { createStreamBuffer, MAX_STREAM_BYTES, type StreamMessage } from './codec/stream.ts'

/** Handlers for incoming messages. */
export interface SocketHandlers {
  datagram(bytes: Uint8Array, from: Address): void
  /** Handles a stream's message. Returns false if there will be no reply. Replying ends the stream. */
  stream(message: StreamMessage, from: Address, reply: (bytes: Uint8Array) => void): boolean
}

export interface Sockets {
  readonly address: Address
  /** The bytes that `send` adds to a datagram. */
  readonly overheadBytes: number
  send(to: Address, bytes: Uint8Array): void
  /** Opens a TCP connection, sends a request and reads the reply. */
  request(to: Address, bytes: Uint8Array): Promise<SocketResult<Reply>>
  /** Closes both sockets once pending datagrams have been sent. */
  close(): Promise<void>
}

const MAX_STREAMS = 64
/** A port that the system picks is free for TCP but may be taken for UDP, so retry. */
const TRIES = 8

/** Opens both sockets. Port 0 picks a free port. */
export async function openSockets(
  at: Address,
  envelope: Envelope,
  handlers: SocketHandlers,
): Promise<SocketResult<Sockets>> {
  for (let tries = 1; ; tries++) {
    const opened = await open(at, envelope, handlers)
    if (opened.ok || at.port !== 0 || opened.error.what !== 'port-taken' || tries === TRIES) return opened
  }
}

async function open(
  at: Address,
  envelope: Envelope,
  handlers: SocketHandlers,
): Promise<SocketResult<Sockets>> {
  const streams = new Set<Stream>()
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    streams.add(socket)
    socket.once('close', () => streams.delete(socket))
    void serveConnection(socket, envelope, handlers)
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
  datagrams.on('message', (bytes, { address: host, port }) => {
    const opened = openDatagram(bytes, envelope)
    if (opened.ok) handlers.datagram(opened.value, { host: canonicalIp(host), port })
  })
  return socketOk(socketsOf(address, envelope, datagrams, server, streams))
}

function socketsOf(
  address: Address,
  envelope: Envelope,
  datagrams: Datagrams,
  server: Server,
  streams: ReadonlySet<Stream>,
): Sockets {
  let pendingSends: Promise<unknown> = Promise.resolve()
  return {
    address,
    overheadBytes: overheadOf(envelope),
    request: (to, bytes) => tcpRequest(to, bytes, envelope),
    send({ host, port }, bytes) {
      // Port 0 is unreachable, even if a member advertises it.
      if (port === 0) return
      const sent = new Promise<void>((done) =>
        datagrams.send(sealDatagram(bytes, envelope), port, host, () => done()),
      )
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
async function serveConnection(socket: Stream, envelope: Envelope, handlers: SocketHandlers): Promise<void> {
  const host = canonicalIp(socket.remoteAddress ?? '')
  const from = { host, port: socket.remotePort ?? 0 }
  const result = await receiveMessage(socket, envelope, 'request')
  const reply = (bytes: Uint8Array): void => void socket.end(sealStream(bytes, envelope, 'reply'))
  if (!result.ok) socket.destroy()
  else if (!handlers.stream(result.value, from, reply)) socket.end()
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

/** memberlist's timeout for a stream. */
const MAX_MS = 10_000

/** A message, a decoding error or a system error code. */
type ReceiveResult = Decoded<StreamMessage> | { readonly ok: false; readonly code: string }

/** Reads the single message that a stream carries. Destroys the socket on timeout. */
function receiveMessage(socket: Socket, envelope: Envelope, side: StreamSide): Promise<ReceiveResult> {
  return new Promise((resolve) => {
    const buffer = createStreamBuffer(MAX_STREAM_BYTES)
    const cancelTimeout = after(MAX_MS, () => {
      resolve({ ok: false, code: 'ETIMEDOUT' })
      socket.destroy()
    })
    const finish = (result: ReceiveResult): void => {
      resolve(result)
      // Discard any further data, so that it cannot fill the memory.
      socket.removeAllListeners('data')
      socket.resume()
    }
    socket.on('data', (chunk: Buffer) => {
      const decoded = buffer.add(chunk) ? openStream(buffer.bytes, envelope, side) : decodeErr('too-much')
      if (decoded.ok || decoded.why !== 'truncated') finish(decoded)
    })
    socket.on('end', () =>
      finish(buffer.bytes.length > 0 ? decodeErr('truncated') : { ok: false, code: 'EOF' }),
    )
    socket.on('error', (error) => finish({ ok: false, code: systemErrorCode(error) }))
    socket.on('close', cancelTimeout)
  })
}

export interface Reply {
  readonly message: StreamMessage
  /** This machine's address on the connection. */
  readonly localHost: string
}

/** Opens a TCP connection, sends a request and reads the reply. */
export async function tcpRequest(
  to: Address,
  bytes: Uint8Array,
  envelope: Envelope,
): Promise<SocketResult<Reply>> {
  const address = formatHostPort(to)
  const socket = connect({ host: to.host, port: to.port })
  let localHost = ''
  socket.once('connect', () => {
    localHost = canonicalIp(socket.localAddress ?? '')
    socket.write(sealStream(bytes, envelope, 'request'))
  })
  const result = await receiveMessage(socket, envelope, 'reply')
  socket.destroy()
  if (result.ok) return socketOk({ message: result.value, localHost })
  if ('code' in result) return socketErr({ what: 'no-answer', address, code: result.code })
  return socketErr({ what: 'not-understood', address, why: result.why })
}

// Errors in connecting to a cluster, as plain data. `format.ts` turns them into sentences.

export type ConnectionError =
  /** The connection failed or timed out. */
  | { readonly what: 'no-answer'; readonly address: string; readonly code: string }
  /** The reply is not a valid memberlist message. */
  | { readonly what: 'not-understood'; readonly address: string; readonly why: DecodeError }
  /** The remote end reported an error. */
  | { readonly what: 'remote-error'; readonly address: string; readonly text: string }
  | { readonly what: 'no-host'; readonly host: string }
  | { readonly what: 'no-members'; readonly address: string }
  | { readonly what: 'name-taken'; readonly name: string; readonly address: string }
  | { readonly what: 'port-taken'; readonly address: string }
  | { readonly what: 'no-such-address'; readonly address: string }
  | { readonly what: 'no-socket'; readonly address: string; readonly code: string }

export type SocketResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: ConnectionError }

/** Returns a successful result. */
export function socketOk<T>(value: T): SocketResult<T> {
  return { ok: true, value }
}

/** Returns a failed result. */
export function socketErr(what: ConnectionError): { readonly ok: false; readonly error: ConnectionError } {
  return { ok: false, error: what }
}

/** Returns an error's system code, such as ECONNREFUSED. */
function systemErrorCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : 'unknown'
}
