import type { Socket } from 'node:net'
import { after } from '../clock.ts'
import { type Decoded, refused } from '../codec/refusal.ts'
import { MOST_BYTES, readStream, type Speech } from '../codec/stream.ts'
import { createTape } from '../codec/tape.ts'
import { codeOf } from './trouble.ts'

/** memberlist's timeout for a stream. */
const MOST_MS = 10_000

/** A message, a decoding error or a system error code. */
export type Hearing = Decoded<Speech> | { readonly ok: false; readonly code: string }

/** Reads the single message that a stream carries. Destroys the socket on timeout. */
export function hearOne(socket: Socket): Promise<Hearing> {
  return new Promise((resolve) => {
    const tape = createTape(MOST_BYTES)
    const cancelTimeout = after(MOST_MS, () => {
      resolve({ ok: false, code: 'ETIMEDOUT' })
      socket.destroy()
    })
    const finish = (result: Hearing): void => {
      resolve(result)
      // Discard any further data, so that it cannot fill the memory.
      socket.removeAllListeners('data')
      socket.resume()
    }
    socket.on('data', (chunk) => {
      const decoded = tape.add(chunk) ? readStream(tape.bytes) : refused('too-much')
      if (decoded.ok || decoded.why !== 'truncated') finish(decoded)
    })
    socket.on('end', () => finish(tape.bytes.length > 0 ? refused('truncated') : { ok: false, code: 'EOF' }))
    socket.on('error', (error) => finish({ ok: false, code: codeOf(error) }))
    socket.on('close', cancelTimeout)
  })
}
