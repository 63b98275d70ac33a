import { expect } from 'vitest'
import { ABSENT } from '../../../../src/sim/core/members/belief.ts'
import { entryIn, TOMBSTONE } from '../../../../src/sim/core/members/node-table.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { cellsOf, estimateOf, sharesAtNodes } from '../../../../src/sim/trace/queries/node-tables.ts'
import { measureOverlay } from '../../../../src/sim/trace/queries/overlay.ts'
import { distinct, run as play } from '../causes-support.ts'
import { playQuestion, statements } from './support.ts'

const cellsAt = ({ trace, nodes }, tick) => nodes.map((node) => [...cellsOf(frameAt(trace, tick), node)])
const valuesAt = (run, tick) => cellsAt(run, tick).map((cells) => entryIn(cells, 0).value)

statements('replicas', 1, {
  'n0 wrote a = 9, and two seconds later n5 wrote a = 4': (run) =>
    expect(valuesAt(run, run.asked)).toEqual([9, 9, 9, 9, 4, 4]),
  '6 nodes now hold a = 4.': (run) => expect(distinct(valuesAt(run, run.end))).toEqual([4]),
  '10.00 against 12.00': (run) =>
    expect(distinct(cellsAt(run, run.asked).map((cells) => Math.floor(entryIn(cells, 0).version)))).toEqual([
      10_000, 12_000,
    ]),
})

statements('replicas', 2, {
  'all six replicas agree': (run) => expect(distinct(cellsAt(run, run.asked).map(String))).toHaveLength(1),
  'The nodes sent 6 messages.': (run) => expect(run.sent(10)).toHaveLength(6),
  'One arrow leaves each node, and none comes back': (run) =>
    expect(run.sent(10).map(({ from, kind }) => [from, kind])).toEqual(
      run.nodes.map((node) => [node, 'digest']),
    ),
})

statements('replicas', 3, {
  'still has a = 1': (run) => expect(valuesAt(run, run.asked)).toEqual([...Array(5).fill(TOMBSTONE), 1]),
  '6 nodes hold a = 1 again.': (run) => expect(distinct(valuesAt(run, run.end))).toEqual([1]),
  'Second 21, when the tombstones vanish everywhere at once': (run) =>
    expect([210, 211].map((tick) => distinct(valuesAt(run, tick)))).toEqual([
      [TOMBSTONE, 1],
      [ABSENT, 1],
    ]),
})

const estimatesAt = ({ trace, nodes }, tick) =>
  nodes.map((node) => estimateOf(frameAt(trace, tick), node).toFixed(2))
const totalsOf = ({ trace, end }) => sharesAtNodes(frameAt(trace, end))

statements('averaging', 1, {
  'n0 starts with 10 and n1 with 2': (run) => expect(estimatesAt(run, run.asked)).toEqual(['10.00', '2.00']),
  'n1’s estimate is 4.67.': (run) => expect(estimatesAt(run, run.end)).toEqual(['10.00', '4.67']),
  'The sums still add up to 12, and the weights to 2': (run) =>
    expect(totalsOf(run)).toEqual({ sum: 12, weight: 2 }),
})

statements('averaging', 2, {
  'the values 10, 2, 13, 5, 16 and 8': (run) =>
    expect(estimatesAt(run, run.asked).map(Number)).toEqual([10, 2, 13, 5, 16, 8]),
  'The weights add up to 6, and the estimates have settled at 9.': (run) => {
    expect(totalsOf(run).weight).toBeCloseTo(6)
    expect(distinct(estimatesAt(run, run.end))).toEqual(['9.00'])
    // The chart has only the weights.
    expect(run.evidence.view).toBe('graph')
  },
  'add up to 54': (run) => expect(totalsOf(run).sum).toBeCloseTo(54),
  'The six weights differ': (run) =>
    expect(distinct(cellsAt(run, run.end).map(([, weight]) => weight))).toHaveLength(6),
})

statements('averaging', 3, {
  'n4’s first message is about to be lost': (run) =>
    expect(run.sent(0, 24).filter(({ loss }) => loss)).toMatchObject([
      { from: run.question.viewState.selected, sentTick: 0 },
    ]),
  'The estimates have settled at 8.36.': (run) =>
    expect(distinct(estimatesAt(run, run.end))).toEqual(['8.36']),
  'What remains is 46 / 5.5': (run) =>
    expect(totalsOf(run)).toEqual({ sum: expect.closeTo(46), weight: expect.closeTo(5.5) }),
})

const overlayOf = ({ trace, end }, tick = end) => measureOverlay(frameAt(trace, tick))

statements('sampling', 1, {
  'each of 32 nodes knows only 8': (run) => expect(overlayOf(run, run.asked).links).toBe(32 * 8),
  'All 16 nodes are connected, but 40% of their links lead to dead nodes.': (run) =>
    expect(overlayOf(run)).toMatchObject({ parts: [16], deadLinks: 51, links: 128 }),
})

statements('sampling', 2, {
  'half of the nodes have been killed': (run) => expect(run.running(run.asked)).toHaveLength(16),
  '10 rounds after the kill, only 6% of the healer’s entries are for dead nodes.': (run) => {
    expect(overlayOf(run)).toMatchObject({ deadLinks: 8, links: 128 })
    expect(run.end - run.scenario.actions[0].at).toBe(10 * run.trace.ticksPerRound)
  },
  'The swapper keeps old ones, and many are for dead nodes': (run) =>
    expect(overlayOf(playQuestion('sampling', 1)).deadLinks).toBeGreaterThan(6 * overlayOf(run).deadLinks),
})

const swapperOf = ({ evidence, end }) => overlayOf(play(evidence.comparedWith, 20), end)

statements('sampling', 3, {
  'some nodes are widely known': (run) =>
    expect(overlayOf(run).inDegreeCounts.findLastIndex(Boolean)).toBeGreaterThan(
      swapperOf(run).inDegreeCounts.findLastIndex(Boolean) + 2,
    ),
  'every in-degree is 8': (run) => expect(overlayOf(run, run.asked).inDegreeCounts[8]).toBe(32),
  'their standard deviation is about 2': (run) => expect(swapperOf(run).inDegreeDeviation).toBeCloseTo(2, 0),
  'The healer’s in-degrees have the larger standard deviation.': (run) =>
    expect(overlayOf(run).inDegreeDeviation).toBeGreaterThan(1.5 * swapperOf(run).inDegreeDeviation),
})

statements('sampling', 4, {
  '10 rounds after the partition ended, the overlay still has 2 separate parts.': (run) => {
    const [{ at, forTicks }] = run.scenario.actions
    expect([overlayOf(run).parts, run.end - at - forTicks]).toEqual([[16, 16], 10 * run.trace.ticksPerRound])
  },
  'the last is gone long before the partition ends': (run) =>
    expect(overlayOf(run, 25 * run.trace.ticksPerRound).parts).toHaveLength(2),
})
