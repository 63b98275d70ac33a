import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { createErrands } from '../../../src/fleet/mesh/errands.ts'
import { createWatchdog, keepBeating } from '../../../src/fleet/thread/watchdog.ts'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

describe('the watchdog', () => {
  const watch = () => {
    const bite = vi.fn()
    return { bite, dog: createWatchdog(10_000, bite) }
  }

  test('bites once when nothing comes any more, not before its patience is over and a little later', () => {
    const { bite, dog } = watch()
    dog.feed()
    vi.advanceTimersByTime(20_999)
    expect(bite).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect(bite).toHaveBeenCalledTimes(1)
    vi.advanceTimersByTime(100_000)
    expect(bite).toHaveBeenCalledTimes(1)
  })

  test('waits as long as something comes within its patience', () => {
    const { bite, dog } = watch()
    for (let times = 0; times < 20; times++) {
      dog.feed()
      vi.advanceTimersByTime(9_000)
    }
    expect(bite).not.toHaveBeenCalled()
  })

  test('bites nobody while it rests, or before it was ever fed', () => {
    const { bite, dog } = watch()
    vi.advanceTimersByTime(100_000)
    dog.feed()
    dog.rest()
    vi.advanceTimersByTime(100_000)
    expect([bite.mock.calls.length, vi.getTimerCount()]).toEqual([0, 0])
    dog.feed()
    vi.advanceTimersByTime(21_000)
    expect(bite).toHaveBeenCalledTimes(1)
  })
})

describe('errands', () => {
  const open = (gone: readonly number[] = []) => {
    const told: string[] = []
    const errands = createErrands({
      patienceMs: 1000,
      isThere: (shard) => !gone.includes(shard),
      silent(shards) {
        told.push(`silent: ${shards}`)
        shards.forEach(errands.settle)
      },
      over: () => told.push('over'),
    })
    const ask = (atOnce: number) => errands.ask([0, 1, 2, 3], atOnce, (shard) => told.push(`ask ${shard}`))
    return { errands, told, ask }
  }

  test('ask so many at a time, and the next when one has answered', async () => {
    const { errands, told, ask } = open([1])
    const asked = ask(2)
    expect([errands.isUnderWay(), ...told]).toEqual([true, 'ask 0', 'ask 2'])
    errands.settle(2)
    errands.settle(2)
    expect(told.slice(2)).toEqual(['ask 3'])
    errands.settle(0)
    expect(errands.isUnderWay()).toBe(true)
    errands.settle(3)
    expect([errands.isUnderWay(), ...told.slice(3)]).toEqual([false, 'over'])
    await asked
    vi.advanceTimersByTime(100_000)
    expect(told).toHaveLength(4)
  })

  test('give up those that are silent for too long, and go on without them', async () => {
    const { told, ask, errands } = open()
    const asked = ask(3)
    errands.settle(1)
    vi.advanceTimersByTime(60_000)
    await asked
    expect(told).toEqual(['ask 0', 'ask 1', 'ask 2', 'ask 3', 'silent: 0,2,3', 'over'])
  })

  test('give up all, one after the other, where nobody ever answers', async () => {
    const { told, ask } = open()
    const asked = ask(2)
    vi.advanceTimersByTime(60_000)
    await asked
    expect(told).toEqual(['ask 0', 'ask 1', 'silent: 0,1', 'ask 2', 'ask 3', 'silent: 2,3', 'over'])
  })

  test('that fail are over, and whoever waits for them hears of it', async () => {
    const { ask, errands } = open()
    const asked = ask(2)
    errands.fail(new Error('lost'))
    await expect(asked).rejects.toThrow('lost')
    expect([errands.isUnderWay(), vi.getTimerCount()]).toEqual([false, 0])
  })

  test('are over at once where there is nobody to ask', async () => {
    const { told, ask, errands } = open([0, 1, 2, 3])
    await ask(2)
    expect([errands.isUnderWay(), told, vi.getTimerCount()]).toEqual([false, [], 0])
  })
})

test('who keeps beating says so at once, and every five seconds', () => {
  const say = vi.fn()
  keepBeating(say)
  expect(say).toHaveBeenCalledTimes(1)
  vi.advanceTimersByTime(4999)
  expect(say).toHaveBeenCalledTimes(1)
  vi.advanceTimersByTime(10_001)
  expect(say).toHaveBeenCalledTimes(4)
})

test('the watchdog spares who answers in the last second, as after the sleep of a machine', () => {
  const bite = vi.fn()
  const dog = createWatchdog(10_000, bite)
  for (const ms of [20_500, 10_000]) {
    dog.feed()
    vi.advanceTimersByTime(ms)
  }
  expect(bite).not.toHaveBeenCalled()
})
