/** Holds a text to the laws on this one thread, and tells after each run what is known. */
import '../../fleet/thread/bare-thread.ts'
import { type TryOrder, tryText } from '../storm/own-text.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data }: MessageEvent<TryOrder>) => {
  for (const verdict of tryText(data)) self.postMessage(verdict)
}
