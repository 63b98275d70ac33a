import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { NEVER } from '../../../../../src/sim/core/time/clock.ts'
import type { HostSnapshot } from '../../../../../src/sim/engine/node/host.ts'
import type { TickWindow } from '../../../../../src/sim/engine/tick-window.ts'
import { shardLauncher } from '../../../../../src/sim/engine/workers/coordinator/coordinator-thread.ts'
import { createMesh } from '../../../../../src/sim/engine/workers/coordinator/mesh.ts'
import type { NodeLoss } from '../../../../../src/sim/engine/workers/coordinator/supervisor.ts'
import {
  createBufferPool,
  packReports,
  unpackWork,
} from '../../../../../src/sim/engine/workers/shard/packing.ts'
import type { FromShard, ToShard } from '../../../../../src/sim/engine/workers/thread-messages.ts'
import { scenarioOf } from '../../../../support/play.ts'

/** The messages that a shard can receive. A plain work order is an array of numbers. */
type CommandType = Extract<ToShard, { readonly type: string }>['type']

/** A stub worker that records what it receives and sends what the test tells it to. */
class Dummy {
  readonly told: ToShard[] = []
  onmessage: ((event: { data: FromShard; ports: readonly MessagePort[] }) => void) | null = null
  onerror: ((event: { message: string | undefined; preventDefault(): void }) => void) | null = null
  constructor() {
    dummies.push(this)
  }
  postMessage(message: ToShard): void {
    this.told.push(message)
  }
  terminate(): void {
    // Messages that it sent earlier may still arrive.
  }
  says(data: FromShard): void {
    this.onmessage?.({ data, ports: [] })
  }
  throws(message: string | undefined): void {
    this.onerror?.({ message, preventDefault: () => undefined })
  }
  counts(type: CommandType): number {
    return this.told.filter((message) => ('type' in message ? message.type : 'open') === type).length
  }
}

let dummies: Dummy[] = []
const NODES = 6
const all = [0, 1, 2, 3, 4, 5]
const IDLE = { wakeTick: NEVER, sendTick: NEVER, quitTick: NEVER }

