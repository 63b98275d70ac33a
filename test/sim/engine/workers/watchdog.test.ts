import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { createPendingRequests } from '../../../../src/sim/engine/workers/coordinator/pending-requests.ts'
import { createWatchdog, startHeartbeat } from '../../../../src/sim/engine/workers/watchdog.ts'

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

  test('fires once, shortly after the timeout, when nothing arrives', () => {
    const { bite, dog } = watch()
    dog.feed()
    vi.advanceTimersByTime(20_999)
    expect(bite).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect(bite).toHaveBeenCalledTimes(1)
    vi.advanceTimersByTime(100_000)
    expect(bite).toHaveBeenCalledTimes(1)
  })

  test('keeps waiting while it is fed within the timeout', () => {
    const { bite, dog } = watch()
    for (let times = 0; times < 20; times++) {
      dog.feed()
      vi.advanceTimersByTime(9_000)
    }
    expect(bite).not.toHaveBeenCalled()
  })

  test('does not fire when stopped or never fed', () => {
    const { bite, dog } = watch()
    vi.advanceTimersByTime(100_000)
    dog.feed()
    dog.stop()
    vi.advanceTimersByTime(100_000)
    expect([bite.mock.calls.length, vi.getTimerCount()]).toEqual([0, 0])
    dog.feed()
    vi.advanceTimersByTime(21_000)
    expect(bite).toHaveBeenCalledTimes(1)
  })
})

describe('pending requests', () => {
  const open = (gone: readonly number[] = []) => {
    const calls: string[] = []
    const requests = createPendingRequests({
      timeoutMs: 1000,
      isThere: (shard) => !gone.includes(shard),
      onTimeout(shards) {
        calls.push(`silent: ${shards}`)
        shards.forEach(requests.settle)
      },
      onComplete: () => calls.push('over'),
    })
    const ask = (atOnce: number) => requests.ask([0, 1, 2, 3], atOnce, (shard) => calls.push(`ask ${shard}`))
    return { requests, calls, ask }
  }

  test('are sent with limited concurrency, the next after each response', async () => {
    const { requests, calls, ask } = open([1])
    const asked = ask(2)
    expect([requests.isPending(), ...calls]).toEqual([true, 'ask 0', 'ask 2'])
    requests.settle(2)
    requests.settle(2)
    expect(calls.slice(2)).toEqual(['ask 3'])
    requests.settle(0)
    expect(requests.isPending()).toBe(true)
    requests.settle(3)
    expect([requests.isPending(), ...calls.slice(3)]).toEqual([false, 'over'])
    await asked
    vi.advanceTimersByTime(100_000)
    expect(calls).toHaveLength(4)
  })

  test('give up on shards that time out, and continue without them', async () => {
    const { calls, ask, requests } = open()
    const asked = ask(3)
    requests.settle(1)
    vi.advanceTimersByTime(60_000)
    await asked
    expect(calls).toEqual(['ask 0', 'ask 1', 'ask 2', 'ask 3', 'silent: 0,2,3', 'over'])
  })

  test('give up on all shards in turn if none responds', async () => {
    const { calls, ask } = open()
    const asked = ask(2)
    vi.advanceTimersByTime(60_000)
    await asked
    expect(calls).toEqual(['ask 0', 'ask 1', 'silent: 0,1', 'ask 2', 'ask 3', 'silent: 2,3', 'over'])
  })

  test('reject their promise on failure', async () => {
    const { ask, requests } = open()
    const asked = ask(2)
    requests.fail(new Error('lost'))
    await expect(asked).rejects.toThrow('lost')
    expect([requests.isPending(), vi.getTimerCount()]).toEqual([false, 0])
  })

  test('resolve at once if there are no shards', async () => {
    const { calls, ask, requests } = open([0, 1, 2, 3])
    await ask(2)
    expect([requests.isPending(), calls, vi.getTimerCount()]).toEqual([false, [], 0])
  })
})

test('a heartbeat is sent at once and then every five seconds', () => {
  const send = vi.fn()
  startHeartbeat(send)
  expect(send).toHaveBeenCalledTimes(1)
  vi.advanceTimersByTime(4999)
  expect(send).toHaveBeenCalledTimes(1)
  vi.advanceTimersByTime(10_001)
  expect(send).toHaveBeenCalledTimes(4)
})

test('the watchdog accepts a response in the grace period, as after the machine sleeps', () => {
  const bite = vi.fn()
  const dog = createWatchdog(10_000, bite)
  for (const ms of [20_500, 10_000]) {
    dog.feed()
    vi.advanceTimersByTime(ms)
  }
  expect(bite).not.toHaveBeenCalled()
})
