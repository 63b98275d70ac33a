import { connect } from 'node:net'
import { type Address, canonical, writeAddress } from '../address.ts'
import type { Speech } from '../codec/stream.ts'
import { hearOne } from './hear.ts'
import { fine, type SocketResult, trouble } from './trouble.ts'

export interface Reply {
  readonly speech: Speech
  /** The address of this machine that the other end saw. */
  readonly localHost: string
}

/** Opens a stream to an address, says something, and hears the answer. */
export async function call(to: Address, bytes: Uint8Array): Promise<SocketResult<Reply>> {
  const address = writeAddress(to)
  const socket = connect({ host: to.host, port: to.port })
  let localHost = ''
  socket.once('connect', () => {
    localHost = canonical(socket.localAddress ?? '')
    socket.write(bytes)
  })
  const hearing = await hearOne(socket)
  socket.destroy()
  if (hearing.ok) return fine({ speech: hearing.value, localHost })
  if ('code' in hearing) return trouble({ what: 'no-answer', address, code: hearing.code })
  return trouble({ what: 'not-understood', address, why: hearing.why })
}
