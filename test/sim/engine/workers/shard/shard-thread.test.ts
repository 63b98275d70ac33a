import { afterEach, describe, expect, test, vi } from 'vitest'
import type { ShardRegistry } from '../../../../../src/sim/engine/traced/shard.ts'
import { DRAIN_MESSAGES } from '../../../../../src/sim/engine/workers/shard/drain.ts'
import {
  type MessageBlock,
  packBlock,
  unpackBlock,
  unpackReports,
} from '../../../../../src/sim/engine/workers/shard/packing.ts'
import { runShard } from '../../../../../src/sim/engine/workers/shard/shard-thread.ts'
import { DummyWorker, turn } from '../../../../support/dummy-worker.ts'
import { type Scene, stage } from '../../../../support/scripted-nodes.ts'

afterEach(() => {
  vi.unstubAllGlobals()
})

/** The first of two shards, with n0 and n1, ordered to run tick 0. */
function open(
  scene: Scene = {},
  fetch = (registry: ShardRegistry): ShardRegistry | Promise<ShardRegistry> => registry,
) {
  const staged = stage(scene)
  const [thread, peer] = [new DummyWorker(), new DummyWorker()]
  runShard(thread, () => fetch(staged.registry))
  thread.says({ type: 'begin', scenario: staged.scenario, shards: 2 })
  const starts = [0, 1].map((node) => ({ start: { node, tick: 0, firstSeq: 0 }, memory: null }))
  thread.says({
    type: 'open',
    window: 1,
    expect: 0,
    from: 0,
    until: 1,
    starts,
    opens: [{ node: 0 }, { node: 1 }],
  })
  return { ...staged, thread, peer, report: () => unpackReports(thread.told.at(-1) as Uint32Array) }
}

const blockIn = (window: number) =>
  packBlock(
    window,
    [{ from: 2, to: 0, seq: window, kind: 0, body: null, bytes: 1, sentTick: 0, dueTick: 2 }],
    (length) => new Float64Array(length),
  )

describe('a shard', () => {
  test('that must load its code handles the queued messages afterwards', async () => {
    const [late, soon] = [open({ wakes: [3] }, async (registry) => registry), open({ wakes: [3] })]
    expect(late.thread.told).toEqual([])
    await turn()
    for (const { thread } of [late, soon]) thread.says([2, 0, 1, 5, 1, 0])
    expect([late.deeds(), late.report()]).toEqual(['3 wakes', soon.report()])
  })

  test('that cannot load its code reports why', async () => {
    const { thread } = open({}, () => Promise.reject('gone'))
    await turn()
    expect(thread.told).toEqual([{ type: 'rejected', message: 'gone' }])
  })

  test('waits for a peer’s block whose port comes with the order', () => {
    const { thread, peer, deeds } = open({ sends: [0] })
    thread.says([2, 1, 1, 5, 1, 0, 1], [peer])
    expect(deeds()).toBe('')
    peer.says(blockIn(1))
    expect(deeds()).toBe('2 reads #0, 2 reads #1')
  })

  test('posts one block per peer and window, and passes on the port of a new channel', () => {
    const { thread, peer, report } = open({ says: [1, 2, 6] })
    vi.stubGlobal(
      'MessageChannel',
      class {
        port1 = peer
        port2 = 'end'
      },
    )
    const posted = vi.spyOn(thread, 'postMessage')
    thread.says([2, 0, 1, 5, 1, 0])
    expect(peer.told.map((block) => unpackBlock(block as MessageBlock))).toMatchObject([
      [{ seq: 0 }, { seq: 1 }],
    ])
    expect(report().calls).toEqual([{ shard: 1, isFirst: true }])
    thread.says([3, 0, 5, 9, 1, 0])
    expect(report().calls).toEqual([{ shard: 1, isFirst: false }])
    expect(posted.mock.calls.map((call) => call.slice(1))).toEqual([[['end']], []])
  })

  test('reports a node’s final state once its channels are drained', () => {
    const { thread, peer } = open({ wakes: [0] })
    thread.says({ type: 'dialled', callers: [1] }, [peer])
    thread.says({ type: 'end', nodes: [0, 2], peers: [1] })
    expect([peer.told, thread.told.length]).toEqual([[DRAIN_MESSAGES.request], 1])
    thread.says({ type: 'hangup', peer: 1 })
    const memories = new Map([
      [0, expect.objectContaining({ woke: 1 })],
      [2, null],
    ])
    expect(thread.told.slice(1)).toEqual([{ type: 'memories', memories }])
  })

  test('that is restored has only the given nodes and no earlier blocks', () => {
    const { thread, peer, deeds } = open()
    thread.says({ type: 'dialled', callers: [1] }, [peer])
    peer.says(blockIn(1))
    thread.says({ type: 'snapshot', window: 2, expect: 1 })
    const { hosts } = structuredClone(thread.told.at(-1)) as { hosts: Map<number, unknown> }
    hosts.delete(1)
    thread.says({ type: 'restore', window: 3, hosts })
    peer.says(blockIn(2))
    thread.says({ type: 'snapshot', window: 4, expect: 0 })
    expect(thread.told.slice(2)).toEqual([{ type: 'restored' }, { type: 'snapshots', hosts }])
    thread.says([5, 1, 1, 5, 1, 0])
    peer.says(blockIn(4))
    expect(deeds()).toBe('2 reads #1, 2 reads #4')
  })

  test.each(['start', 'onTick'] as const)('ends only the node that throws in %s', (call) => {
    const fail = vi.fn(stage({}).protocol[call]).mockImplementationOnce(() => {
      throw new Error('oops')
    })
    const { thread, report } = open({ wakes: [0], protocol: { [call]: fail } })
    expect(thread.told[0]).toEqual({ type: 'threw', node: 0, message: 'Error: oops' })
    expect(report().reports).toMatchObject([{ node: 1 }])
    thread.says([2, 0, 1, 5, 1, 0])
    expect(thread.told.at(-2)).toMatchObject({ message: 'Error: n0 is scheduled to run, but has ended' })
  })

  test('throws when it is told to crash', () => {
    expect(() => open().thread.says({ type: 'crash' })).toThrow('made to crash')
  })
})
