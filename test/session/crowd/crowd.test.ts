import { afterEach, expect, test, vi } from 'vitest'
import { createCrowd } from '../../../src/session/crowd/crowd.ts'
import { spreadTheory } from '../../../src/sim/core/spread-theory.ts'
import type { RoundSample } from '../../../src/sim/engine/fast/round-sample.ts'
import type { CrowdRequest, OutOfMemory } from '../../../src/sim/engine/workers/crowd/crowd-thread.ts'
import type { LostShard } from '../../../src/sim/engine/workers/crowd/crowd-workers.ts'
import { scenarioOf } from '../../support/play.ts'

const THEORY = spreadTheory(8, 'push', 1)

/**
 * A stub worker that responds on demand. `live` is the fraction that it reports as right about the member.
 */
function open(live = 1) {
  const orders: CrowdRequest[] = []
  const reckoned: unknown[] = []
  let workers = 0
  let disposed = 0
  let answer: (answer: RoundSample | OutOfMemory | LostShard) => void = () => undefined
  const crowd = createCrowd(() => {
    workers++
    return {
      run(order) {
        orders.push(order)
        return new Promise((resolve) => {
          answer = resolve
        })
      },
      async computeTheory(nodes, gossipMode) {
        reckoned.push([nodes, gossipMode])
        return THEORY
      },
      dispose: () => void disposed++,
    }
  })
  const columnOf = ({ rounds: round, member }: CrowdRequest): RoundSample => ({
    round,
    member,
    up: new Uint8Array(8).fill(1),
    beliefs: new Uint8Array(8).fill(1),
    has: new Uint16Array(8),
    calls: new Uint16Array(0),
    stamps: [0],
    live,
    lost: new Uint8Array(0),
    close: null,
    list: null,
  })
  const tell = async (told: RoundSample | OutOfMemory | LostShard): Promise<void> => {
    answer(told)
    for (let turn = 0; turn < 9; turn++) await Promise.resolve()
  }
  return {
    crowd,
    orders,
    reckoned,
    tell,
    countWorkers: () => workers,
    countDisposed: () => disposed,
    state: () => crowd.get().state,
    answers: () => tell(columnOf(orders.at(-1) as CrowdRequest)),
  }
}

/** The same, with a large cluster paused before its first round. */
async function openStill(nodes = 8) {
  const all = open()
  all.crowd.begin(scenarioOf({ nodes }), null)
  all.crowd.pause()
  await all.answers()
  return all
}

afterEach(() => vi.useRealTimers())

test('an action on a large cluster takes effect after the running round', async () => {
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  await answers()
  crowd.pause()
  crowd.step()
  crowd.inject({ kind: 'kill', node: 4 })
  await answers()
  crowd.pause()
  crowd.step()
  expect(orders.at(-1)?.scenario.actions).toEqual([{ at: 10, kind: 'kill', node: 4 }])
})

test('two steps requested during a running round both happen', async () => {
  const { crowd, orders, answers } = await openStill()
  crowd.step()
  crowd.step()
  for (let answer = 0; answer < 3; answer++) await answers()
  expect(orders.map(({ rounds }) => rounds)).toEqual([0, 1, 2])
})

test('an action before the new focus member’s sample arrives applies, and the old sample stays until then', async () => {
  const { crowd, orders, answers, state } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  await answers()
  crowd.setFocus(2)
  expect(crowd.inject({ kind: 'kill', node: 2 })?.ok).toBe(true)
  expect(state()).toMatchObject({ samples: [], left: { member: 4, round: 0 } })
  await answers()
  expect(orders.at(-1)?.scenario.actions).toEqual([{ at: 0, kind: 'kill', node: 2 }])
  expect(state()).toMatchObject({ samples: [{ member: 2, round: 0 }], shown: 0, playing: true })
})

test('a slow round is reported as still running', async () => {
  vi.useFakeTimers()
  const { crowd, answers, state } = await openStill()
  crowd.step()
  vi.advanceTimersByTime(1999)
  expect(state()?.slowRound).toBe(null)
  vi.advanceTimersByTime(1)
  expect(state()?.slowRound).toBe(1)
  await answers()
  expect(state()?.slowRound).toBe(null)
  crowd.setFocus(5)
  vi.advanceTimersByTime(2000)
  expect(state()?.slowRound, 'no new round is run for another member').toBe(null)
})

test('a playing cluster runs its next round, and a paused one does not', async () => {
  vi.useFakeTimers()
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  await answers()
  vi.advanceTimersByTime(1000)
  expect(orders.map(({ rounds }) => rounds)).toEqual([0, 1])
  crowd.pause()
  await answers()
  vi.advanceTimersByTime(1000)
  expect(orders).toHaveLength(2)
})

