import type { Socket } from 'node:net'
import { after } from '../clock.ts'
import { type Decoded, decodeErr } from '../codec/refusal.ts'
import { MAX_STREAM_BYTES, readStream, type StreamMessage } from '../codec/stream.ts'
import { createStreamBuffer } from '../codec/tape.ts'
import { systemErrorCode } from './trouble.ts'

/** memberlist's timeout for a stream. */
const MAX_MS = 10_000

/** A message, a decoding error or a system error code. */
export type ReceiveResult = Decoded<StreamMessage> | { readonly ok: false; readonly code: string }

/** Reads the single message that a stream carries. Destroys the socket on timeout. */
export function receiveMessage(socket: Socket): Promise<ReceiveResult> {
  return new Promise((resolve) => {
    const tape = createStreamBuffer(MAX_STREAM_BYTES)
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
    socket.on('data', (chunk) => {
      const decoded = tape.add(chunk) ? readStream(tape.bytes) : decodeErr('too-much')
      if (decoded.ok || decoded.why !== 'truncated') finish(decoded)
    })
    socket.on('end', () =>
      finish(tape.bytes.length > 0 ? decodeErr('truncated') : { ok: false, code: 'EOF' }),
    )
    socket.on('error', (error) => finish({ ok: false, code: systemErrorCode(error) }))
    socket.on('close', cancelTimeout)
  })
}
