import { expect, test } from 'vitest'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { EMPTY_DIGEST } from '../../../../src/sim/core/records/digest.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { clusterEventsOf } from '../../../../src/sim/trace/queries/event-log.ts'
import type { Trace } from '../../../../src/sim/trace/trace.ts'
import { type Pen, traceBy, wordsBy } from '../../../support/handwritten-trace.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

function comeUp(pen: Pen, node: number): Pen {
  pen.up(node)
  for (const other of [0, 1, 2]) pen.judge(other, UNKNOWN, LIVE)
  return pen
}

const begin = (pen: Pen) => [0, 1, 2].reduce(comeUp, pen.tick(0))

type Step = (pen: Pen) => unknown
const holds =
  (observer: number, from: number, to: number): Step =>
  (pen) =>
    pen.wake(observer).judge(0, from, to)
const [down, froze, resumed] = [
  (pen: Pen) => pen.down(0),
  (pen: Pen) => pen.froze(0),
  (pen: Pen) => pen.resumed(0),
] as const

/** Three converged nodes, followed by one step per tick from tick 10 on. */
const after = (steps: readonly Step[]) =>
  traceBy(begin, (pen) => steps.map((step, i) => step(pen.tick(10 + i))))

const describeEvents = (trace: Trace): string =>
  clusterEventsOf(trace)
    .map((item) => {
      if (item.kind === 'agreed')
        return `${item.tick}–${item.untilTick === NEVER ? '' : item.untilTick} agreed`
      return `${item.tick} ${item.kind}${'wrongly' in item && item.wrongly ? ' wrongly' : ''}`
    })
    .join(', ')

const [suspects, buries] = [
  (by: number) => holds(by, LIVE, SUSPECT),
  (by: number) => holds(by, SUSPECT, DEAD),
] as const
const stages = [suspects(1), suspects(2), buries(1), buries(2)]

test.each<[string, readonly Step[], string]>([
  [
    'a failure is reported stage by stage',
    [down, ...stages],
    '10 down, 11 first-noticed, 12 all-noticed, 13 declared, 14 all-declared, 14– agreed',
  ],
  [
    'a paused node is declared dead wrongly',
    [froze, ...stages],
    '10 froze, 11 first-noticed, 12 all-noticed, 13 declared wrongly, 14 all-declared wrongly',
  ],
  [
    'all have detected it when the last node that believed it alive stops',
    [down, holds(1, LIVE, DEAD), (pen) => pen.down(2)],
    '10 down, 11 first-noticed, 12 down, 12 all-noticed',
  ],
  [
    'all are not wrong where they differ',
    [froze, holds(1, LIVE, DEAD), suspects(2)],
    '10 froze, 11 first-noticed, 12 all-noticed',
  ],
  [
    'a suspicion from before a failure is not reported again',
    [suspects(1), down, suspects(2)],
    '10 false-alarm, 11 down, 12 all-noticed',
  ],
  [
    'an undetected pause ends in agreement',
    [froze, resumed, froze],
    '10 froze, 11 resumed, 11–12 agreed, 12 froze',
  ],
  [
    'an undetected restart converges as the node starts',
    [down, (pen) => comeUp(pen, 0)],
    '10 down, 11 up, 11– agreed',
  ],
  ['a running node is declared dead once', stages, '10 false-alarm, 11 false-alarm, 12 declared wrongly'],
  [
    'a recovered node can be declared dead again',
    [...stages.slice(0, 3), holds(1, DEAD, LIVE), buries(2)],
    '10 false-alarm, 11 false-alarm, 12 declared wrongly, 13 recovered, 14 declared wrongly',
  ],
  [
    'a restarted node can be declared dead again',
    [down, ...stages.slice(0, 3), (pen) => comeUp(pen, 0), buries(2)],
    '10 down, 11 first-noticed, 12 all-noticed, 13 declared, 14 up, 15 declared wrongly',
  ],
  [
    'a resumed node can be declared dead again',
    [froze, ...stages.slice(0, 3), resumed, buries(2)],
    '10 froze, 11 first-noticed, 12 all-noticed, 13 declared wrongly, 14 resumed, 15 declared wrongly',
  ],
  [
    'removing a dead member is not an event',
    [holds(1, LIVE, DEAD), holds(1, DEAD, REMOVED)],
    '10 false-alarm',
  ],
  [
    'forgetting a member, or first learning of it as suspected, is not a false positive',
    [holds(1, LIVE, UNKNOWN), holds(1, UNKNOWN, SUSPECT)],
    '',
  ],
  [
    'a paused node’s belief changes, and a node’s about itself, are not events',
    [(pen) => pen.froze(1), suspects(1), suspects(0)],
    '10 froze',
  ],
  [
    'convergence is reported before the event that ends it',
    [suspects(1), holds(1, SUSPECT, LIVE), down],
    '10 false-alarm, 11 recovered, 11–12 agreed, 12 down',
  ],
  [
    'an agreement without a node ends as that comes up',
    [down, holds(1, LIVE, STALE), holds(2, LIVE, STALE), (pen) => pen.up(0)],
    '10 down, 11 first-noticed, 12 all-noticed, 12–13 agreed, 13 up',
  ],
  [
    'convergence is not reported in the middle of a step',
    [suspects(1), (pen) => pen.wake(1).judge(0, SUSPECT, LIVE).judge(2, LIVE, SUSPECT)],
    '10 false-alarm, 11 recovered, 11 false-alarm',
  ],
  [
    'all may agree between two steps of one tick',
    [suspects(1), (pen) => [holds(1, SUSPECT, LIVE)(pen), suspects(2)(pen)]],
    '10 false-alarm, 11 recovered, 11–11 agreed, 11 false-alarm',
  ],
])('%s', (_, steps, events) => {
  expect(describeEvents(after(steps))).toBe(['0–10 agreed', events].filter(Boolean).join(', '))
})

