import { onTestFinished } from 'vitest'
import { MB, THREAD_BUDGET } from '../../src/sim/engine/memory-budget.ts'

/** Replaces this thread's limit on a round's messages until the end of the test. */
export function stubLimit(megabytes: number, isExhausted = THREAD_BUDGET.isExhausted): void {
  const real = { ...THREAD_BUDGET }
  Object.assign(THREAD_BUDGET, { limitBytes: megabytes * MB, isExhausted })
  onTestFinished(() => void Object.assign(THREAD_BUDGET, real))
}
