import { describe, expect, test } from 'vitest'
import { createDeathWatch } from '../../../../src/analysis/run.ts'
import { BELIEFS, DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { EMPTY_DIGEST } from '../../../../src/sim/core/records/digest.ts'
import {
  createEventWriter,
  DOWN,
  headWord,
  JUDGE,
  TICK,
  WAKE,
} from '../../../../src/sim/core/records/event.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { emptyFrame } from '../../../../src/sim/trace/frame.ts'
import type { ClusterEvent } from '../../../../src/sim/trace/queries/cluster-event.ts'
import { isConverged } from '../../../../src/sim/trace/queries/detection.ts'
import { clusterEventsOf } from '../../../../src/sim/trace/queries/event-log.ts'
import { createTrace, type Trace } from '../../../../src/sim/trace/trace.ts'
import { traceBy } from '../../../support/handwritten-trace.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

const scenario = scenarioOf({
  nodes: 8,
  params: { tFailMs: 4000 },
  actions: [
    { at: 100, kind: 'kill', node: 3 },
    { at: 500, kind: 'restart', node: 3 },
  ],
})
const chunks = play(scenario, 80)

function eventsIn(raw: object, rounds: number): readonly ClusterEvent[] {
  const one = scenarioOf(raw)
  return clusterEventsOf(traceOf(one, play(one, rounds)))
}

describe('the events', () => {
  test('of a failure are: down, first and full detection, first and full removal, restart', () => {
    const events = clusterEventsOf(traceOf(scenario, chunks))
    const lines = events.flatMap((item) => (item.kind === 'agreed' ? [] : [`${item.kind} ${item.node}`]))
    expect(lines).toEqual([
      'down 3',
      'first-noticed 3',
      'all-noticed 3',
      'declared 3',
      'all-declared 3',
      'up 3',
      ...Array.from({ length: 7 }, () => 'recovered 3'),
    ])
    const [down, first, all, , , up] = events.filter(({ kind }) => kind !== 'agreed')
    expect([down?.tick, up?.tick]).toEqual([100, 500])
    expect(first?.tick).toBeGreaterThan(100)
    expect(all?.tick).toBeGreaterThanOrEqual(first?.tick as number)
    // Its last timestamp is that of tick 90, and 4 s are 160 ticks.
    expect(all?.tick).toBeLessThanOrEqual(251)
  })

  test('report a false positive and its recovery', () => {
    const events = eventsIn({ nodes: 12, params: { tFailMs: 1500 } }, 60)
    const alarms = events.filter(({ kind }) => kind === 'false-alarm')
    expect(alarms.length).toBeGreaterThan(10)
    expect(events.some(({ kind }) => kind === 'recovered')).toBe(true)
  })

  test('of a quiet cluster are only its convergence', () => {
    const events = eventsIn({ nodes: 8 }, 60)
    expect(events.map(({ kind }) => kind)).toEqual(['agreed'])
    const quiet = scenarioOf({ nodes: 8 })
    const trace = traceOf(quiet, play(quiet, 60))
    const frame = emptyFrame(8)
    const agreedBefore = (tick: number): boolean => {
      trace.seek(frame, tick)
      return isConverged(frame)
    }
    const tick = events[0]?.tick as number
    expect([agreedBefore(tick), agreedBefore(tick + 1)]).toEqual([false, true])
  })

  test('report convergence after a failure and after a restart', () => {
    const kinds = clusterEventsOf(traceOf(scenario, chunks)).map(({ kind }) => kind)
    expect(kinds.filter((kind) => kind === 'agreed')).toHaveLength(3)
    expect(kinds[kinds.indexOf('all-noticed') + 1]).toBe('agreed')
    expect(kinds.at(-1)).toBe('agreed')
  })

  test('match the experiments’ own count', () => {
    const raw = { nodes: 10, params: { tFailMs: 2500 }, actions: [{ at: 100, kind: 'kill', node: 3 }] }
    const one = scenarioOf(raw)
    const watch = createDeathWatch(emptyFrame(one.nodes))
    for (const { words } of play(one, 60)) watch.read(words)
    const events = eventsIn(raw, 60)
    expect(watch.falseAlarms).toBeGreaterThan(0)
    expect(watch.deaths).toMatchObject([
      { firstSuspicionTick: expect.any(Number), allSuspicionTick: expect.any(Number) },
    ])
    expect(watch.falseAlarms).toBe(events.filter(({ kind }) => kind === 'false-alarm').length)
    expect(watch.deaths[0]?.firstSuspicionTick).toBe(
      events.find(({ kind }) => kind === 'first-noticed')?.tick,
    )
    expect(watch.deaths[0]?.allSuspicionTick).toBe(events.find(({ kind }) => kind === 'all-noticed')?.tick)
  })

  test('are the same in batches, at once, and after a cut', () => {
    const whole = clusterEventsOf(traceOf(scenario, chunks))
    const trace = traceOf(scenario, [])
    for (const chunk of chunks) {
      trace.append(chunk)
      clusterEventsOf(trace)
    }
    expect(clusterEventsOf(trace)).toEqual(whole)
    for (const round of [0, 9, 10, 11, 24, 25, 26, 51]) {
      trace.cut(round)
      // The event that later ends the convergence has not happened yet.
      const left = whole
        .filter(({ tick }) => tick < round * 10)
        .map((item) =>
          item.kind === 'agreed' && item.untilTick >= round * 10 ? { ...item, untilTick: NEVER } : item,
        )
      expect(clusterEventsOf(trace)).toEqual(left)
      for (const chunk of chunks.slice(round)) trace.append(chunk)
      expect(clusterEventsOf(trace)).toEqual(whole)
    }
  })
})

test('events of suspicions, pauses and restarts are the same wherever the trace is cut and rewritten', () => {
  const eventful = scenarioOf({
    protocol: 'swim',
    nodes: 5,
    params: { suspicionMult: 2 },
    actions: [
      { at: 60, kind: 'kill', node: 3 },
      { at: 150, kind: 'freeze', node: 1, forTicks: 150 },
      { at: 350, kind: 'restart', node: 3 },
      { at: 400, kind: 'leave', node: 2 },
    ],
  })
  const all = play(eventful, 60)
  const whole = clusterEventsOf(traceOf(eventful, all))
  expect(new Set(whole.map(({ kind }) => kind)).size).toBeGreaterThan(5)
  const trace = traceOf(eventful, all)
  for (let round = 0; round < 60; round += 3) {
    trace.cut(round)
    for (const chunk of all.slice(round)) trace.append(chunk)
    expect(clusterEventsOf(trace), `cut at ${round}`).toEqual(whole)
  }
})

test('excess false positives displace only older false positives', () => {
  const trace = traceBy((pen) => {
    pen.tick(0).up(0).up(1).up(2).tick(1).down(1).up(1).wake(0)
    for (let times = 0; times < 10_001; times++) pen.judge(2, LIVE, SUSPECT).judge(2, SUSPECT, LIVE)
  })
  const events = clusterEventsOf(trace)
  expect(events.slice(0, 2).map(({ kind, tick }) => `${tick} ${kind}`)).toEqual(['1 down', '1 up'])
  expect(events.slice(2).every(({ kind }) => kind === 'false-alarm' || kind === 'recovered')).toBe(true)
  expect(Math.abs(events.length - 10_000)).toBeLessThan(5)
})

/** A trace with the listed belief changes, one per tick. */
function traceWith(
  nodes: number,
  changes: readonly (readonly [observer: number, node: number, from: number, to: number] | 'kill 2')[],
): Trace {
  const writer = createEventWriter()
  changes.forEach((one, tick) => {
    writer.write2(headWord(TICK, 0, 0), tick)
    if (one === 'kill 2') writer.write1(headWord(DOWN, 2, 0))
    else {
      const [observer, node, from, to] = one
      writer.write1(headWord(WAKE, observer, 0))
      writer.write1(headWord(JUDGE, node, from + 16 * to))
    }
  })
  const trace = createTrace({ nodes, ticksPerRound: changes.length })
  trace.append({ round: 0, words: writer.take(), digest: EMPTY_DIGEST })
  return trace
}

describe('the events of a protocol with suspicion', () => {
  const eventsAfter = (changes: Parameters<typeof traceWith>[1]) => {
    return clusterEventsOf(traceWith(3, changes)).map((item) =>
      'to' in item ? `${item.kind} ${item.to === null ? 'mixed' : BELIEFS[item.to]}` : item.kind,
    )
  }

  test('name the first to suspect a dead node, the first to declare it dead, and the full detection', () => {
    expect(
      eventsAfter([
        [0, 2, UNKNOWN, LIVE],
        [1, 2, UNKNOWN, LIVE],
        'kill 2',
        [0, 2, LIVE, SUSPECT],
        [0, 2, SUSPECT, DEAD],
        [1, 2, LIVE, DEAD],
      ]),
    ).toEqual(['down', 'first-noticed suspect', 'declared dead', 'all-noticed dead'])
  })

  test('do not report simultaneous stages twice', () => {
    expect(
      eventsAfter([
        [0, 2, UNKNOWN, LIVE],
        [1, 2, UNKNOWN, LIVE],
        'kill 2',
        [0, 2, LIVE, DEAD],
        [1, 2, LIVE, DEAD],
      ]),
    ).toEqual(['down', 'first-noticed dead', 'all-noticed dead'])
  })

  test('report that a running node was declared dead, and again after it recovered', () => {
    const wolf = [
      [0, 2, LIVE, SUSPECT],
      [0, 2, SUSPECT, DEAD],
      [1, 2, SUSPECT, DEAD],
    ] as const
    const expected = ['false-alarm suspect', 'declared dead']
    expect(eventsAfter([...wolf, [0, 2, DEAD, LIVE], ...wolf])).toEqual([
      ...expected,
      'recovered live',
      ...expected,
    ])
  })
})
