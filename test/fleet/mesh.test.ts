import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { NEVER } from '../../src/core/clock.ts'
import { launcherOf } from '../../src/fleet/launch.ts'
import type { Loss } from '../../src/fleet/losses.ts'
import { createMesh } from '../../src/fleet/mesh.ts'
import { packReports } from '../../src/fleet/parcel.ts'
import { createRoom } from '../../src/fleet/room.ts'
import type { TickWindow } from '../../src/fleet/tick-window.ts'
import type { FromShard, ToShard } from '../../src/fleet/wire.ts'
import { scenarioOf } from '../support/play.ts'

/** What a shard can be told; a plain order of work is a row of numbers. */
type Told = Extract<ToShard, { readonly type: string }>['type']

/** A worker that does nothing by itself: what it is told is kept, and what it says the test says. */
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
    // Whatever it had said before may still come.
  }
  says(data: FromShard): void {
    this.onmessage?.({ data, ports: [] })
  }
  throws(message: string | undefined): void {
    this.onerror?.({ message, preventDefault: () => undefined })
  }
  counts(type: Told): number {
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
  const losses: (readonly Loss[])[] = []
  const mesh = createMesh({
    scenario: scenarioOf({ nodes: NODES }),
    shards,
    launch: launcherOf('shard.js'),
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
    createRoom<Uint32Array>(Uint32Array),
  )
const says = (node: number): void => dummies[node]?.says(report(node))
const asked = (type: Told): number => dummies.filter((dummy) => dummy.counts(type) > 0).length

describe('a mesh', () => {
  test('hears of a node that was lost no more, whatever it still says', async () => {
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
    ['never says a word', () => vi.advanceTimersByTimeAsync(60_000)],
    ['has no script', () => dummies[5]?.throws(undefined)],
  ])('does not begin without a node that %s, and holds none crashed', async (_, wait) => {
    const { mesh, losses } = open()
    const settled = expect(mesh.settle(windowOf(0, all, all), false)).rejects.toThrow('n5 did not start')
    await vi.advanceTimersByTimeAsync(0)
    for (const node of [0, 1, 2, 3, 4]) says(node)
    await wait()
    await settled
    expect(losses).toEqual([])
  })

  test('tells of all that were lost in a window at once, in the order of the nodes', async () => {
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

  test('ends a node only when it has said what it leaves behind, for which it asks those that are there', async () => {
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

  test('asks a few nodes at a time where nobody waits, and all at once to go back', async () => {
    const { mesh } = open()
    const settled = mesh.settle(windowOf(0, all, all), true)
    await vi.advanceTimersByTimeAsync(0)
    expect(asked('open')).toBe(2)
    for (const node of all) says(node)
    expect(await settled).toHaveLength(NODES)
    const state = { wakeTick: NEVER, sendTick: NEVER }
    const host = { tick: 0, state, inbox: [], nextSeq: 0, seeds: [], guise: {} }
    const restored = mesh.restore({ hosts: all.map(() => host), memories: all.map(() => null) })
    expect(asked('restore')).toBe(NODES)
    for (const dummy of dummies) dummy.says({ type: 'restored' })
    await restored
  })

  test('of few workers loses one node by its exception, and with a worker all that were in it', async () => {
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
