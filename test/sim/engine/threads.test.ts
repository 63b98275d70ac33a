/** The coordinator's thread and the nodes' threads together, with all messages between them. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type Scenario, withAction } from '../../../src/sim/core/scenario.ts'
import type { Engine } from '../../../src/sim/engine/engine.ts'
import { createWorkerEngine } from '../../../src/sim/engine/workers/worker-engine.ts'
import { someOf } from '../../support/cases.ts'
import { digestOf, play, scenarioOf } from '../../support/play.ts'
import { stubWorkers } from '../../support/threads.ts'

let stub: ReturnType<typeof stubWorkers>
let received: object[] = []

beforeEach(() => {
  stub = stubWorkers()
  received = []
})
afterEach(() => stub.end())

const open = (scenario: Scenario, shards?: number): Engine =>
  createWorkerEngine(
    scenario,
    { crashed: (crash) => received.push(crash), failed: (message) => received.push({ message }) },
    shards,
  )

const eventful = scenarioOf({
  nodes: 6,
  seed: 3,
  params: { fanout: 2 },
  actions: [
    { at: 12, kind: 'loss', percent: 30 },
    { at: 30, kind: 'freeze', node: 1, forTicks: 25 },
    { at: 33, kind: 'duplicates', percent: 40 },
    { at: 41, kind: 'kill', node: 2 },
    { at: 60, kind: 'restart', node: 2, memory: true },
    { at: 64, kind: 'crash', node: 3 },
    { at: 77, kind: 'leave', node: 4 },
    { at: 90, kind: 'restart', node: 3 },
    { at: 95, kind: 'restart', node: 4, memory: true },
    { at: 110, kind: 'join', node: 5, through: 0 },
  ],
})

const removal = { at: 150, kind: 'remove', node: 1, by: 0 }

describe('the engine in threads', () => {
  const scenarios = [
    ['timestamps', eventful],
    ['swim', scenarioOf({ protocol: 'swim', nodes: 6, actions: eventful.actions })],
    ['redis', scenarioOf({ protocol: 'redis', nodes: 6, actions: [...eventful.actions, removal] })],
  ] as const

  test.each(someOf(scenarios, 1))('gives the same run as on one thread: %s', async (_, scenario) => {
    const engine = open(scenario)
    const chunks = [...(await engine.advance(7)), ...(await engine.advance(20, true))]
    expect(chunks.map(({ round }) => round)).toEqual(Array.from({ length: 20 }, (_, round) => round))
    expect(chunks).toEqual(play(scenario, 20))
    expect(received).toEqual([])
  })

  test('forks at the present, in the past, and before a checkpoint', async () => {
    const engine = open(eventful)
    await engine.advance(70)
    const later = withAction(eventful, { at: 705, kind: 'kill', node: 0 })
    expect(await engine.fork(later, 700)).toBe(70)
    expect(digestOf(await engine.advance(72))).toBe(digestOf(play(later, 72)))
    // A fork in the far future does not move the engine.
    const muchLater = withAction(later, { at: 1300, kind: 'kill', node: 1 })
    expect(await engine.fork(muchLater, 1300)).toBe(72)
    const sooner = withAction(eventful, { at: 668, kind: 'restart', node: 0, memory: true })
    expect(await engine.fork(sooner, 668)).toBe(66)
    const after = await engine.advance(70)
    expect(after.map(({ round }) => round)).toEqual([66, 67, 68, 69])
    expect(digestOf(after)).toBe(digestOf(play(sooner, 70)))
    const early = withAction(eventful, { at: 85, kind: 'kill', node: 0 })
    expect(await engine.fork(early, 85)).toBe(8)
    expect(digestOf(await engine.advance(30))).toBe(digestOf(play(early, 30)))
  })

  test('replays settled rounds', async () => {
    const engine = open(eventful)
    const all = await engine.advance(66)
    expect(await engine.replay(3, 5)).toEqual(play(eventful, 5).slice(3))
    expect(await engine.replay(64, 66)).toEqual(play(eventful, 66).slice(64))
    expect(all).toHaveLength(66)
  })

  test('continues after an unscheduled crash as if it had been scheduled', async () => {
    const calm = scenarioOf({ nodes: 4, seed: 3 })
    const engine = open(calm)
    const before = await engine.advance(10)
    const lost = stub.workers.find(({ name }) => name === 'n2')
    lost?.onerror?.({ message: 'out of memory', preventDefault: () => undefined })
    const after = await engine.advance(20)
    expect(received).toEqual([{ nodes: [2], tick: 100, message: 'out of memory' }])
    const withFault = withAction(calm, { at: 100, kind: 'crash', node: 2 })
    expect([...before, ...after]).toEqual(play(withFault, 20))
    const revived = withAction(withFault, { at: 230, kind: 'restart', node: 2, memory: true })
    expect(await engine.fork(revived, 200)).toBe(20)
    expect(digestOf(await engine.advance(30))).toBe(digestOf(play(revived, 30)))
  })

  test('continues after losing a worker with all its nodes as if that had been scheduled', async () => {
    const calm = scenarioOf({ nodes: 8, seed: 3, params: { stagger: true } })
    const engine = open(calm, 3)
    const before = await engine.advance(10)
    expect(stub.workers.map(({ name }) => name)).toEqual(['coordinator', 'n0–n2', 'n3–n5', 'n6–n7'])
    stub.workers[2]?.onerror?.({ message: 'out of memory', preventDefault: () => undefined })
    const after = await engine.advance(20)
    expect(received).toEqual([{ nodes: [3, 4, 5], tick: 100, message: 'out of memory' }])
    const crashed = [3, 4, 5].reduce(
      (withFault, node) => withAction(withFault, { at: 100, kind: 'crash', node }),
      calm,
    )
    expect([...before, ...after]).toEqual(play(crashed, 20))
  })

  test.each([5, 1, 2])('handles a leave before the window of the same tick: %i workers', async (shards) => {
    const scenario = scenarioOf({
      protocol: 'swim',
      nodes: 6,
      params: { ticksPerRound: 4, latencyMaxTicks: 1 },
      actions: [21, 21, 24].map((at, i) => ({ at, kind: 'leave', node: [2, 4, 1][i] })),
    })
    expect(await open(scenario, shards).advance(10)).toEqual(play(scenario, 10))
  })

  test('reports a request that fails', async () => {
    const engine = open(scenarioOf({ nodes: 3 }))
    await engine.fork({ ...scenarioOf({ nodes: 3 }), protocol: 'none' }, 0)
    expect(received).toEqual([{ message: expect.stringContaining('none') }])
  })
})
