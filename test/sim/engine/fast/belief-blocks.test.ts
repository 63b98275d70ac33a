import { expect, test } from 'vitest'
import { BELIEFS, LIVE, STALE } from '../../../../src/sim/core/members/belief.ts'
import { BLOCK_KINDS, OBSERVER_DOWN } from '../../../../src/sim/core/records/round-sample.ts'
import { sampleBeliefBlocks } from '../../../../src/sim/engine/fast/belief-blocks.ts'
import { createLargeClusterEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

const read = (nodes: number, actions: readonly object[], rounds: number) => {
  const scenario = scenarioOf({ nodes, params: { tFailMs: 5000, tCleanupMs: 60_000 }, actions })
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
  engine.run(rounds * scenario.params.ticksPerRound)
  return { engine, blocks: sampleBeliefBlocks(engine, { row: 0, column: 1 }) }
}

test('blocks count each observer’s belief about each member', () => {
  const { engine, blocks } = read(16, [{ at: 300, kind: 'kill', node: 2 }], 70)
  const { side, across, asked, counts } = blocks
  expect([side, across, asked]).toEqual([4, 4, 16])
  const expected = new Uint8Array(counts.length)
  engine.hosts.forEach((host, observer) => {
    for (let member = 0; member < 16; member++) {
      const block = Math.floor(observer / 4) * 4 + Math.floor(member / 4)
      const at = block * BLOCK_KINDS + (host ? (host.members().beliefs[member] as number) : OBSERVER_DOWN)
      expected[at] = (expected[at] as number) + 1
    }
  })
  expect(counts).toEqual(expected)
  const pairs = [0, 1, 2, 3].flatMap((observer) =>
    [4, 5, 6, 7].map((member) => engine.hosts[observer]?.members().beliefs[member] ?? OBSERVER_DOWN),
  )
  expect([...blocks.pairs]).toEqual(pairs)
})

test('a partial last block samples no node beyond the cluster', () => {
  const { counts, across, asked } = read(10, [], 70).blocks
  const live = counts.filter((_, at) => at % BLOCK_KINDS === LIVE)
  expect([...live]).toEqual(Array(across * across).fill(asked))
})

test('a partition into halves splits the blocks into quadrants', () => {
  const { blocks } = read(64, [{ at: 300, kind: 'partition', members: '0-31' }], 70)
  const shareOf = (row: number, column: number, kind: number): number =>
    (blocks.counts[(row * 8 + column) * BLOCK_KINDS + kind] as number) / blocks.asked
  expect([shareOf(0, 0, LIVE), shareOf(0, 7, STALE), shareOf(7, 0, STALE), shareOf(7, 7, LIVE)]).toEqual([
    1, 1, 1, 1,
  ])
})

test('a large cluster samples part of each block and all of the selected one', () => {
  const host = { summarize: (member: number) => ({ belief: member % 2 === 0 ? LIVE : STALE }) }
  const hosts = new Array(10_000).fill(host)
  const { side, across, asked, counts, pairs } = sampleBeliefBlocks({ hosts }, { row: 99, column: 99 })
  expect([side, across, asked, pairs.length]).toEqual([100, 100, 25, 10_000])
  expect(counts.reduce((sum, count) => sum + count, 0)).toBe(250_000)
  expect(pairs.filter((kind) => kind === STALE)).toHaveLength(5000)
})

/** Returns the observers that the second row of blocks samples. */
function observersAmong(nodes: number): readonly number[] {
  const asked = new Set<number>()
  const hosts = Array.from({ length: nodes }, (_, node) => ({
    summarize: () => asked.add(node) && { belief: LIVE },
  }))
  const { side } = sampleBeliefBlocks({ hosts: hosts as never }, { row: 0, column: 0 })
  return [...asked].map((node) => node - side).filter((place) => place >= 0 && place < side)
}

test('a large block is sampled at fifteen evenly spaced members at most', () => {
  expect(observersAmong(256)).toEqual([0, 1, 2, 3, 4, 5, 6, 8, 9, 10, 11, 12, 13, 14, 15])
  expect(observersAmong(3600)).toEqual([3, 11, 18, 26, 33, 41, 48, 56])
})

test('in a partial last block, the last member stands in for the missing ones, which show as down in detail', () => {
  const hosts = Array.from({ length: 10 }, (_, node) => ({
    summarize: (member: number) => ({ belief: node === 9 && member === 9 ? STALE : LIVE }),
  }))
  const { side, across, counts, pairs } = sampleBeliefBlocks({ hosts: hosts as never }, { row: 2, column: 2 })
  expect([side, across, counts.length]).toEqual([4, 3, 9 * (BELIEFS.length + 1)])
  expect([LIVE, STALE].map((kind) => counts[8 * BLOCK_KINDS + kind])).toEqual([7, 9])
  expect([...pairs]).toEqual([
    LIVE,
    LIVE,
    OBSERVER_DOWN,
    OBSERVER_DOWN,
    LIVE,
    STALE,
    ...Array(10).fill(OBSERVER_DOWN),
  ])
})
