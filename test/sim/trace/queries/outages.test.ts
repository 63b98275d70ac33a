import { expect, test } from 'vitest'
import { DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { EMPTY_DIGEST } from '../../../../src/sim/core/records/digest.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { outagesAt } from '../../../../src/sim/trace/queries/outages.ts'
import { roundStatsBefore } from '../../../../src/sim/trace/queries/round-stats.ts'
import { falsePositivesAt, outOfDateAt } from '../../../../src/sim/trace/queries/verdicts.ts'
import type { Trace } from '../../../../src/sim/trace/trace.ts'
import { type Pen, traceBy, wordsBy } from '../../../support/handwritten-trace.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

type Step = (pen: Pen) => unknown

const begin: Step = (pen) => {
  for (const node of [0, 1, 2])
    [0, 1, 2].reduce((next, other) => next.judge(other, UNKNOWN, LIVE), pen.up(node))
}
const holds =
  (observer: number, from: number, to: number): Step =>
  (pen) =>
    pen.wake(observer).judge(0, from, to)
const suspects = (observer: number) => holds(observer, LIVE, SUSPECT)
const does =
  (what: 'down' | 'up' | 'froze' | 'resumed', node: number): Step =>
  (pen) =>
    pen[what](node)

/** Each step has a round of its own. */
function goOn(trace: Trace, steps: readonly Step[]): Trace {
  for (const step of steps)
    trace.append({
      round: trace.rounds,
      words: wordsBy((pen) => step(pen.tick(10 * trace.rounds))),
      digest: EMPTY_DIGEST,
    })
  return trace
}

const after = (steps: readonly Step[]) => goOn(traceBy(), [begin, ...steps])
const [death, pause, end] = [does('down', 0), does('froze', 1), does('resumed', 1)] as const

test.each([
  [
    'at once by nodes that already suspected it, except the node itself',
    [suspects(0), suspects(1), death],
    'n1 30',
  ],
  ['not by a paused node', [death, suspects(1), pause], ''],
  [
    'at the first time, by a node that has paused since',
    [death, suspects(1), suspects(2), pause, end],
    'n1 20, n2 30',
  ],
  ['on resuming, by a node that suspected it before both', [suspects(1), pause, death, end], 'n1 40'],
  [
    'again by a node that believed it alive in between',
    [death, suspects(1), holds(1, SUSPECT, LIVE), suspects(1), pause, end],
    'n1 40',
  ],
])('an outage is detected %s', (_, steps, noticed) => {
  const outage = outagesAt(after(steps), 99).find(({ node }) => node === 0)
  expect(outage && [...outage.noticed].map(([by, tick]) => `n${by} ${tick}`).join(', ')).toBe(noticed)
})

test('a node that fails again has another outage, in the same round or a later one', () => {
  const trace = after([(pen) => pen.down(0).tick(12).up(0).tick(14).down(0).tick(16).up(0), death])
  expect(outagesAt(trace, 30).map(({ tick, endTick }) => `${tick}–${endTick}`)).toEqual([
    '10–12',
    '14–16',
    '20–null',
  ])
})

const outagesOf = (trace: Trace) => [
  outagesAt(trace, 999),
  roundStatsBefore(trace, 99),
  falsePositivesAt(trace, 10 * trace.rounds),
  outOfDateAt(trace, 999),
]

test.each([0, 1, 2, 3, 4, 5, 6, 7])(
  'outages and statistics retain nothing from a cut after %i steps',
  (count) => {
    const steps = [
      death,
      suspects(1),
      holds(2, LIVE, DEAD),
      pause,
      end,
      holds(1, SUSPECT, LIVE),
      does('up', 0),
      death,
    ]
    const next = [does('froze', 2), does('down', 1)]
    const trace = after(steps)
    outagesOf(trace)
    trace.cut(count + 1)
    goOn(trace, next)
    const fresh = after([...steps.slice(0, count), ...next])
    expect(frameAt(trace, 10 * count + 10)).toEqual(frameAt(fresh, 10 * count + 10))
    expect(outagesOf(trace)).toEqual(outagesOf(fresh))
  },
)

const REVIVAL = [
  holds(1, LIVE, DEAD),
  holds(2, LIVE, DEAD),
  death,
  holds(1, DEAD, LIVE),
  holds(1, LIVE, DEAD),
]

test('a crash of a node that all had given up is detected at once, until its entry comes back', () => {
  const trace = after(REVIVAL)
  expect([35, 45, 55].map((tick) => outagesAt(trace, tick)[0].detectedTick)).toEqual([30, null, 50])
})

test.each([3, 4])('a reopened crash retains nothing from a cut after %i steps', (count) => {
  const trace = after(REVIVAL)
  outagesOf(trace)
  trace.cut(count + 1)
  goOn(trace, [pause])
  expect(outagesOf(trace)).toEqual(outagesOf(after([...REVIVAL.slice(0, count), pause])))
})

test('statistics count the nodes that are up, paused or not, and removal is no false positive', () => {
  const trace = after([holds(2, LIVE, UNKNOWN), death, pause, does('down', 2)])
  expect(
    roundStatsBefore(trace, 5)
      .map((one) => one.up)
      .slice(1),
  ).toEqual([3, 2, 2, 1])
  expect(falsePositivesAt(trace, 50)?.givenUp).toBe(0)
  expect(roundStatsBefore(trace, 0)).toEqual([])
})

test('outages and statistics start with the rounds in memory, and are complete once the rest is replayed', () => {
  const scenario = scenarioOf({ nodes: 3, actions: [{ at: 15, kind: 'kill', node: 1 }] })
  const chunks = play(scenario, 60)
  const [trace, whole] = [traceOf(scenario, chunks, 5000), traceOf(scenario, chunks)]
  expect([outagesAt(trace, 25), roundStatsBefore(trace, 3), outagesAt(trace, 600)]).toEqual([[], [], []])
  expect(roundStatsBefore(trace, 60)).toEqual(roundStatsBefore(whole, 60).slice(trace.heldFrom(60)))
  expect(roundStatsBefore(trace, 59).at(-1)?.round).toBe(58)
  trace.restore(chunks, { from: 0, to: 60 })
  expect(outagesOf(trace)).toEqual(outagesOf(whole))
})
