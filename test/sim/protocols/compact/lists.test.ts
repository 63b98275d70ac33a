import { expect, test } from 'vitest'
import { createListMemory } from '../../../../src/sim/engine/fast/wasm-lists.ts'
import {
  createLists,
  createPlainListOps,
  PAGE,
  pagesFor,
} from '../../../../src/sim/protocols/compact/lists.ts'
import {
  createBounds,
  createRanks,
  regularTimes,
} from '../../../../src/sim/protocols/compact/timestamp-ranks.ts'

function listsOf(nodes: number, ...contents: number[][]) {
  const memory = createListMemory(pagesFor(nodes))
  const used = new Set<number>()
  const lists = createLists(nodes, memory, createPlainListOps(memory), () => used)
  for (const [list, numbers] of contents.entries()) lists.at(list).set(numbers)
  return { lists, used, pages: () => memory.buffer.byteLength / PAGE }
}

test('the initial memory holds two lists per node plus two hundred', () => {
  expect([1, 1000, 10_000, 32_768].map((nodes) => pagesFor(nodes))).toEqual([1, 68, 6165, 65_736])
})

test('a merge takes what is newer and not too old', () => {
  const { lists } = listsOf(4, [], [3, 3, 3, 8], [5, 4, 3, 6], [5, 5, 2, 2])
  lists.merge(1, 2, 3)
  expect([...lists.at(1)]).toEqual([5, 3, 3, 8])
})

test('a copy omits the entries that are too old, and the rest can be indexed', () => {
  const { lists } = listsOf(4, [], [5, 4, 0, 6], [9, 9, 9, 9], [5, 5, 2, 2])
  expect([lists.copy(1, 2, 3), [...lists.at(2)]]).toEqual([2, [5, 0, 0, 6]])
  expect([lists.nth(2, 0), lists.nth(2, 1)]).toEqual([0, 3])
})

test('a shift increments one member’s ranks from a given one, in all lists', () => {
  const { lists } = listsOf(2, [5, 5], [5, 4], [5, 6])
  lists.shift(1, 5)
  expect([0, 1, 2].map((list) => lists.at(list).join())).toEqual(['5,6', '5,4', '5,7'])
})

test.each([100, 128])('unused lists are reclaimed, except the last hundred (%i nodes)', (nodes) => {
  const { lists, pages } = listsOf(nodes)
  const taken = Array.from({ length: 1500 }, lists.take)
  expect(taken.filter((list, nth) => taken.slice(Math.max(0, nth - 100), nth).includes(list))).toEqual([])
  expect([Math.min(...taken), pages()]).toEqual([nodes, pagesFor(nodes)])
})

test.each([
  [100, [2, 3, 4, 5, 6]],
  [500, [19, 24, 29, 34]],
])(
  'memory grows incrementally when all lists of %i nodes are in use, and no two lists overlap',
  (nodes, sizes) => {
    const { lists, used, pages } = listsOf(nodes)
    const seen = new Set<number>()
    for (let nth = 0; nth < 1500; nth++) {
      const list = lists.take()
      used.add(list)
      lists.at(list)[nodes - 1] = nth
      seen.add(pages())
    }
    expect([...used].map((list) => lists.at(list)[nodes - 1]).join()).toBe([...Array(1500).keys()].join())
    expect([...seen]).toEqual(sizes)
  },
)

test('memory grows before the last two hundred lists are used', () => {
  const pagesWith = (free: number): number => {
    const { lists, used, pages } = listsOf(128)
    for (let list = 128 + free; list < 512; list++) used.add(list)
    lists.take()
    return pages()
  }
  expect([201, 200].map(pagesWith)).toEqual([2, 3])
})

test('the bounds of the last 32 times are cached in held lists until the ranks change', () => {
  const { lists, used } = listsOf(1)
  const ranks = createRanks(1, () => regularTimes((place) => 10 * place), lists.shift)
  const oldestFor = createBounds(lists, ranks, used)
  const times = Array.from({ length: 32 }, (_, nth) => 10 * nth)
  const found = times.map(oldestFor)
  expect(new Set(found)).toEqual(used)
  expect(times.toReversed().map(oldestFor)).toEqual(found.toReversed())
  expect(lists.at(oldestFor(20))[0]).toBe(ranks.rankOf(0, 20))
  ranks.rankOf(0, 15)
  expect(lists.at(oldestFor(20))[0]).toBe(ranks.rankOf(0, 20))
})

test('reclaiming frees all unused lists but the last hundred', () => {
  const { lists } = listsOf(128)
  const taken = Array.from({ length: 384 + 284 + 1 }, lists.take)
  expect([383, 384, 667, 668].map((nth) => taken[nth])).toEqual([511, 128, 411, 128])
})

test('no list stays unused when memory grows', () => {
  const { lists, used } = listsOf(128)
  while (used.size < 700) used.add(lists.take())
  expect(Math.max(...used)).toBe(128 + 699)
})

test('a timestamp announced late is still too old for a previously computed bound', () => {
  const { lists, used } = listsOf(1)
  const ranks = createRanks(1, () => regularTimes((place) => 10 * place), lists.shift)
  const oldestFor = createBounds(lists, ranks, used)
  ranks.rankOf(0, 5)
  oldestFor(20)
  expect(ranks.rankOf(0, 15)).toBeLessThan(lists.at(oldestFor(20))[0] as number)
})
