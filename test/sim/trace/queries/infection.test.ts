import { expect, test } from 'vitest'
import { LIVE, REMOVED } from '../../../../src/sim/core/members/belief.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import type { FoldStart } from '../../../../src/sim/trace/fold.ts'
import { type InfectionIntervals, infectionFoldRules } from '../../../../src/sim/trace/queries/infection.ts'
import { type Pen, traceBy } from '../../../support/handwritten-trace.ts'

/**
 * n1 sends n2 its stamp; n2 removes it, receives it again, forwards it and ends. Each step takes a round, and
 * quiet rounds follow.
 */
function open(quietBefore = 0) {
  const steps: ((pen: Pen) => unknown)[] = [
    (pen) => pen.wake(1).learn(1, 7).send(2, 0, 10).send(2, 1, 30),
    (pen) => pen.deliver(1, 0, 2).learn(1, 7),
    (pen) => pen.wake(2).judge(1, LIVE, REMOVED),
    (pen) => pen.deliver(1, 1, 2).learn(1, 7).send(0, 0, 40),
    (pen) => pen.deliver(2, 0, 0).learn(1, 7).down(2),
  ]
  const trace = traceBy(
    ...Array.from(
      { length: 50 },
      (_, round) => (pen: Pen) => steps[round - quietBefore]?.(pen.tick(10 * round)),
    ),
  )
  const rules = infectionFoldRules(trace, 1, 7)
  const readTo = (end: number): InfectionIntervals => {
    const { state } = rules.start(0, 0) as FoldStart<InfectionIntervals>
    for (let round = 0; round < end; round++) rules.round(state, trace.wordsOf(round), round)
    return state
  }
  return { rules, readTo }
}

test('a node has a stamp until it removes the member or ends, and passes on its latest', () => {
  expect(open().readTo(5).byNode).toMatchObject([
    [{ infection: { hops: 2, parent: { tick: 30 } } }],
    [{ untilTick: NEVER }],
    [{ untilTick: 20 }, { untilTick: 40 }],
  ])
})

test.each([0, 1, 2, 3, 4])('infection intervals rewound to round %i are as they were then', (round) => {
  const { rules, readTo } = open()
  const state = readTo(5)
  rules.rewind(state, round)
  expect(state).toEqual(readTo(round))
})

test.each([
  [15, 50, 0],
  [16, 50, 16],
  [40, 32, 16],
  [40, 33, 32],
])('a stamp of round %i queried before round %i is read from round %i on', (made, last, round) => {
  expect(open(made).rules.start(0, last)).toMatchObject({ round, late: false })
})

test('infections before the first round in memory have no known cause, except the member’s own', () => {
  const unknown = {
    tick: -1,
    from: -1,
    seq: -1,
    kind: -1,
    sentTick: -1,
    parent: null,
    offset: { round: 15, at: 0 },
  }
  const byNode = [[{ infection: { ...unknown, hops: null } }], [{ infection: { ...unknown, hops: 0 } }], []]
  expect(open().rules.start(16, 50)).toMatchObject({
    round: 16,
    late: true,
    state: { byNode, whole: false },
  })
})
