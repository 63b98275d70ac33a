import type { Socket } from 'node:net'
import { after } from '../clock.ts'
import { type Decoded, refused } from '../codec/refusal.ts'
import { MOST_BYTES, readStream, type Speech } from '../codec/stream.ts'
import { createTape } from '../codec/tape.ts'
import { codeOf } from './trouble.ts'

/** How long memberlist lets a stream last. */
const MOST_MS = 10_000

/** Something said, bytes that are none, or the system's word for what went wrong. */
export type Hearing = Decoded<Speech> | { readonly ok: false; readonly code: string }

/** Hears the one thing that the other end of a stream says. The stream is ended when it lasts too long. */
export function hearOne(socket: Socket): Promise<Hearing> {
  return new Promise((answer) => {
    const tape = createTape(MOST_BYTES)
    const callOff = after(MOST_MS, () => {
      answer({ ok: false, code: 'ETIMEDOUT' })
      socket.destroy()
    })
    const finish = (hearing: Hearing): void => {
      answer(hearing)
      // Whoever has been heard is heard no more, and must not fill the memory.
      socket.removeAllListeners('data')
      socket.resume()
    }
    socket.on('data', (piece) => {
      const said = tape.add(piece) ? readStream(tape.bytes) : refused('too-much')
      if (said.ok || said.why !== 'truncated') finish(said)
    })
    socket.on('end', () => finish(tape.bytes.length > 0 ? refused('truncated') : { ok: false, code: 'EOF' }))
    socket.on('error', (error) => finish({ ok: false, code: codeOf(error) }))
    socket.on('close', callOff)
  })
}