test('convergence is reopened when the event that ended it is cut off, and only that one', () => {
  const trace = traceBy(
    begin,
    (pen) => pen.tick(18).froze(0).tick(19).resumed(0),
    (pen) => pen.tick(20).down(0),
  )
  const before = clusterEventsOf(trace).slice(0, 3)
  trace.cut(2)
  expect(clusterEventsOf(trace)).toEqual([...before, { kind: 'agreed', tick: 19, untilTick: NEVER }])
})

test('a node that comes up at tick 1 is reported as joining', () => {
  expect(describeEvents(traceBy((pen) => pen.tick(1).up(0)))).toBe('1 up')
})

test('beyond twenty thousand events, the false positives of the older half are dropped, except the first', () => {
  const flapping = (count: number) => (pen: Pen) => {
    for (let i = 0; i < count; i++) (i % 2 === 0 ? suspects(1) : holds(1, SUSPECT, LIVE))(pen)
  }
  const logs = [19_999, 20_001].map((count) => clusterEventsOf(after([flapping(count)])))
  expect(logs.map((events) => [events.length, events[0]?.kind])).toEqual([
    [20_000, 'agreed'],
    [10_002, 'agreed'],
  ])
  expect(logs[1]?.[1]).toEqual(logs[0]?.[1])
})

test('events of a discarded future are reported again in the new one', () => {
  const suspect = (pen: Pen) => stages.map((step) => step(pen.tick(10)))
  const trace = traceBy(begin, suspect)
  const first = describeEvents(trace)
  trace.cut(1)
  trace.append({ round: 1, words: wordsBy(suspect), digest: EMPTY_DIGEST })
  expect(describeEvents(trace)).toBe(first)
  expect(clusterEventsOf(trace).at(-1)).toMatchObject({ kind: 'declared', stages: 0b10 })
})

test('a trace that evicted its first round before any query has no events', () => {
  const scenario = scenarioOf({ nodes: 3, actions: [{ at: 390, kind: 'kill', node: 1 }] })
  expect(clusterEventsOf(traceOf(scenario, play(scenario, 40), 5000))).toEqual([])
})