test('changing the focus of a paused cluster samples it at once and then backfills', async () => {
  const { crowd, orders, answers, state, countWorkers } = await openStill()
  for (let round = 1; round <= 4; round++) {
    crowd.step()
    await answers()
  }
  crowd.setFocus(2)
  expect(orders.at(-1)).toMatchObject({ rounds: 4, member: 2 })
  await answers()
  expect(state()).toMatchObject({ samples: [{ member: 2, round: 4 }], shown: 0, marks: [0, 4] })
  expect(countWorkers()).toBe(2)
  for (const rounds of [0, 1, 2, 3]) {
    expect(orders.at(-1)).toMatchObject({ rounds, member: 2 })
    await answers()
  }
  expect(state()?.samples.map(({ round }) => round)).toEqual([0, 1, 2, 3, 4])
  expect(state()).toMatchObject({ shown: 4, past: null, isNext: false })
})

test('a cluster opened from a link runs to the shared round and pauses', async () => {
  const { crowd, orders, answers, state } = open()
  crowd.open({ scenario: scenarioOf({ nodes: 8 }), member: 5, close: null, marks: [0, 2] }, 3, null)
  for (const rounds of [0, 1, 2, 3]) {
    expect(orders.at(-1)).toMatchObject({ rounds, member: 5 })
    await answers()
  }
  expect(orders).toHaveLength(4)
  expect(state()).toMatchObject({ shown: 3, playing: false, awaited: null })
})

test('marks stay sorted while the cluster is catching up', async () => {
  const { crowd, answers, state } = open()
  crowd.open({ scenario: scenarioOf({ nodes: 8 }), member: 5, close: null, marks: [0, 2, 9] }, 3, null)
  await answers()
  crowd.setFocus(2)
  expect(state()?.marks).toEqual([0, 2, 3, 9])
  await answers()
  crowd.follow()
  expect(state()?.marks).toEqual([0, 2, 3, 9])
})

test('a fault that the fast engine does not support restarts the cluster', async () => {
  const { crowd, orders, answers, state, countWorkers } = await openStill()
  expect(crowd.inject({ kind: 'offset', node: 3 })?.ok).toBe(true)
  crowd.pause()
  expect(countWorkers()).toBe(2)
  expect(orders.at(-1)).toMatchObject({ rounds: 1, scenario: { actions: [{ at: 0, kind: 'offset' }] } })
  await answers()
  expect(state()?.samples.map(({ round }) => round)).toEqual([0, 1])
})

test('acting now keeps actions that are still to come, and drops later ones already shown', async () => {
  const { crowd, answers, state } = await openStill()
  crowd.inject({ kind: 'heal' }, 90)
  crowd.pause()
  await answers()
  crowd.inject({ kind: 'kill', node: 1 })
  crowd.pause()
  await answers()
  crowd.show(0)
  crowd.inject({ kind: 'kill', node: 2 })
  expect(state()?.scenario.actions).toMatchObject([{ at: 0, node: 2 }, { at: 90 }])
})

test('the belief matrix of a paused cluster is sampled at once, or after the pending request', async () => {
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  crowd.pause()
  crowd.selectBlock({ row: 1, column: 0 })
  expect(orders.at(-1)).toMatchObject({ rounds: 0, block: null })
  await answers()
  expect(orders.at(-1)).toMatchObject({ rounds: 0, block: { row: 1, column: 0 } })
  await answers()
  crowd.selectBlock({ row: 2, column: 2 })
  expect(orders.at(-1)).toMatchObject({ rounds: 0, block: { row: 2, column: 2 } })
  expect(orders).toHaveLength(3)
})

test('a node selected during a pending request gets its list afterwards', async () => {
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  crowd.pause()
  crowd.selectNode(3)
  await answers()
  expect(orders.at(-1)).toMatchObject({ rounds: 0, close: 3 })
})

test('a large cluster reports a lost worker', async () => {
  const { crowd, tell, state } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  await tell({ shard: 1, shards: 2 })
  expect(state()).toMatchObject({ lost: { shard: 1, shards: 2 }, playing: false })
})

test('a cluster that runs out of memory reports a size that fits', async () => {
  const { crowd, tell, state } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  await tell({ fits: 4 })
  expect(state()).toMatchObject({ fits: 4, playing: false, lost: null })
})

