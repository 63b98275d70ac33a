import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createBusyTracker } from '../../../src/session/player/cursor.ts'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] })
})
afterEach(() => {
  vi.useRealTimers()
})

const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms))

test('work counts as slow after 200 ms, and not before', async () => {
  const patience = createBusyTracker(() => undefined)
  expect(patience.isSlow).toBe(false)
  const work = patience.during(() => pause(300))
  vi.advanceTimersByTime(200)
  expect(patience.isSlow).toBe(false)
  vi.advanceTimersByTime(1)
  expect(patience.isSlow).toBe(true)
  vi.advanceTimersByTime(100)
  await work
  expect(patience.isSlow).toBe(false)
})

test('the tracker goes idle once, when the outermost work ends or fails', async () => {
  let ends = 0
  const patience = createBusyTracker(() => ends++)
  const failing = patience.during(async () => {
    await patience.during(async () => undefined)
    expect(ends).toBe(0)
    throw new Error('no')
  })
  await expect(failing).rejects.toThrow('no')
  expect(ends).toBe(1)
  expect(await patience.during(async () => 3)).toBe(3)
  expect(ends).toBe(2)
})
