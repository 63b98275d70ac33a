import { expect, test, vi } from 'vitest'
import { failedDownloads, retryDownloads } from '../../../../src/sim/engine/workers/downloads.ts'
import { connectWorker, emitEvent, serveCalls } from '../../../../src/sim/engine/workers/rpc.ts'
import { DummyWorker, turn } from '../../../support/dummy-worker.ts'

/** Connects a client to calls that are served on this thread. */
function open() {
  const [worker, scope] = [new DummyWorker(), new DummyWorker()]
  worker.postMessage = (message) => scope.says(message)
  scope.postMessage = (message) => worker.says(message)
  const calls = {
    async double(value: number, delays: number): Promise<number> {
      for (let i = 0; i < delays; i++) await turn()
      emitEvent(scope, value)
      return 2 * value
    },
    fail(): never {
      throw new Error('broken')
    },
  }
  serveCalls(scope, calls)
  const listener = { onEvent: vi.fn(), onLost: vi.fn() }
  return { worker, ...listener, ...connectWorker<typeof calls, number>(() => worker as never, listener) }
}

test('calls run one at a time, and each gets its own result', async () => {
  const { call, onEvent } = open()
  expect(await Promise.all([call('double', 1, 3), call('double', 2, 0)])).toEqual([2, 4])
  expect(onEvent.mock.calls).toEqual([[1], [2]])
})

test('a call that throws ends the worker, once, and all further calls resolve to null', async () => {
  const { call, worker, onLost } = open()
  expect(await Promise.all([call('fail'), call('fail'), call('double', 1, 0)])).toEqual([null, null, null])
  expect(await call('double', 2, 0)).toBeNull()
  expect([onLost.mock.calls, worker.isEnded]).toEqual([[['Error: broken']], true])
})

test('nothing is reported after dispose', async () => {
  const { call, dispose, worker, onEvent, onLost } = open()
  const onResult = vi.fn()
  void call('double', 1, 0).then(onResult)
  dispose()
  await turn()
  worker.throws('late')
  expect([onResult, onEvent, onLost].flatMap(({ mock }) => mock.calls)).toEqual([])
  expect(worker.isEnded).toBe(true)
})

test('calls wait for a script that did not arrive, until it does or the client is disposed', () => {
  const workers = [0, 1].map(() => Object.assign(new DummyWorker(), { postMessage: vi.fn() }))
  const unused = [...workers]
  const onLost = vi.fn()
  const { call, dispose } = connectWorker(() => unused.shift(), { onLost })
  void call('first')
  workers[0].throws(undefined)
  void call('second')
  expect(failedDownloads.get()).toMatchObject([{ isRepeated: false }])
  retryDownloads()
  expect(workers[1].postMessage.mock.calls.map(([{ method }]) => method)).toEqual(['first', 'second'])
  workers[1].throws(undefined)
  expect(failedDownloads.get()).toMatchObject([{ isRepeated: true }])
  dispose()
  expect([failedDownloads.get(), onLost.mock.calls]).toEqual([[], []])
})
