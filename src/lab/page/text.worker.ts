/** Worker entry: checks a protocol script against the invariants and posts the results after each run. */
import '../../fleet/thread/bare-thread.ts'
import { type TryOrder, tryText } from '../storm/own-text.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data }: MessageEvent<TryOrder>) => {
  for (const verdict of tryText(data)) self.postMessage(verdict)
}
