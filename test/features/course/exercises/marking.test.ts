/** Worked examples in the forms that courses set, with their known answers and known wrong answers. */
import { describe, expect, test } from 'vitest'
import {
  CHANGES,
  complete,
  design,
  probes,
  quorum,
  tradeoffs,
} from '../../../../src/features/course/exercises/detectors.ts'
import { endgame, pushSum } from '../../../../src/features/course/exercises/dissemination.ts'
import { type Blank, keyOf, mark, type Problem } from '../../../../src/features/course/exercises/exercise.ts'
import { type Delivery, expiry, merge } from '../../../../src/features/course/exercises/tables.ts'
import { enProblems as en } from '../../../../src/features/course/messages/en/problems.ts'

/** Checks that the key prints these answers, and that the marking accepts them and no neighbouring one. */
function expectAnswers({ blanks }: Problem, answers: readonly (number | string)[]): void {
  expect(blanks.map((blank) => (blank.kind === 'number' ? blank.answer : keyOf(blank, en)))).toEqual(answers)
  for (const blank of blanks) {
    expect(mark(blank, String(blank.answer))).toEqual({ kind: 'right' })
    const other = blank.kind === 'number' ? blank.answer + (2 * blank.tolerance || 1) : Number(!blank.answer)
    expect(mark(blank, String(other)).kind).toBe('wrong')
  }
}

function replyTo({ blanks }: Problem, at: number, written: number | string): string {
  const marked = mark(blanks[at] as Blank, String(written))
  return marked.kind === 'wrong' ? marked.reply : marked.kind
}

const entry = (counter: number, time: number) => ({ counter, time })

const DELIVERY: Delivery = {
  names: ['A', 'B', 'C', 'D', 'E'],
  receiver: 0,
  sender: 1,
  now: 200,
  table: [entry(57, 200), entry(41, 188), entry(90, 181), entry(12, 195), null],
  list: [55, 44, 90, 9, 3],
}

describe('merging two tables', () => {
  const problem = merge.toProblem(DELIVERY, en)

  test('takes newer and new counters at the receiver’s time', () =>
    expectAnswers(problem, [57, 200, 44, 200, 90, 181, 12, 195, 3, 200]))

  test('ignores a counter about the receiver, keeps an unsent entry, and has no row for an unknown member', () => {
    const other = merge.toProblem({ ...DELIVERY, now: 203, list: [99, 42, null, 13, null] }, en)
    expectAnswers(other, [57, 200, 42, 203, 90, 181, 13, 203])
  })

  test.each([
    [2, 41, en.merge.keptCounter],
    [2, 45, en.merge.incremented],
    [3, 188, en.merge.keptTime],
    [5, 200, en.merge.refreshedEqual],
    [6, 9, en.merge.overwrote],
    [7, 200, en.merge.refreshedOlder],
    [9, 7, en.merge.rules.new],
  ])('blank %i answered with %i: %s', (at, written, reply) =>
    expect(replyTo(problem, at, written)).toBe(reply),
  )
})

describe('stale, then deleted', () => {
  const given = { ...DELIVERY, member: 2, tFail: 25, furtherWait: 25 }

  test('T_cleanup is a further wait', () => expectAnswers(expiry.toProblem(given, en), [206, 231]))
  test('a further wait of 0', () =>
    expectAnswers(expiry.toProblem({ ...given, furtherWait: 0 }, en), [206, 206]))
  test('a newer counter restarts both', () =>
    expectAnswers(expiry.toProblem({ ...given, member: 1 }, en), [225, 250]))

  test('names counting from the wrong moment', () => {
    const problem = expiry.toProblem({ ...given, furtherWait: 40 }, en)
    expect(replyTo(problem, 0, 225)).toBe(en.expiry.fromArrival)
    expect(replyTo(problem, 1, 221)).toBe(en.expiry.fromHeartbeat)
  })
})

test('completeness and accuracy', () => {
  const given = { nodes: 8, successors: 2, picks: 3, crashes: 3 }
  expectAnswers(complete.toProblem(given, en), [2, 'Yes', 'No', 'No', 'No'])
  expectAnswers(complete.toProblem({ ...given, successors: 4, crashes: 4 }, en), [4, 'No', 'No', 'No', 'Yes'])
  expect(replyTo(complete.toProblem(given, en), 0, 3)).toBe(en.complete.firstFailing)
})

test('changing one thing', () => {
  const changes = CHANGES.map((name) => ({ name, order: [2, 0, 1] }))
  expectAnswers(tradeoffs.toProblem({ changes, others: 6 }, en), [
    'Fewer false positives, but slower detection',
    'Faster spread, so a shorter timeout will do, but more bandwidth',
    'Shorter lists, but dead members come back',
    'Deaths are declared sooner, but more healthy nodes are thrown out',
    'Less to remember, but no bound on the detection time',
    11,
  ])
})