test('acting in the past replays the cluster to that point and continues', async () => {
  const { crowd, orders, answers, state, countWorkers } = await openStill()
  for (let round = 1; round <= 9; round++) {
    crowd.step()
    await answers()
  }
  crowd.show(7)
  expect(state()).toMatchObject({ shown: 7, playing: false })
  crowd.inject({ kind: 'kill', node: 4 })
  crowd.pause()
  expect(countWorkers()).toBe(2)
  expect(state()).toMatchObject({ awaited: { round: 0, until: 7 } })
  expect(state()?.samples.map(({ round }) => round)).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
  for (const rounds of [5, 7, 8]) {
    expect(orders.at(-1)).toMatchObject({
      rounds,
      scenario: { actions: [{ at: 70, kind: 'kill', node: 4 }] },
    })
    await answers()
  }
  expect(state()).toMatchObject({ awaited: null, shown: 8 })
  expect(state()?.samples.map(({ round }) => round)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8])
})

test('a playing cluster keeps the requested speed, however long each round takes', async () => {
  vi.useFakeTimers()
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  crowd.setSpeed(8)
  for (const [tookMs, waitsMs] of [
    [0, 125],
    [50, 75],
    [400, 0],
  ] as const) {
    const before = orders.length
    vi.advanceTimersByTime(tookMs)
    await answers()
    if (waitsMs > 0) vi.advanceTimersByTime(waitsMs - 1)
    expect(orders).toHaveLength(before)
    vi.advanceTimersByTime(1)
    expect(orders).toHaveLength(before + 1)
  }
})

test('a cluster plays its stored rounds before running new ones', async () => {
  vi.useFakeTimers()
  const { crowd, orders, answers, state } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  crowd.setSpeed(8)
  for (let round = 0; round < 4; round++) {
    await answers()
    vi.advanceTimersByTime(125)
  }
  await answers()
  crowd.show(1)
  vi.advanceTimersByTime(1000)
  expect(state()).toMatchObject({ shown: 1, playing: false })
  crowd.play()
  crowd.play()
  expect(state()).toMatchObject({ shown: 2, playing: true })
  vi.advanceTimersByTime(125)
  expect(state()).toMatchObject({ shown: 3 })
  vi.advanceTimersByTime(125)
  expect(state()).toMatchObject({ shown: 4 })
  expect(orders).toHaveLength(5)
  vi.advanceTimersByTime(125)
  expect(orders.at(-1)).toMatchObject({ rounds: 5 })
  crowd.show(99)
  expect(state()).toMatchObject({ shown: 4 })
  crowd.show(-1)
  expect(state()).toMatchObject({ shown: 0 })
})

test('following a member shows the latest round and its next stamp', async () => {
  const { crowd, answers, state } = await openStill()
  crowd.step()
  await answers()
  crowd.show(0)
  crowd.follow()
  expect(state()).toMatchObject({ marks: [0, 1], shown: 1, playing: true })
})

test.each([
  { kind: 'kill', node: 4 },
  { kind: 'restart', node: 4 },
  { kind: 'partition', members: '0-3' },
  { kind: 'heal' },
  { kind: 'loss', percent: 30 },
])('$kind is injected at the end of the shown round, and playback stays as it was', async (deed) => {
  const { crowd, orders, answers, state } = await openStill(9)
  crowd.step()
  await answers()
  expect(crowd.inject(deed)?.ok).toBe(true)
  expect(orders.at(-1)?.scenario.actions).toMatchObject([{ at: 10, ...deed }])
  expect(state()).toMatchObject({ awaited: null, playing: false })
  await answers()
  expect(state(), 'one round later it is seen').toMatchObject({ shown: 2 })
  crowd.play()
  expect(crowd.inject(deed)?.ok).toBe(true)
  expect(state()).toMatchObject({ playing: true })
})

test('two actions at the same past moment both apply', async () => {
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 9 }), null)
  crowd.pause()
  for (let round = 0; round < 4; round++) {
    await answers()
    crowd.step()
  }
  await answers()
  for (const node of [3, 4]) expect(crowd.inject({ kind: 'kill', node }, 20)?.ok).toBe(true)
  await answers()
  expect(orders.at(-1)?.rounds).toBe(3)
  expect(orders.at(-1)?.scenario.actions).toMatchObject([
    { at: 20, node: 3 },
    { at: 20, node: 4 },
  ])
})

test('a large cluster rejects an invalid action with the reason', async () => {
  const { crowd, orders } = await openStill()
  expect(crowd.inject({ kind: 'kill', node: 8 })).toMatchObject({ ok: false })
  expect(orders).toHaveLength(1)
})

test('commands without a cluster do nothing, and a rumour focuses on member 0', () => {
  const { crowd, orders, state } = open()
  expect(crowd.inject({ kind: 'heal' })).toBe(null)
  crowd.step()
  crowd.play()
  expect([state(), orders]).toEqual([null, []])
  crowd.begin(scenarioOf({ nodes: 9, protocol: 'rumour' }), null)
  expect(state()).toMatchObject({ member: 0, shown: -1, marks: [0] })
  expect(crowd.inject({ kind: 'heal' })).toBe(null)
  expect(orders).toHaveLength(1)
})

