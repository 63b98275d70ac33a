import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { formState } from '../../../src/app/experiments/form-state.ts'
import { pasteConfig } from '../../../src/app/experiments/timeout/paste-config.ts'
import { packConfig } from '../../../src/interop/config/page/calls.ts'
import { readConfig } from '../../../src/interop/config/read.ts'
import { DummyWorker } from '../../support/dummy-worker.ts'

const long = (value) => `# ${'x'.repeat(50_000)}\nsuspicion_mult = ${value}`
let workers = []

class Reader extends DummyWorker {
  constructor() {
    super()
    workers.push(this)
  }
  /** Answers as the real worker does, unless it has been terminated. */
  finish() {
    const [{ id, args }] = this.told
    this.onmessage?.({ data: { type: 'result', id, value: packConfig(readConfig(args[0])) } })
  }
}

beforeEach(() => {
  vi.useFakeTimers()
  workers = []
  vi.stubGlobal('Worker', Reader)
  vi.stubGlobal('location', { href: 'http://here/' })
  vi.stubGlobal('origin', 'http://here')
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  formState.set({ question: null, pasted: null })
})

test('a long text is read once, when typing pauses', async () => {
  for (const value of [5, 6, 7]) pasteConfig(long(value))
  await vi.runAllTimersAsync()
  expect(workers).toHaveLength(1)
  expect(formState.get().pasted).toMatchObject({ text: long(7), isReading: true })
  workers[0].finish()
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
  workers[0].finish()
  await vi.runAllTimersAsync()
  expect(formState.get()).toMatchObject({
    pasted: { text: 'suspicion_mult = 9', isReading: false },
    question: { settings: { suspicionMult: 9 } },
  })
})
