/** A sweep in the page: on all cores but one, which the page keeps for itself. */
import { startWorker } from '../../fleet/thread/script-url.ts'
import type { Tried, Turn, TurnTask } from '../sweep/turn.ts'
import sweepScript from './sweep.worker.ts?worker&url'

export interface Measuring {
  /** How many threads there are. */
  readonly threads: number
  /** Ends all threads, whatever they do. */
  end(): void
}

export interface Hearer {
  tried(tried: Tried): void
  /** A thread was lost: nothing more will come. */
  failed(): void
}

const MOST_THREADS = 16

/** Makes trials of a plan, which comes as text, turn by turn; each is handed on as soon as it is there. */
export function startMeasuring(text: string, turns: readonly Turn[], { tried, failed }: Hearer): Measuring {
  const threads = Math.max(1, Math.min(MOST_THREADS, navigator.hardwareConcurrency - 1, turns.length))
  const idle: Worker[] = []
  let next = 0
  const end = (): void => {
    for (const worker of workers) worker.terminate()
  }
  const giveWork = (): void => {
    while (idle.length > 0) {
      const turn = turns[next]
      if (turn === undefined) return
      next++
      const task: TurnTask = { text, ...turn }
      idle.pop()?.postMessage(task)
    }
  }
  const workers = Array.from({ length: threads }, (_, at) => {
    const worker = startWorker(sweepScript, `sweep ${at}`)
    worker.onmessage = ({ data }: MessageEvent<Tried>) => {
      if (data.isLast) idle.push(worker)
      giveWork()
      tried(data)
    }
    worker.onerror = () => {
      end()
      failed()
    }
    return worker
  })
  // Each has its next turn before it ends one, for the page may be busy just then.
  idle.push(...workers, ...workers)
  giveWork()
  return { threads, end }
}
