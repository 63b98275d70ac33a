import { Tinypool } from 'tinypool'
import type { Found, TrialBlock } from './block.ts'
import { tryInThread } from './task.ts'

/** Makes blocks, several at a time, and hands on each as soon as it is there. */
export type Pool = (blocks: readonly TrialBlock[], done: (found: Found) => void) => Promise<void>

/** So many threads that each run `program`, which hands on `tryInThread`; one is this very thread. */
export function openPool(text: string, jobs: number, program: string): Pool {
  if (jobs === 1)
    return async (blocks, done) => {
      for (const block of blocks) done(tryInThread({ text, ...block }))
    }
  return async (blocks, done) => {
    const pool = new Tinypool({ filename: program, minThreads: jobs, maxThreads: jobs })
    const named = { name: tryInThread.name }
    await Promise.all(blocks.map(async (block) => done(await pool.run({ text, ...block }, named))))
    await pool.destroy()
  }
}
