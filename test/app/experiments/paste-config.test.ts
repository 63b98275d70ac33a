import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { formState } from '../../../src/app/experiments/form-state.ts'
import { pasteConfig } from '../../../src/app/experiments/timeout/paste-config.ts'
import * as worker from '../../../src/interop/config/page/read-in-worker.ts'
import { readConfig } from '../../../src/interop/config/read.ts'

const long = (value) => `# ${'x'.repeat(50_000)}\nsuspicion_mult = ${value}`
/** Each function completes one of the worker's reads. */
let reads = []

beforeEach(() => {
  vi.useFakeTimers()
  reads = []
  vi.spyOn(worker, 'readConfigInWorker').mockImplementation(
    (text) => new Promise((resolve) => reads.push(() => resolve(readConfig(text)))),
  )
})

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  formState.set({ question: null, pasted: null })
})

test('a long text is read once, when typing pauses', async () => {
  for (const value of [5, 6, 7]) pasteConfig(long(value))
  await vi.runAllTimersAsync()
  expect(reads).toHaveLength(1)
  expect(formState.get().pasted).toMatchObject({ text: long(7), isReading: true })
  reads[0]()
  await vi.runAllTimersAsync()
  expect(formState.get()).toMatchObject({
    pasted: { isReading: false },
    question: { settings: { suspicionMult: 7 } },
  })
})

test('a late result does not replace a newer text', async () => {
  pasteConfig(long(5))
  await vi.runAllTimersAsync()
  pasteConfig('suspicion_mult = 9')
  reads[0]()
  await vi.runAllTimersAsync()
  expect(formState.get()).toMatchObject({
    pasted: { text: 'suspicion_mult = 9', isReading: false },
    question: { settings: { suspicionMult: 9 } },
  })
})
