/** Whoever wants to know on the page what a text breaks asks here; the work is done in a worker. */
import { startWorker } from '../../fleet/thread/script-url.ts'
import type { TextVerdict, TryOrder } from '../storm/own-text.ts'
import textScript from './text.worker.ts?worker&url'

export type { TextVerdict, TryOrder } from '../storm/own-text.ts'

/** Holds the text of a scenario to the laws; `tell` hears what is known by and by, and null when the worker was lost. */
export function startTrying(order: TryOrder, tell: (verdict: TextVerdict | null) => void): { end(): void } {
  const worker = startWorker(textScript, 'text')
  worker.onmessage = ({ data }: MessageEvent<TextVerdict>) => tell(data)
  worker.onerror = () => tell(null)
  worker.postMessage(order)
  return { end: () => worker.terminate() }
}
