/** The thread pool on which the `sweep` command runs its trials. */
import { setMaxListeners } from 'node:events'
import { Tinypool } from 'tinypool'
import type { BlockResult, TrialBlock } from '../sweep/block.ts'
import { runSweepTask } from '../sweep/task.ts'

interface PoolOptions {
  /** The plan as JSON text. */
  readonly text: string
  readonly jobs: number
  /** A file that exports `runSweepTask`. Without it, the blocks run on this thread. */
  readonly workerFile: string | undefined
  readonly signal: AbortSignal
}

/**
 * Runs the blocks of a sweep until all are done or the signal aborts. Even a single job gets a thread, so
 * that this one can react to Ctrl-C in the middle of a long block.
 */
export async function runBlocks(
  blocks: readonly TrialBlock[],
  { text, jobs, workerFile, signal }: PoolOptions,
  onDone: (found: BlockResult) => void,
): Promise<void> {
  const pool =
    workerFile === undefined
      ? null
      : new Tinypool({ filename: workerFile, name: 'runSweepTask', minThreads: jobs, maxThreads: jobs })
  const queue = blocks.values()
  const work = async (): Promise<void> => {
    for (const block of queue) {
      if (signal.aborted) return
      const task = { text, ...block }
      onDone(pool ? await pool.run(task, { signal }) : runSweepTask(task))
    }
  }
  // Each running task listens to the signal.
  setMaxListeners(0, signal)
  try {
    await Promise.all(Array.from({ length: jobs }, work))
  } catch (error) {
    if (!signal.aborted) throw error
  } finally {
    await pool?.destroy()
  }
}
