/** Starts the worker that encodes an animation. Each format's library is loaded only by its own worker. */
import { connectWorker, type WorkerClient } from '../../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../../sim/engine/workers/start-worker.ts'
import type { EncoderCalls } from './encoder-calls.ts'
import gif from './gif.worker.ts?worker&url'
import mp4 from './mp4.worker.ts?worker&url'

const SCRIPTS = { gif, mp4 }

export function startEncoder(format: keyof typeof SCRIPTS): WorkerClient<EncoderCalls> {
  return connectWorker(() => startWorker(SCRIPTS[format], `${format} encoder`))
}
