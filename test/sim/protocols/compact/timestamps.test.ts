import { expect, test } from 'vitest'
import { LIVE, REMOVED, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { createListMemory } from '../../../../src/sim/engine/fast/wasm-lists.ts'
import { createLists, createPlainListOps, pagesFor } from '../../../../src/sim/protocols/compact/lists.ts'
import { createRanks, regularTimes } from '../../../../src/sim/protocols/compact/timestamp-ranks.ts'
import { createCompactTimestamps } from '../../../../src/sim/protocols/compact/timestamps.ts'
import { REQUEST } from '../../../../src/sim/protocols/timestamps.ts'
import { someOf } from '../../../support/cases.ts'
import { expectEquivalent } from '../../../support/compact-equivalence.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'
import { stressCasesOf } from '../../../support/stress-cases.ts'

for (const { name, scenario } of someOf(stressCasesOf('timestamps'), 8))
  test(`compact timestamps match plain timestamps: ${name}`, () => expectEquivalent(scenario()))

function nodeOf(params: Record<string, unknown>) {
  const memory = createListMemory(pagesFor(3))
  const held = new Set<number>()
  const lists = createLists(3, memory, createPlainListOps(memory), () => held)
  const ranks = createRanks(3, () => regularTimes((place) => 10 * place), lists.shift)
  const protocol = createCompactTimestamps(lists, ranks, held)
  const node = isolatedNode(protocol, { nodes: 3, params: { exchange: 'pull', ...params } })
  const meet = (member: number, stampMs: number) => node.hear(member, REQUEST, { member, stampMs })
  const summarize = (member: number) => protocol.summarize?.(node.state, member, node.env)
  return { protocol, node, held, meet, summarize }
}

test('live members are counted at the start of a round, and nothing is sent before the next', () => {
  const { node, meet, summarize } = nodeOf({})
  meet(1, 0)
  expect(summarize(1)?.live).toBe(1)
  node.at(10, 10)
  node.tick()
  expect([summarize(1)?.live, node.state.sendTick]).toEqual([2, 20])
})

test('a timestamp is accepted up to the skew limit and no further', () => {
  const { meet, summarize } = nodeOf({ maxFutureMs: 1 })
  for (const member of [1, 2]) meet(member, member)
  expect([summarize(1)?.belief, summarize(2)?.belief]).toEqual([LIVE, UNKNOWN])
})

test('a process that starts after the first tick inherits nothing from the previous one', () => {
  const { protocol, node, meet, summarize } = nodeOf({})
  meet(1, 0)
  protocol.start({ ...node.env, tick: 1 })
  expect(summarize(1)?.belief).toBe(UNKNOWN)
})

test('when the clock is set back, removed members stay removed until they call', () => {
  const { node, meet, summarize } = nodeOf({ tFailMs: 10 })
  for (const member of [1, 2]) meet(member, 5)
  node.at(100)
  node.tick()
  node.at(10)
  meet(1, 3)
  expect([summarize(1)?.stamp, summarize(2)?.belief]).toEqual([3, REMOVED])
})

test('only 32 bounds, a scratch list and each process’s last snapshot are held', () => {
  const { protocol, node, held, meet } = nodeOf({ snapshot: true })
  for (const ms of [10, 20]) {
    node.at(ms)
    node.tick()
  }
  expect([...held].slice(33)).toEqual([meet(1, 20)[0]?.body])
  protocol.start(node.env)
  expect(held.size).toBe(33)
})

test('a single-timestamp message is only corrupted in its sender’s entry', () => {
  const { protocol } = nodeOf({})
  const garbled = [1, 2].map((subject) => protocol.garble?.({ member: 1, stampMs: 8 }, subject, 0))
  expect(garbled).toEqual([9, 8].map((stampMs) => ({ member: 1, stampMs })))
})
