import { connect } from 'node:net'
import { type Address, canonicalIp, formatHostPort } from '../address.ts'
import type { StreamMessage } from '../codec/stream.ts'
import { receiveMessage } from './hear.ts'
import { type SocketResult, socketErr, socketOk } from './trouble.ts'

export interface Reply {
  readonly message: StreamMessage
  /** This machine's address on the connection. */
  readonly localHost: string
}

/** Opens a TCP connection, sends a request and reads the reply. */
export async function tcpRequest(to: Address, bytes: Uint8Array): Promise<SocketResult<Reply>> {
  const address = formatHostPort(to)
  const socket = connect({ host: to.host, port: to.port })
  let localHost = ''
  socket.once('connect', () => {
    localHost = canonicalIp(socket.localAddress ?? '')
    socket.write(bytes)
  })
  const result = await receiveMessage(socket)
  socket.destroy()
  if (result.ok) return socketOk({ message: result.value, localHost })
  if ('code' in result) return socketErr({ what: 'no-answer', address, code: result.code })
  return socketErr({ what: 'not-understood', address, why: result.why })
}
