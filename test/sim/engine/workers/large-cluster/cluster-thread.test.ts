import { afterEach, expect, test, vi } from 'vitest'
import { spreadTheory } from '../../../../../src/sim/core/math/spread-theory.ts'
import type { Scenario } from '../../../../../src/sim/core/scenario.ts'
import { compactVariantOf, hasCompactVariant } from '../../../../../src/sim/engine/fast/large-cluster.ts'
import { pagesFor } from '../../../../../src/sim/protocols/compact/lists.ts'
import { columnFrom, openLocalCluster } from '../../../../support/local-cluster.ts'
import { scenarioOf } from '../../../../support/play.ts'

const NODES = 1000

/** Limits memory to the lists of this many nodes. */
function allow(nodes: number): void {
  const { Memory } = WebAssembly
  vi.spyOn(WebAssembly, 'Memory').mockImplementation(function grant(size: { readonly initial: number }) {
    if (size.initial > pagesFor(nodes)) throw new RangeError('out of memory')
    return new Memory(size)
  } as never)
}

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

function ask(scenario: Scenario, shards = 1) {
  const crowd = openLocalCluster(shards)
  return crowd.run({ scenario, rounds: 1, member: 0, close: null, block: null }).finally(crowd.dispose)
}

test.each([1, 2])(
  'a cluster in %i shards that runs out of memory reports a size that fits, and that size runs',
  async (shards) => {
    allow(NODES / 2)
    const { fits } = (await ask(scenarioOf({ nodes: NODES }), shards)) as { readonly fits: number }
    expect(pagesFor(fits)).toBeLessThanOrEqual(pagesFor(NODES / 2))
    expect(fits).toBeGreaterThan(NODES / 3)
    expect(await ask(scenarioOf({ nodes: fits }), shards)).toMatchObject({ round: 1, member: 0 })
  },
)

test('the result is the same without WebAssembly, also when the lists must grow', async () => {
  const scenario = scenarioOf({ nodes: 200, params: { exchange: 'push-pull', fanout: 3 } })
  const run = () => {
    const crowd = openLocalCluster(1)
    return columnFrom(crowd, { scenario, rounds: 4 }).finally(crowd.dispose)
  }
  const grow = vi.spyOn(WebAssembly.Memory.prototype, 'grow')
  const usual = await run()
  expect(grow).toHaveBeenCalled()
  vi.stubGlobal('WebAssembly', undefined)
  expect(await run()).toEqual(usual)
})

test('any other error is not reported as out of memory, and ends the worker', async () => {
  expect(await ask({ ...scenarioOf({ nodes: 4 }), protocol: 'none' })).toEqual({
    shard: 0,
    shards: 1,
    thrown: expect.stringContaining('none'),
  })
})

test('requesting a round again returns the same messages, sorted by sender', async () => {
  const crowd = openLocalCluster(2)
  const order = { scenario: scenarioOf({ nodes: 5, params: { stagger: true } }), rounds: 4 }
  const { calls } = await columnFrom(crowd, order)
  expect([...calls].filter((_, place) => place % 2 === 0)).toEqual([0, 1, 2, 3, 4])
  expect((await columnFrom(crowd, order)).calls).toEqual(calls)
  crowd.dispose()
})

test('a worker computes the theoretical spread', async () => {
  const crowd = openLocalCluster(1)
  expect(await crowd.computeTheory(9, { exchange: 'pull', fanout: 2 })).toEqual(spreadTheory(9, 'pull', 2))
  crowd.dispose()
})

test('a later shard allocates for its own nodes, and the first also for one list from every node', () => {
  const lists = (first: number) =>
    Math.round(((pagesFor(8000, { first, end: first + 2000 }) / pagesFor(8000)) * 16_200) / 100)
  expect([0, 2000, 6000].map(lists), 'in hundreds').toEqual([102, 42, 42])
})

test.each([
  ['timestamps', true],
  ['swim', true],
  ['ring', false],
])('whether a large cluster of %s has compact lists: %s', (protocol, has) => {
  expect([
    hasCompactVariant(protocol),
    compactVariantOf(scenarioOf({ protocol }), () => []) !== null,
  ]).toEqual([has, has])
})
