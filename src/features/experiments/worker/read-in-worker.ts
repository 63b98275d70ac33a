/** Reads a long configuration without blocking the page. A chart's stock values take a second or more. */
import { connectWorker } from '../../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../../sim/engine/workers/start-worker.ts'
import { type Config, readConfig } from '../config/read.ts'
import { type ReaderCalls, unpackConfig } from './calls.ts'
import configScript from './config.worker.ts?worker&url'

/** Falls back on this thread if the worker throws. Never resolves once `signal` is aborted. */
export async function readConfigInWorker(
  text: string,
  signal: AbortSignal,
  chosenId?: string,
): Promise<Config> {
  const { call, dispose } = connectWorker<ReaderCalls>(() => startWorker(configScript, 'configuration'))
  signal.addEventListener('abort', dispose)
  const packed = await call('read', text, chosenId)
  dispose()
  return packed === null ? readConfig(text, chosenId) : unpackConfig(packed)
}