beforeEach(() => {
  dummies = []
  vi.stubGlobal('Worker', Dummy)
  vi.stubGlobal('location', { href: 'http://here/' })
  vi.stubGlobal('origin', 'http://here')
  vi.useFakeTimers()
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function open(shards = NODES) {
  const losses: (readonly NodeLoss[])[] = []
  const mesh = createMesh({
    scenario: scenarioOf({ nodes: NODES }),
    shards,
    launch: shardLauncher('shard.js'),
    crashed: (lost) => losses.push(lost),
  })
  return { mesh, losses }
}

const windowOf = (from: number, opens: readonly number[], starts: readonly number[] = []): TickWindow => ({
  from,
  until: from + 3,
  downs: [],
  starts: starts.map((node) => ({ node, tick: from, firstSeq: 0 })),
  opens: opens.map((node) => ({ node })),
})
const report = (...nodes: readonly number[]) =>
  packReports(
    nodes.map((node) => ({ node, posted: [], ...IDLE, words: new Uint32Array(0) })),
    [],
    createBufferPool<Uint32Array>(Uint32Array),
  )
const says = (node: number): void => dummies[node]?.says(report(node))
const asked = (type: CommandType): number => dummies.filter((dummy) => dummy.counts(type) > 0).length

describe('a mesh', () => {
  test('ignores further messages from a lost node', async () => {
    const { mesh, losses } = open()
    const first = mesh.settle(windowOf(0, all, all), false)
    await vi.advanceTimersByTimeAsync(0)
    for (const node of all) says(node)
    expect(await first).toHaveLength(NODES)
    const second = mesh.settle(windowOf(3, all), false)
    for (const node of [0, 1, 2, 3, 4]) says(node)
    await vi.advanceTimersByTimeAsync(60_000)
    expect((await second).map(({ node }) => node)).toEqual([0, 1, 2, 3, 4])
    const third = mesh.settle(windowOf(6, [0]), false)
    await vi.advanceTimersByTimeAsync(0)
    says(5)
    dummies[5]?.throws('too late')
    says(0)
    expect((await third).map(({ node }) => node)).toEqual([0])
    expect(losses).toEqual([[{ nodes: [5], message: 'no answer' }]])
  })

  test.each([
    ['never responds', () => vi.advanceTimersByTimeAsync(60_000)],
    ['has no script', () => dummies[5]?.throws(undefined)],
  ])('fails to start if a node %s, and reports no crash', async (_, wait) => {
    const { mesh, losses } = open()
    const settled = expect(mesh.settle(windowOf(0, all, all), false)).rejects.toThrow('n5 did not start')
    await vi.advanceTimersByTimeAsync(0)
    for (const node of [0, 1, 2, 3, 4]) says(node)
    await wait()
    await settled
    expect(losses).toEqual([])
  })

  test('reports all losses of a window at once, in node order', async () => {
    const { mesh, losses } = open()
    const settled = mesh.settle(windowOf(0, all, all), false)
    await vi.advanceTimersByTimeAsync(0)
    dummies[4]?.throws('four')
    dummies[2]?.throws('two')
    expect(losses).toEqual([])
    for (const node of [0, 1, 3, 5]) says(node)
    expect((await settled).map(({ node }) => node)).toEqual([0, 1, 3, 5])
    expect(losses).toEqual([
      [
        { nodes: [2], message: 'two' },
        { nodes: [4], message: 'four' },
      ],
    ])
    dummies[0]?.throws('idle')
    expect(losses.at(-1)).toEqual([{ nodes: [0], message: 'idle' }])
  })

  test('ends a node only after it reports its final state, having drained to the running peers', async () => {
    const { mesh } = open()
    const first = mesh.settle(windowOf(0, all, all), false)
    await vi.advanceTimersByTimeAsync(0)
    for (const node of all) says(node)
    await first
    void mesh.settle({ ...windowOf(3, [0, 1, 2, 3, 4]), downs: [{ node: 5, crash: false }] }, false)
    await vi.advanceTimersByTimeAsync(0)
    expect(dummies[5]?.told.at(-1)).toEqual({ type: 'end', nodes: [5], peers: all })
    expect(asked('hangup')).toBe(0)
    dummies[5]?.says({ type: 'memories', memories: new Map([[5, null]]) })
    await vi.advanceTimersByTimeAsync(0)
    expect(asked('hangup')).toBe(5)
  })

  test('runs few nodes at a time in the background, and all at once for a rewind', async () => {
    const { mesh } = open()
    const settled = mesh.settle(windowOf(0, all, all), true)
    await vi.advanceTimersByTimeAsync(0)
    expect(asked('open')).toBe(2)
    for (const node of all) says(node)
    expect(await settled).toHaveLength(NODES)
    const state = { wakeTick: NEVER, sendTick: NEVER }
    const host = { tick: 0, state, inbox: [], nextSeq: 0, seeds: [], identity: {} }
    const restored = mesh.restore({ hosts: all.map(() => host), memories: all.map(() => null) })
    expect(asked('restore')).toBe(NODES)
    for (const dummy of dummies) dummy.says({ type: 'restored' })
    await restored
  })

  test('with few workers loses one node to its exception, and all of a worker’s nodes with the worker', async () => {
    const { mesh, losses } = open(2)
    const first = mesh.settle(windowOf(0, all, all), false)
    await vi.advanceTimersByTimeAsync(0)
    expect(dummies).toHaveLength(2)
    dummies[0]?.says({ type: 'threw', node: 1, message: 'one' })
    dummies[0]?.says(report(0, 2))
    dummies[1]?.throws('out of memory')
    expect((await first).map(({ node }) => node)).toEqual([0, 2])
    expect(losses).toEqual([
      [
        { nodes: [1], message: 'one' },
        { nodes: [3, 4, 5], message: 'out of memory' },
      ],
    ])
  })

  test('keeps a worker as long as any node runs in it', async () => {
    const { mesh } = open(2)
    const first = mesh.settle(windowOf(0, all, all), false)
    await vi.advanceTimersByTimeAsync(0)
    dummies[0]?.says(report(0, 1, 2))
    dummies[1]?.says(report(3, 4, 5))
    await first
    const kill = async (...nodes: readonly number[]): Promise<void> => {
      const downs = nodes.map((node) => ({ node, crash: false }))
      const settled = mesh.settle({ ...windowOf(3, []), downs }, false)
      dummies[1]?.says({ type: 'memories', memories: new Map() })
      await settled
    }
    await kill(3, 5)
    expect(asked('hangup')).toBe(0)
    await kill(4)
    expect(asked('hangup')).toBe(1)
  })
})

describe('a mesh of two workers', () => {
  const memory = { wakeTick: 1, sendTick: 2 }
  const host = {} as HostSnapshot
  /** After a window in which the second posted a block to the first. */
  const begun = async () => {
    const opened = open(2)
    const settled = opened.mesh.settle(windowOf(0, all, all), false)
    says(0)
    dummies[1]?.says(
      packReports([], [{ shard: 0, isFirst: false }], createBufferPool<Uint32Array>(Uint32Array)),
    )
    await settled
    return opened
  }
  const lastTo = (worker: number) => dummies[worker]?.told.at(-1)

  test('passes a process its predecessor’s state only on a restart with memory', () => {
    const { mesh } = open(2)
    for (const node of [0, 1]) mesh.remember(node, memory)
    const starts = [0, 1, 2].map((node) => ({ node, tick: 0, firstSeq: 0, memory: node > 0 }))
    void mesh.settle({ ...windowOf(0, []), starts }, false)
    expect(lastTo(0)).toMatchObject({ opens: [], starts: [{ memory: null }, { memory }, { memory: null }] })
  })

  test('sends a new scenario to running workers, and starts new ones with it and a zero block count', async () => {
    const { mesh } = await begun()
    const scenario = scenarioOf({ nodes: NODES, seed: 99 })
    mesh.follow(scenario)
    expect([0, 1].map(lastTo)).toEqual(Array(2).fill({ type: 'follow', scenario }))
    dummies[0]?.throws('lost')
    void mesh.settle(windowOf(3, [0], [0]), false)
    expect(dummies[2]?.told).toMatchObject([{ type: 'begin', scenario }, { expect: 0 }])
  })

  test('ends a leaving node when its window is over', async () => {
    const { mesh } = await begun()
    void mesh.settle({ ...windowOf(3, []), opens: [{ node: 0 }, { node: 1, leaves: true }] }, false)
    says(0)
    await vi.advanceTimersByTimeAsync(0)
    expect(lastTo(0)).toMatchObject({ type: 'end', nodes: [1] })
  })

  test('is snapshotted and restored in separate windows, and keeps only what the checkpoint has', async () => {
    const { mesh, losses } = await begun()
    const { window } = lastTo(0) as { window: number }
    void mesh.snapshots()
    expect(lastTo(0)).toEqual({ type: 'snapshot', window: window + 1, expect: 1 })
    for (const shard of [0, 1]) says(shard)
    void mesh.restore({ hosts: [null, host], memories: [memory] })
    expect(dummies[0]?.told.slice(-2)).toEqual([
      { type: 'hangup', peer: 1 },
      { type: 'restore', window: window + 2, hosts: new Map([[1, host]]) },
    ])
    says(0)
    void mesh.settle(windowOf(0, [1]), false)
    expect(unpackWork(lastTo(0) as never)).toMatchObject({ window: window + 3, expect: 0 })
    dummies[0]?.throws('lost')
    expect([mesh.memories, losses]).toEqual([[memory], [[{ nodes: [1], message: 'lost' }]]])
  })

  test('stops a shard’s exception from reaching the page, where it would end the run', async () => {
    await begun()
    const preventDefault = vi.fn()
    dummies[0]?.onerror?.({ message: 'lost', preventDefault })
    expect(preventDefault).toHaveBeenCalled()
  })
})
