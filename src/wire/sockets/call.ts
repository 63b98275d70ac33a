import { connect } from 'node:net'
import { type Address, canonical, writeAddress } from '../address.ts'
import type { Speech } from '../codec/stream.ts'
import { hearOne } from './hear.ts'
import { fine, type SocketResult, trouble } from './trouble.ts'

export interface Reply {
  readonly message: Speech
  /** This machine's address on the connection. */
  readonly localHost: string
}

/** Opens a TCP connection, sends a request and reads the reply. */
export async function call(to: Address, bytes: Uint8Array): Promise<SocketResult<Reply>> {
  const address = writeAddress(to)
  const socket = connect({ host: to.host, port: to.port })
  let localHost = ''
  socket.once('connect', () => {
    localHost = canonical(socket.localAddress ?? '')
    socket.write(bytes)
  })
  const result = await hearOne(socket)
  socket.destroy()
  if (result.ok) return fine({ message: result.value, localHost })
  if ('code' in result) return trouble({ what: 'no-answer', address, code: result.code })
  return trouble({ what: 'not-understood', address, why: result.why })
}
