import { describe, expect, test } from 'vitest'
import { type Fault, FOR_TICKS, fault } from '../../../../src/sim/core/actions/fault.ts'
import { randomFaults } from '../../../../src/sim/core/actions/random-faults.ts'
import { scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import { LIVE, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { EMPTY_DIGEST } from '../../../../src/sim/core/records/digest.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { timestampsDeclaration } from '../../../../src/sim/protocols/timestamps.ts'
import { createCuts, cutSides, isAnyCut } from '../../../../src/sim/trace/queries/partitions.ts'
import { cutSidesIn } from '../../../../src/sim/trace/queries/past-partitions.ts'
import { createRunEventReader } from '../../../../src/sim/trace/queries/run-events.ts'
import { NO_SIDE, sideSizes } from '../../../../src/sim/trace/queries/sides.ts'
import { traceBy, wordsBy } from '../../../support/handwritten-trace.ts'
import { scenarioOf } from '../../../support/play.ts'

const planUnder = (...actions: readonly object[]) => scheduleOf(scenarioOf({ nodes: 3, actions }), FAULTS)

describe('a link is cut', () => {
  test('where every message is dropped regardless of the RNG, and only while the fault is active', () => {
    const { isCut, any } = createCuts(planUnder({ at: 10, kind: 'loss', percent: 99, forTicks: 10 }))
    expect([any(9), any(10), any(19), any(20)]).toEqual([false, true, true, false])
    expect(isCut(0, 1, 15)).toBe(false)
    const whole = createCuts(planUnder({ at: 10, kind: 'loss', percent: 100, forTicks: 10 }))
    expect([9, 10, 19, 20].map((tick) => whole.isCut(0, 1, tick))).toEqual([false, true, true, false])
  })

  test('and drawn individually if it was cut individually, lower node first', () => {
    const cuts = createCuts(
      planUnder(
        { at: 0, kind: 'cut', from: 2, to: 1, forTicks: 10 },
        { at: 5, kind: 'partition', members: '0', forTicks: 10 },
      ),
    )
    expect([4, 9, 10].map(cuts.linksAt)).toEqual([[{ low: 1, high: 2 }], [{ low: 1, high: 2 }], []])
  })
})

describe('a fault whose cut links change over time', () => {
  /** Whether it does so for any of several random actions. */
  const changes = (one: Fault): boolean =>
    randomFaults({ faults: [one], nodes: 3, seed: 1, from: 0, until: 200, count: 12 }).some((action) => {
      const schedule = scheduleOf({ ...scenarioOf({ nodes: 3 }), actions: [action] }, [one])
      const { isCut } = createCuts(schedule)
      const cutAt = (tick: number) =>
        [0, 1, 2].map((from) => [0, 1, 2].map((to) => isCut(from, to, tick))).join()
      return schedule.activeFaults.some(({ from, until }) => {
        const ticks = Array.from({ length: Math.min(until - from, 100) }, (_, i) => from + i)
        return new Set(ticks.map(cutAt)).size > 1
      })
    })

  test('declares that it unfolds, or the page would show its first tick forever', () => {
    const steady = FAULTS.filter(({ category, unfolds }) => category === 'omission' && !unfolds)
    expect(steady.filter(changes).map(({ kind }) => kind)).toEqual([])
  })

  test('is detected', () => {
    const flap = fault({
      kind: 'flap',
      targetKind: 'cluster',
      fields: [FOR_TICKS],
      category: 'omission',
      passes: (_, { sentTick }) => sentTick % 4 < 2,
    })
    expect(changes(flap)).toBe(true)
  })
})

test('a node that has not joined is on no side of a cut', () => {
  const schedule = planUnder(
    { at: 0, kind: 'partition', members: '0', forTicks: 30 },
    { at: 20, kind: 'join', node: 2, through: 0 },
  )
  const sidesAt = cutSidesIn([{ kind: 'up', tick: 20, node: 2 }], schedule)
  expect([...sidesAt(19)]).toEqual([0, 1, NO_SIDE])
  expect([...sidesAt(20)]).toEqual([0, 1, 1])
})

test('a partitioned cluster converges when the cut ends, if it still agrees, in tick order', () => {
  const trace = traceBy(
    (pen) => {
      pen.tick(0)
      for (const node of [0, 1, 2]) {
        pen.up(node)
        for (const other of [0, 1, 2]) if (other !== node) pen.judge(other, UNKNOWN, LIVE)
      }
    },
    (pen) => pen.tick(17).down(2),
    (pen) => pen.tick(25).down(1),
  )
  const eventsUnder = (forTicks: number) =>
    createRunEventReader(
      trace,
      timestampsDeclaration,
    )(planUnder({ at: 0, kind: 'partition', members: '0', forTicks })).map(
      ({ kind, tick }) => `${tick} ${kind}`,
    )
  expect(eventsUnder(12)).toEqual(['12 agreed', '17 down', '25 down'])
  expect(eventsUnder(17), 'a node had died by then').toEqual(['17 down', '25 down'])
})

test('faults that only delay, or only affect streams, cut nothing', () => {
  const cuts = createCuts(
    planUnder({ at: 0, kind: 'latency' }, { at: 0, kind: 'cut', from: 0, to: 1, transport: 'streams' }),
  )
  expect([cuts.any(5), cuts.linksAt(5)]).toEqual([false, []])
})

describe('convergence at tick 5', () => {
  const agreeing = () =>
    traceBy((pen) => {
      pen.tick(0).up(0).up(1).up(2).tick(5)
      for (const node of [0, 1, 2]) for (const other of [0, 1, 2]) pen.wake(node).judge(other, UNKNOWN, LIVE)
    })
  const cut = (from: number, until: number) => ({
    at: from,
    kind: 'partition',
    members: '0',
    forTicks: until - from,
  })
  const loss = { at: 0, kind: 'loss', percent: 50, forTicks: 7 }

  test.each([
    ['once when a cut ends just then', [cut(0, 5)], [5]],
    ['again after a cut of a single tick', [cut(7, 8)], [5, 8]],
    ['not again when a loss that caused no partition ends', [loss], [5]],
    ['when the last cut ends', [loss, cut(0, 9)], [9]],
    ['not before the end of the cut is settled', [cut(0, 10)], []],
  ])('is reported %s', (_, actions, ticks) => {
    const events = createRunEventReader(agreeing(), timestampsDeclaration)(planUnder(...actions))
    expect(events.map(({ tick }) => tick)).toEqual(ticks)
  })

  test('is recomputed only for a new round or schedule, and never for protocols without failure detection', () => {
    const trace = agreeing()
    const readEventsUnder = createRunEventReader(trace, timestampsDeclaration)
    const schedule = planUnder(cut(0, 10))
    expect(readEventsUnder(schedule)).toBe(readEventsUnder(schedule))
    trace.append({ round: 1, words: wordsBy((pen) => pen.tick(15).down(2)), digest: EMPTY_DIGEST })
    expect([schedule, planUnder()].map((one) => readEventsUnder(one).at(-2)?.tick)).toEqual([10, 5])
    expect(createRunEventReader(trace, { beliefs: [LIVE] })(schedule)).toMatchObject([{ kind: 'down' }])
  })
})

test('all other events are reported during a cut, and a cut may end at the first tick', () => {
  const trace = traceBy((pen) => {
    pen.tick(0)
    for (const node of [0, 1, 2])
      [0, 1, 2].reduce((next, other) => next.judge(other, UNKNOWN, LIVE), pen.up(node))
    pen.tick(7).down(2)
  })
  const cut = { kind: 'partition', members: '0' }
  const schedule = planUnder({ ...cut, at: 0, forTicks: 1 }, { ...cut, at: 5 })
  expect(createRunEventReader(trace, timestampsDeclaration)(schedule)).toMatchObject([
    { kind: 'agreed', tick: 1 },
    { kind: 'down' },
  ])
})

test('the sides of thousands of nodes are found without testing every pair', () => {
  const actions = [
    { at: 0, kind: 'partition', members: '0-1999' },
    { at: 0, kind: 'cut', from: 1, to: 2 },
    { at: 0, kind: 'swizzle' },
    { at: 10, kind: 'partition', members: '1000-2999' },
  ]
  const schedule = scheduleOf(scenarioOf({ nodes: 4000, actions }), FAULTS)
  const up = new Uint8Array(4000).fill(1, 1)
  expect(sideSizes(cutSides(schedule, 5, up))).toEqual([1999, 2000])
  expect(sideSizes(cutSides(schedule, 10, up))).toEqual([999, 1000, 1000, 1000])
  expect(isAnyCut(schedule, 5)).toBe(true)
})
