import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SYSTEMS } from '../../../../src/features/experiments/advisor/systems.ts'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'
import { pasteConfig } from '../../../../src/features/experiments/page/timeout/paste-config.ts'
import { packConfig } from '../../../../src/features/experiments/worker/calls.ts'
import { DummyWorker } from '../../../support/dummy-worker.ts'
import { openPage } from '../../../support/page.ts'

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
})

test('a long text is read once, when typing pauses', async () => {
  const { forms } = openPage(null)
  for (const value of [5, 6, 7]) pasteConfig(forms, long(value))
  await vi.runAllTimersAsync()
  expect(workers).toHaveLength(1)
  expect(forms.get().pasted).toMatchObject({ text: long(7), reading: expect.any(AbortController) })
  workers[0].finish()
  await vi.runAllTimersAsync()
  expect(forms.get().pasted.reading).toBeUndefined()
  expect(forms.get()).toMatchObject({
    pasted: {},
    question: { settings: { suspicionMult: 7 } },
  })
})

test('a late result does not replace a newer text', async () => {
  const { forms } = openPage(null)
  pasteConfig(forms, long(5))
  await vi.runAllTimersAsync()
  pasteConfig(forms, 'suspicion_mult = 9')
  workers[0].finish()
  await vi.runAllTimersAsync()
  expect(forms.get().pasted.reading).toBeUndefined()
  expect(forms.get()).toMatchObject({
    pasted: { text: 'suspicion_mult = 9' },
    question: { settings: { suspicionMult: 9 } },
  })
})

test.each(['loki', 'tempo'])('a bare memberlist block is read once %s is chosen, before or after', (id) => {
  const system = SYSTEMS.find((one) => one.id === id)
  const [before, after] = [openPage(null).forms, openPage(null).forms]
  pasteConfig(before, '', system)
  pasteConfig(after, 'memberlist:\n  gossip_nodes: 5')
  expect(after.get().pasted.config.errors).toEqual([{ code: 'unnamed-memberlist', line: 2 }])
  pasteConfig(after, 'memberlist:\n  gossip_nodes: 5', system)
  for (const forms of [before, after]) {
    for (const value of [6, 7]) pasteConfig(forms, `memberlist:\n  gossip_nodes: ${value}`)
    expect(forms.get().pasted.config.errors).toEqual([])
    expect(forms.get().question).toMatchObject({ system: { id }, settings: { gossipNodes: 7 } })
  }
})
