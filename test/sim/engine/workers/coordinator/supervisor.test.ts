import { afterEach, describe, expect, test, vi } from 'vitest'
import {
  createPlacement,
  createSupervisor,
} from '../../../../../src/sim/engine/workers/coordinator/supervisor.ts'
import { packReports } from '../../../../../src/sim/engine/workers/shard/packing.ts'
import { DummyWorker, turn } from '../../../../support/dummy-worker.ts'
import { scenarioOf } from '../../../../support/play.ts'

afterEach(() => {
  vi.useRealTimers()
})

/** Six nodes in three workers, which have received nothing since they started. */
function open() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const scenario = scenarioOf({ nodes: 6 })
  const placement = createPlacement(6, 3)
  const dummies = [new DummyWorker(), new DummyWorker(), new DummyWorker()] as const
  const unused = [...dummies]
  const [remember, crashed] = [vi.fn(), vi.fn()]
  const crew = createSupervisor({
    scenario,
    shards: 3,
    placement,
    remember,
    crashed,
    launch: () => unused.shift() ?? new DummyWorker(),
  })
  const spawn = (shard: number) => crew.workers.spawn(shard, scenario)
  for (let node = 0; node < 6; node++) placement.add(node)
  for (const shard of [0, 1, 2]) spawn(shard)
  const takePosted = () => dummies.map((dummy) => dummy.told.splice(0))
  takePosted()
  return {
    ...crew,
    dummies,
    remember,
    spawn,
    told: takePosted,
    placement,
    losses: () => crashed.mock.calls.flat(),
  }
}

const DONE = { type: 'restored' }
const hangUp = (peer: number) => ({ type: 'hangup', peer })
const calling = (shard: number, isFirst = true) =>
  packReports([], [{ shard, isFirst }], (length) => new Uint32Array(length))

describe('a worker', () => {
  test('that becomes unusable ends with its nodes, and its peers and the run are notified once', () => {
    const { dummies, told: takePosted, losses, workers, placement } = open()
    dummies[1].says({ type: 'rejected', message: 'why' })
    workers.terminate([1])
    expect(takePosted()).toEqual([[hangUp(1)], [], [hangUp(1)]])
    expect(losses()).toEqual([[{ nodes: [2, 3], message: 'why' }]])
    expect([workers.running(), dummies[1].isEnded, placement.nodesIn(1).size]).toEqual([[0, 2], true, 0])
  })

  test('is still awaited after one node throws, and ends with its last node', async () => {
    const { dummies, ask, losses } = open()
    const asked = ask([0], vi.fn())
    for (const message of ['a', 'again']) dummies[0].says({ type: 'threw', node: 1, message })
    expect([losses(), dummies[0].isEnded]).toEqual([[], false])
    dummies[0].says({ type: 'threw', node: 0, message: 'b' })
    expect([losses(), dummies[0].isEnded]).toEqual([
      [
        [
          { nodes: [0], message: 'b' },
          { nodes: [1], message: 'a' },
        ],
      ],
      true,
    ])
    await asked
  })

  test('that has ended is not confused with its replacement', () => {
    const { dummies, workers, spawn } = open()
    dummies[0].says(DONE)
    workers.terminate([0])
    spawn(0)
    dummies[0].says(DONE)
    dummies[0].throws('late')
    expect([workers.isThere(0), workers.hasAnswered(0)]).toEqual([true, false])
  })

  test('that stops responding is lost after 31 seconds', () => {
    const { dummies, ask, losses } = open()
    dummies[0].says(DONE)
    void ask([0], vi.fn())
    vi.advanceTimersByTime(30_999)
    expect(losses()).toEqual([])
    vi.advanceTimersByTime(1)
    expect(losses()).toEqual([[{ nodes: [0, 1], message: 'no answer' }]])
  })

  test('that never responded has failed to start, and the first such is named', async () => {
    const asked = open().ask([1, 2], vi.fn())
    vi.runAllTimers()
    await expect(asked).rejects.toThrow('n2–n3 did not start')
  })

  test('that is lost while queued gets no request', () => {
    const { dummies, ask, setConcurrency } = open()
    const say = vi.fn()
    setConcurrency(2)
    void ask([0, 1, 2], say)
    dummies[2].throws('lost')
    dummies[0].says(DONE)
    expect(say.mock.calls).toEqual([[0], [1]])
  })

  test('ends with its last nodes, by an exception if one crashes, without reporting a loss', async () => {
    const { dummies, lifecycle, told: takePosted, losses, remember } = open()
    void lifecycle.end([0, 1, 2, 3, 4, 4].map((node) => ({ node, crash: node > 2 })))
    expect(takePosted()).toEqual(
      [[0, 1], [2, 3], [4]].map((nodes) => [{ type: 'end', nodes, peers: [0, 1, 2] }]),
    )
    for (const dummy of dummies) dummy.says({ type: 'memories', memories: new Map([[4, null]]) })
    await turn()
    expect(remember).toHaveBeenCalledWith(4, null)
    expect(takePosted()).toEqual([[], [hangUp(0), { type: 'crash' }], [hangUp(0)]])
    dummies[1].throws('made to crash')
    expect([dummies.map(({ isEnded }) => isEnded), losses()]).toEqual([[true, true, false], []])
  })
})

describe('the port of a new channel', () => {
  test('reaches its target before any worker ends', () => {
    const { dummies, workers } = open()
    const [end, posted] = [{}, vi.spyOn(dummies[1], 'postMessage')]
    dummies[0].says(calling(1), [end])
    workers.terminate([1])
    expect(posted.mock.calls).toEqual([[{ type: 'dialled', callers: [0] }, [end]]])
  })

  test('to a missing worker is closed, and its peers disconnect once when it is back', () => {
    const { dummies, workers, spawn, told: takePosted } = open()
    const close = vi.fn()
    const renew = (callers: readonly DummyWorker[]) => {
      workers.terminate([2])
      takePosted()
      for (const dummy of callers) dummy.says(calling(2), [{ close }])
      spawn(2)
      return takePosted()
    }
    expect(renew(dummies.slice(0, 2))).toEqual([[hangUp(2)], [hangUp(2)], []])
    expect(renew([])).toEqual([[], [], []])
    expect(close).toHaveBeenCalledTimes(2)
  })
})

test('blocks count once their window is over, and snapshots are taken once', () => {
  const { dummies, responses } = open()
  dummies[0].says(calling(1, false))
  expect(responses.posted(1)).toBe(0)
  responses.takeReports()
  expect([0, 1, 2].map(responses.posted)).toEqual([0, 1, 0])
  const hosts = new Map([[1, {}]])
  dummies[0].says({ type: 'snapshots', hosts })
  expect([responses.takeCopies(), responses.takeCopies()]).toEqual([hosts, new Map()])
})

test('only the first block opens a channel, and each block counts once', () => {
  const { dummies, responses, workers, told: takePosted } = open()
  dummies[0].says(calling(1, false))
  dummies[2].says(calling(1), [{}])
  workers.post(1, [2, 0, 1, 5, 0])
  expect(takePosted()[1]).toEqual([[2, 0, 1, 5, 0, 2]])
  for (let window = 0; window < 2; window++) responses.takeReports()
  expect(responses.posted(1)).toBe(2)
})