test('the theory is computed once, as soon as nearly all are believed live', async () => {
  const gossipMode = { exchange: 'push', fanout: 1 } as const
  const doubting = open(0.99)
  doubting.crowd.begin(scenarioOf({ nodes: 8 }), gossipMode)
  await doubting.answers()
  expect(doubting.reckoned).toEqual([])
  const { crowd, reckoned, answers, state, countWorkers, countDisposed } = open(0.995)
  crowd.begin(scenarioOf({ nodes: 8 }), gossipMode)
  crowd.pause()
  expect(state()).toMatchObject({ theory: null })
  await answers()
  crowd.step()
  await answers()
  expect(reckoned).toEqual([[8, gossipMode]])
  expect(state()).toMatchObject({ theory: THEORY })
  expect([countWorkers(), countDisposed()]).toEqual([2, 1])
})

test('a large cluster keeps the last 1200 round samples', async () => {
  const { crowd, answers, state } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  crowd.pause()
  for (let round = 1; round <= 1201; round++) {
    await answers()
    crowd.step()
  }
  expect(state()?.samples).toHaveLength(1200)
  expect(state()?.samples[0]?.round).toBe(1)
  expect(state()?.shown).toBe(1199)
})

test('an earlier round stays shown when the oldest sample is dropped', async () => {
  const { crowd, answers, state } = await openStill()
  for (let round = 1; round < 1200; round++) {
    crowd.step()
    await answers()
  }
  crowd.step()
  crowd.show(5)
  await answers()
  expect([state()?.samples.length, state()?.samples[state()?.shown ?? 0]?.round]).toEqual([1200, 5])
})

test('an action before all stored samples cancels the backfill', async () => {
  const { crowd, answers, state, countWorkers, countDisposed } = await openStill()
  for (let round = 1; round < 4; round++) {
    crowd.step()
    await answers()
  }
  crowd.setFocus(5)
  await answers()
  expect([state()?.samples.map(({ round }) => round), countWorkers() - countDisposed()]).toEqual([[3], 2])
  crowd.inject({ kind: 'kill', node: 4 }, 10)
  expect([state()?.samples, countWorkers() - countDisposed()]).toEqual([[], 1])
})

test('refocusing on the same member during its pending request still shows it', async () => {
  const { crowd, answers, state } = await openStill()
  crowd.selectNode(1)
  crowd.setFocus(state()?.member ?? 0)
  await answers()
  expect(state()).toMatchObject({ samples: [{ round: 0 }], shown: 0 })
})

test('a large cluster starts in real time: four rounds per second', async () => {
  vi.useFakeTimers()
  const { crowd, orders, answers } = open()
  crowd.begin(scenarioOf({ nodes: 8 }), null)
  await answers()
  vi.advanceTimersByTime(249)
  expect(orders).toHaveLength(1)
  vi.advanceTimersByTime(1)
  expect(orders).toHaveLength(2)
})

test.each([{ shard: 0, shards: 2 }, { fits: 4 }])(
  'after %j, acting or changing the focus starts new workers',
  async (end) => {
    for (const acts of [true, false]) {
      const { crowd, tell, answers, state, countWorkers } = await openStill()
      crowd.step()
      await tell(end)
      if (acts) crowd.inject({ kind: 'kill', node: 1 })
      else crowd.setFocus(1)
      await answers()
      expect([countWorkers(), state()?.lost, state()?.fits]).toEqual([2, null, null])
      expect(state()?.samples.at(-1)).toMatchObject(acts ? { round: 1 } : { round: 0, member: 1 })
    }
  },
)

test('a new sample of the last round replaces it, unless it is of another member', async () => {
  const { crowd, tell, state } = await openStill()
  const seen = state()?.samples[0] as RoundSample
  for (const [close, member] of [
    [2, seen.member],
    [3, seen.member + 1],
  ] as const) {
    crowd.selectNode(close)
    await tell({ ...seen, close, member })
    expect(state()?.samples.map((sample) => sample.close)).toEqual([2])
  }
})

test('no action lands in a round that a catching-up worker is about to pass', async () => {
  const { crowd, answers, orders, state } = await openStill()
  for (let round = 0; round < 8; round++) {
    crowd.step()
    await answers()
  }
  crowd.show(2)
  crowd.inject({ kind: 'kill', node: 1 }, 70)
  crowd.setFocus(4)
  crowd.inject({ kind: 'kill', node: 2 })
  expect(orders.at(-1)?.rounds).toBe(5)
  expect(state()?.scenario.actions).toContainEqual({ at: 50, kind: 'kill', node: 2 })
})