test('push and pull at the end', () => {
  const problem = endgame.toProblem({ nodes: 10_000, left: 1000 }, en)
  expectAnswers(problem, [100, 1, 407, 156])
  expect(replyTo(problem, 0, 407)).toBe(en.endgame.swapped.pull)
  expect(replyTo(problem, 1, 10)).toBe(en.endgame.oldShare)
  expect(replyTo(problem, 2, 368)).toBe(en.endgame.allPush)
  expect(replyTo(problem, 2, 410)).toBe(en.endgame.rounded)
})

test('a detector and its price', () => {
  const problem = design.toProblem({ nodes: 40, crashes: 3, period: 1, timeout: 4 }, en)
  expectAnswers(problem, [3, 120, 1560, 3, 4])
  expectAnswers(design.toProblem({ nodes: 30, crashes: 5, period: 2, timeout: 7 }, en), [5, 75, 435, 5, 7])
  expect(replyTo(problem, 0, 4)).toBe(en.design.oneTooMany)
  expect(replyTo(problem, 2, 780)).toBe(en.design.pairs)
})

test.each([
  [3, 5.9, 0.009],
  [10, 19, 0.77],
  [30, 51, 22],
])('at %i%% loss a probe fails in %f%%, and in %f%% with three helpers', (lossPercent, direct, indirect) => {
  const problem = probes.toProblem({ lossPercent, helpers: 3 }, en)
  expectAnswers(problem, [direct, indirect])
  expect(replyTo(problem, 0, lossPercent)).toBe(en.probes.oneMessage)
  expect(replyTo(problem, 0, direct / 100)).toBe(en.probes.share)
})

test('the quorum of Redis', () => {
  const given = { masters: 5, replicas: 5, flaggingMasters: 2, flaggingReplicas: 4 }
  expectAnswers(quorum.toProblem(given, en), [3, 'No'])
  expectAnswers(quorum.toProblem({ ...given, masters: 6, flaggingMasters: 4 }, en), [4, 'Yes'])
  expect(replyTo(quorum.toProblem(given, en), 0, 6)).toBe(en.quorum.countedReplicas)
})

test('one step of push-sum', () => {
  const problem = pushSum.toProblem({ a: { sum: 10, weight: 1 }, b: { sum: 2, weight: 1 } }, en)
  expectAnswers(problem, [5, 0.5, 10, 7, 1.5, 4.67, 6])
  expectAnswers(
    pushSum.toProblem({ a: { sum: 9, weight: 2 }, b: { sum: 1, weight: 0.5 } }, en),
    [4.5, 1, 4.5, 5.5, 1.5, 3.67, 4],
  )
  expect(replyTo(problem, 1, 1)).toBe(en.pushSum.copied)
  expect(replyTo(problem, 5, 7)).toBe(en.pushSum.forgotWeight)
  expect(replyTo(problem, 5, 4.667)).toBe('right')
})

test('answers are read as people write them', () => {
  const rates = design.toProblem({ nodes: 40, crashes: 3, period: 1, timeout: 4 }, en)
  const losses = probes.toProblem({ lossPercent: 10, helpers: 3 }, en)
  expect(['1,560', '1 560', '１５６０'].map((text) => replyTo(rates, 2, text))).toEqual(
    Array(3).fill('right'),
  )
  expect(
    ['3 s', '3000ms', '3.00', '3.000 s', '3,000 ms', '3.000秒'].map((text) => replyTo(rates, 3, text)),
  ).toEqual(Array(6).fill('right'))
  expect(['0,77', '0.773 %'].map((text) => replyTo(losses, 1, text))).toEqual(['right', 'right'])
  expect(['three', ' '].map((text) => replyTo(rates, 0, text))).toEqual(['unreadable', 'empty'])
})

test('the solutions show their arithmetic', () => {
  const { why } = endgame.toProblem({ nodes: 10_000, left: 2000 }, en)
  for (const step of ['0.2² = 0.04', '400 and then 16', '0.2·exp(−0.8) ≈ 0.0898658', '899 and then 362'])
    expect(why).toContain(step)
  expect(probes.toProblem({ lossPercent: 10, helpers: 2 }, en).why).toContain(
    '0.19 × 0.3439 × 0.3439 ≈ 2.25%',
  )
})

test('the worked table of push-sum leads from the key’s first message to the key’s limit', () => {
  for (let sum = 9; sum <= 24; sum++)
    for (const [weight, other] of [
      [1, 1],
      [1, 0.5],
      [2, 1],
      [2, 0.5],
    ])
      for (const otherSum of [1, 2, 3, 4]) {
        const { worked, blanks } = pushSum.toProblem(
          { a: { sum, weight }, b: { sum: otherSum, weight: other } },
          en,
        )
        const shown = [...worked.rows[1].slice(1), worked.rows.at(-1)[3]]
        expect(shown.map(Number)).toEqual(blanks.map(({ answer }) => answer))
      }
})
