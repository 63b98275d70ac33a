/** After any commands and any worker delays, a large cluster shows what its scenario produces. */
import fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type Crowd, createCrowd } from '../../../src/session/crowd/crowd.ts'
import { replayRoundSamples } from '../../../src/session/crowd/driver.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import type { RoundSample } from '../../../src/sim/engine/fast/round-sample.ts'
import type { CrowdRequest } from '../../../src/sim/engine/workers/crowd/crowd-thread.ts'
import { share, TIMEOUT_MS } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'

const NODES = 8
const TICKS = 10

/** The state of a cluster at the end of a round. */
const pastOf = ({ actions }: Scenario, round: number): number[] =>
  actions.filter(({ at }) => at < round * TICKS).map(({ at, node }) => at * NODES + Number(node))

/** Stub workers that enforce the real request protocol, and respond one at a time on demand. */
function openWorkers() {
  const waiting: (() => void)[] = []
  let alive = 0
  const start = () => {
    alive++
    let isBusy = false
    let isOver = false
    let last: CrowdRequest | null = null
    return {
      run(order: CrowdRequest): Promise<RoundSample> {
        const { scenario, rounds, member } = order
        expect([isBusy, isOver], 'asked while it is free and there').toEqual([false, false])
        expect(rounds, 'never sent back').toBeGreaterThanOrEqual(last?.rounds ?? 0)
        if (last) expect(pastOf(scenario, last.rounds)).toEqual(pastOf(last.scenario, last.rounds))
        last = order
        isBusy = true
        const sample: RoundSample = {
          round: rounds,
          member,
          up: new Uint8Array(NODES),
          beliefs: new Uint8Array(NODES),
          has: new Uint16Array(NODES),
          stamps: pastOf(scenario, rounds),
          calls: new Uint16Array(0),
          lost: new Uint8Array(0),
          close: null,
          list: null,
          live: 0,
        }
        return new Promise((resolve) => {
          waiting.push(() => {
            isBusy = false
            // A terminated worker sends nothing more.
            if (!isOver) resolve(sample)
          })
        })
      },
      computeTheory: async () => null,
      dispose() {
        isOver = true
        alive--
      },
    }
  }
  return { start, waiting, countAlive: () => alive }
}

type Wish = (crowd: Crowd) => unknown
const node = fc.nat(NODES - 1)
const round = fc.nat(12)
const wishes: fc.Arbitrary<Wish> = fc.oneof(
  fc.constantFrom<Wish>(
    (crowd) => crowd.step(),
    (crowd) => crowd.play(),
    (crowd) => crowd.pause(),
    (crowd) => crowd.follow(),
    (crowd) => crowd.undo(),
    (crowd) => crowd.redo(),
    (crowd) => crowd.selectNode(null),
    (crowd) => crowd.selectBlock(null),
  ),
  round.map(
    (place): Wish =>
      (crowd) =>
        crowd.show(place),
  ),
  node.map(
    (member): Wish =>
      (crowd) =>
        crowd.setFocus(member),
  ),
  node.map(
    (close): Wish =>
      (crowd) =>
        crowd.selectNode(close),
  ),
  node.map(
    (row): Wish =>
      (crowd) =>
        crowd.selectBlock({ row, column: 0 }),
  ),
  node.map(
    (victim): Wish =>
      (crowd) =>
        crowd.inject({ kind: 'kill', node: victim }),
  ),
  fc.tuple(node, round).map(
    ([victim, at]): Wish =>
      (crowd) =>
        crowd.inject({ kind: 'restart', node: victim }, at * TICKS),
  ),
)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test(
  'a large cluster settles with the correct sample of the focus member for every round',
  async () => {
    /** A command, the number of responses that follow it, and how long the user then waits. */
    const sessions = fc.array(fc.tuple(wishes, fc.nat(4), fc.constantFrom(0, 0, 100, 600)), { maxLength: 14 })
    await fc.assert(
      fc.asyncProperty(sessions, fc.boolean(), round, async (done, isOpened, until) => {
        const { start, waiting, countAlive } = openWorkers()
        const answer = async (): Promise<void> => {
          waiting.shift()?.()
          for (let turn = 0; turn < 9; turn++) await Promise.resolve()
        }
        const crowd = createCrowd(start)
        const scenario = scenarioOf({ nodes: NODES })
        if (isOpened) crowd.open({ scenario, member: 3, close: null, marks: [0] }, until, null)
        else crowd.begin(scenario, null)
        for (const [wish, answers, ms] of done) {
          wish(crowd)
          for (let i = 0; i < answers; i++) await answer()
          vi.advanceTimersByTime(ms)
        }
        crowd.pause()
        while (waiting.length > 0) await answer()
        const { state } = crowd.get()
        if (state === null) throw new Error('there is no crowd')
        const { samples, shown, marks } = state
        const last = samples.at(-1)?.round ?? -1
        expect(samples.map((sample) => sample.round)).toEqual(Array.from({ length: last + 1 }, (_, at) => at))
        expect(samples.map(({ stamps }) => stamps)).toEqual(
          samples.map((sample) => pastOf(state.scenario, sample.round)),
        )
        expect(samples.filter(({ member }) => member !== state.member)).toEqual([])
        expect(samples[shown], 'one of them is shown').toBeDefined()
        expect(marks).toEqual([...new Set(marks)].sort((a, b) => a - b))
        expect([state.awaited, state.past, state.playing, state.lost]).toEqual([null, null, false, null])
        expect(countAlive(), 'who found out the past is gone').toBe(1)
        // The cluster can continue from here.
        crowd.show(samples.length)
        crowd.step()
        while (waiting.length > 0) await answer()
        expect(crowd.get().state?.samples.at(-1)?.round).toBe(last + 1)
      }),
      { numRuns: Math.max(20, share(1000)) },
    )
  },
  TIMEOUT_MS,
)

test('a backfill returns every round and reports progress', async () => {
  const { start, waiting } = openWorkers()
  const view = { scenario: scenarioOf({ nodes: NODES }), member: 2, close: null, marks: [] }
  const signs: object[] = []
  const found = replayRoundSamples(start(), view, { first: 3, until: 25 }, (sign) => signs.push(sign))
  while (waiting.length > 0) {
    waiting.shift()?.()
    for (let turn = 0; turn < 9; turn++) await Promise.resolve()
  }
  expect((await found).map(({ round: at }) => at)).toEqual(Array.from({ length: 22 }, (_, i) => i + 3))
  expect(signs).toEqual([
    { round: 10, until: 24 },
    { round: 20, until: 24 },
  ])
})

test.each([[{ shard: 0, shards: 1 }], [{ fits: 4 }]])(
  'a backfill returns nothing if a worker responds with %j',
  async (refusal) => {
    const view = { scenario: scenarioOf({ nodes: NODES }), member: 2, close: null, marks: [] }
    const worker = { run: async () => refusal, computeTheory: async () => null, dispose: () => undefined }
    expect(await replayRoundSamples(worker, view, { first: 0, until: 3 }, () => undefined)).toEqual([])
  },
)
