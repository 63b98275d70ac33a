/**
 * Where a lesson says that X causes Y, Y goes when X does. Each test plays the lesson's own scenario over several
 * seeds, with and without the cause.
 */
import { describe, expect } from 'vitest'
import { LESSONS } from '../../../src/features/course/registry.ts'
import {
  countFalsePositivesBetween,
  countSuspectedBy,
  countSuspecting,
  durationBetween,
  firstEvent,
  informedByRound,
  tickAfterEvent,
} from '../../../src/features/course/trace-queries.ts'
import { DEAD } from '../../../src/sim/core/members/belief.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { clusterEventsOf } from '../../../src/sim/trace/queries/event-log.ts'
import { measureOverlay } from '../../../src/sim/trace/queries/overlay.ts'
import { slowTest } from '../../support/cases.ts'
import { answers, distinct, figures, mean, run, runs, sum } from './causes-support.ts'

const loaded = new Map(
  await Promise.all(LESSONS.map(async ({ name, load }) => [name, await load()] as const)),
)
const covered: string[] = []

function lesson(name: string, define) {
  covered.push(name)
  const [{ questions, practice }] = loaded.get(name)
  describe(`the lesson "${name}"`, () => define(questions, practice))
}

/** The texts of the choices that come true with any of the seeds. */
function outcomes(question, change = {}, seeds = 5): string[] {
  const [{ questions }, { en }] = [...loaded.values()].find(([{ questions }]) => questions.includes(question))
  const { choices } = en.questions[questions.indexOf(question)]
  return distinct(answers(question, change, seeds)).map((choice) => choices[choice].answer)
}

function expectBetween(value: number, low: number, high: number) {
  expect(value).toBeGreaterThanOrEqual(low)
  expect(value).toBeLessThanOrEqual(high)
}

const endOf = ({ trace }) => trace.rounds * trace.ticksPerRound
const informed = (played) => informedByRound(played, { member: 0, stamp: 1 }, endOf(played))
const falsePositives = (played) => countFalsePositivesBetween(played, 0, endOf(played))
const meanTickOf = (kind, node, all) =>
  mean(all.map((played) => tickAfterEvent(played, kind, node) ?? Number.NaN))
const kill = (node, at) => ({ at, kind: 'kill', node })
const cut = (a, b, at) => [
  { at, kind: 'cut', from: a, to: b },
  { at, kind: 'cut', from: b, to: a },
]

lesson('rumour', ([few, many]) => {
  slowTest('eight times the nodes take about twice the rounds, and 64 take 11', () => {
    const rounds = mean(figures(many, 'rounds', {}, 20))
    expectBetween(rounds, 10.5, 12)
    expectBetween(rounds / mean(figures(few, 'rounds', {}, 20)), 1.7, 2.3)
  })
})

lesson('asking', ([push, pull]) => {
  slowTest('pull starts about as fast as push, and finishes sooner', () => {
    const toHalf = (setup) =>
      mean(runs(setup, 14, {}, 20).map((played) => informed(played).findIndex((count) => count >= 32)))
    expectBetween(toHalf(pull) - toHalf(push), 0, 1)
    expect(mean(answers(pull))).toBeLessThan(mean(answers(push)) - 2)
  })

  slowTest('push leaves about a third of the last nodes uninformed in each round', () => {
    const tails = runs(push, 20, {}, 20).map((played) =>
      informed(played)
        .map((count) => 64 - count)
        .filter((left) => left <= 10),
    )
    expectBetween(sum(tails.flatMap((tail) => tail.slice(1))) / sum(tails.flat()), 0.3, 0.45)
  })

  slowTest('push-pull is faster than either', () => {
    // Rumour mongering has no push-pull, so this spreads a value instead.
    const [{ questions }] = loaded.get('replicas')
    const holders = (exchange) =>
      mean(
        runs(questions[0], 4, { nodes: 64, actions: [], params: { exchange } }).map(
          (played) => questions[0].figures(played, endOf(played)).holders.value,
        ),
      )
    expect(holders('push-pull')).toBeGreaterThan(1.5 * Math.max(holders('push'), holders('pull')))
  })
})

lesson('topology', ([line, grid], subnets) => {
  const rounds = (question, change = {}) => mean(answers(question, change))

  slowTest('the line takes two rounds a hop, where the full graph takes 7 in all', () => {
    expectBetween(rounds(line) / 15, 1.7, 2.3)
    expectBetween(rounds(line, { nodes: 8 }) / 7, 1.5, 2.3)
    expectBetween(rounds(line, { params: { topology: 'full' } }), 6.5, 8)
  })

  slowTest('the grid’s time follows its diameter, which random links shrink', () => {
    const plain = rounds(grid)
    expectBetween(plain / rounds(line), 0.8, 1.2)
    expectBetween(plain / rounds(grid, { nodes: 16 }), 1.7, 2.5)
    expect(rounds(grid, { params: { topology: 'grid-random' } })).toBeLessThan(0.7 * plain)
  })

  slowTest('a single link between subnets adds about 16 rounds', () => {
    const question = { ...line, ...subnets, lastRound: 100 }
    expectBetween(
      mean(answers(question, {}, 20)) - rounds(question, { params: { topology: 'full' } }),
      11,
      24,
    )
  })
})

lesson('noticing', ([, skewed, cutOff]) => {
  slowTest('all time out at once because they count from the timestamp, unless their clocks differ', () => {
    const spreadOf = (played) =>
      durationBetween(
        played,
        tickAfterEvent(played, 'first-noticed', 5),
        tickAfterEvent(played, 'all-noticed', 5),
      ).value
    const spreadMs = (change) => mean(runs(skewed, skewed.lastRound, change).map(spreadOf))
    const actions = [kill(5, 200)]
    expect(spreadMs({ actions })).toBe(0)
    expect(spreadMs({ actions, protocol: 'heartbeats' })).toBeGreaterThan(250)
    expect(spreadMs({})).toBe(2000)
  })

  slowTest('a cut link is harmless only because lists are passed on', () => {
    expect(outcomes(cutOff)).toEqual(['Nobody'])
    expect(outcomes(cutOff, { protocol: 'all-to-all' })).toEqual(['Only n0'])
  })
})

lesson('patience', ([small, large], practice) => {
  const share = (question, change = {}) => mean(answers(question, change, 3))

  slowTest('timestamps expire because they age on the way', () => {
    expect(share(small, { protocol: 'heartbeats' })).toBeLessThan(0.6 * share(small))
    expect(share(small, { params: { spread: 'broadcast' } })).toBe(0)
  })

  slowTest('a larger cluster needs a longer timeout for the same accuracy', () => {
    expect(share(large)).toBeGreaterThan(3 * share(small))
    expect(share(large, { params: { tFailMs: 9000 } })).toBeLessThan(share(small))
  })

  slowTest('each second of timeout delays detection by a second', () => {
    const detected = (tFailMs) => meanTickOf('all-noticed', 3, runs(practice, 55, { params: { tFailMs } }, 3))
    expect(detected(20_000) - detected(15_000)).toBe(5 * practice.scenario.params.ticksPerRound)
  })
})

lesson('growing', ([killed, healthy]) => {
  slowTest('size delays detection with counters, but not with timestamps', () => {
    const ms = (protocol, nodes) => mean(answers({ ...killed, lastRound: 70 }, { protocol, nodes }, 4))
    expect(ms('timestamps', 32)).toBe(ms('timestamps', 8))
    expect(ms('heartbeats', 32)).toBeGreaterThan(ms('heartbeats', 8) + 500)
  })

  slowTest('size causes false positives, which more messages or a longer timeout prevent', () => {
    const count = (change, seeds = 3) => mean(figures(healthy, 'alarms', change, seeds))
    expectBetween(count({ nodes: 8 }, 40), 1, 2)
    expect(count({})).toBeGreaterThan(100)
    expect(count({ params: { fanout: 3 } })).toBeLessThan(2)
    expect(count({ params: { tFailMs: 5000 } })).toBeLessThan(2)
  })
})

lesson('watchman', ([member, monitor]) => {
  slowTest('the others learn of a failure after the monitor’s timeout', () => {
    expect(mean(answers(member, { params: { tFailMs: 2000 } })) - mean(answers(member))).toBeCloseTo(1000, -2)
  })

  slowTest('only the monitor’s failure stops detection, and not under gossip', () => {
    expect(outcomes(monitor)).toEqual(['Neither'])
    expect(outcomes(monitor, { actions: [kill(1, 200), kill(5, 220)] })).toEqual(['Only one of them'])
    expect(outcomes(monitor, { protocol: 'timestamps', params: { tFailMs: 5000 } })).toEqual(['Both'])
  })
})

lesson('completeness', ([two, three, lossy]) => {
  slowTest('k watchers tolerate k crashes, and a repaired ring more', () => {
    expect(outcomes(two)).toEqual(['Both'])
    expect(outcomes(two, { params: { watchers: 1 } })).toEqual(['One'])
    expect(outcomes(three)).toEqual(['That of n2'])
    expect(outcomes(three, { params: { watchers: 3 } })).toEqual(['All will be detected'])
    expect(outcomes(three, { params: { repair: true } })).toEqual(['All will be detected'])
  })

  slowTest('a longer timeout survives this outage, but not a longer one', () => {
    const params = { tFailMs: 3000 }
    expect(outcomes(lossy, { params })).toEqual(['Neither'])
    expect(outcomes(lossy, { params, actions: [{ ...lossy.scenario.actions[0], forTicks: 160 }] })).toEqual([
      'Accuracy',
    ])
  })

  slowTest('more watchers mean more false positives', () => {
    const actions = [{ at: 0, kind: 'loss', percent: 25 }]
    const count = (watchers) => sum(runs(lossy, 30, { actions, params: { watchers } }).map(falsePositives))
    expect(count(3)).toBeGreaterThan(1.5 * count(1))
  })
})

lesson('pause', ([paused]) => {
  slowTest('the node marks all stale because the pause outlasts the timeout', () => {
    expect(distinct(figures(paused, 'doubted'))).toEqual([11])
    expect(distinct(figures(paused, 'doubted', { params: { tFailMs: 15_000 } }))).toEqual([0])
  })
})

lesson('clock', ([behind, ahead]) => {
  slowTest('a slow clock matters only if timestamps are compared, and lag by more than the timeout', () => {
    const doubters = (change) =>
      distinct(runs(behind, 90, change).map((played) => countSuspecting(played, 3, 900)))
    expect(doubters({})).toEqual([5])
    expect(doubters({ params: { tFailMs: 12_000 } })).toEqual([0])
    expect(doubters({ protocol: 'heartbeats' })).toEqual([0])
  })

  slowTest('a fast clock delays detection by its lead, but not with counters', () => {
    const ms = (change) => mean(answers(ahead, change, 3))
    expect(ms({}) - ms({ actions: [kill(3, 240)] })).toBe(60_000)
    expect(ms({ protocol: 'heartbeats' })).toBeLessThan(8000)
  })
})

lesson('zombies', ([, cured]) => {
  slowTest('the cure needs both: keeping the stale row, and not sending it', () => {
    expect(outcomes(cured)).toEqual(['No, it is gone for good'])
    expect(outcomes(cured, { params: { withhold: false } })).toEqual(['Yes, some still do'])
    expect(outcomes(cured, { params: { tCleanupMs: 8000 } })).toEqual(['Yes, some still do'])
  })
})

lesson('suspicion', ([, paused], longPause) => {
  slowTest('indirect probes cover a bad path', () => {
    // A member raises its incarnation only if it has been suspected.
    const refuted = (indirectChecks) =>
      runs(paused, 60, { actions: cut(0, 5, 200), params: { indirectChecks } }).map(({ trace }) =>
        frameAt(trace, 1200).stamps.some((incarnation) => incarnation > 0),
      )
    expect(distinct(refuted(3))).toEqual([false])
    expect(distinct(refuted(0))).toEqual([true])
  })

  slowTest('suspicion covers a short pause, but not a long one', () => {
    const declared = (setup, change = {}) =>
      runs(setup, 30, change, 20).filter(({ trace }) => clusterEventsOf(trace).some(({ to }) => to === DEAD))
        .length
    expect(declared(paused)).toBeLessThanOrEqual(6)
    expect(declared(paused, { params: { suspicion: false } })).toBeGreaterThanOrEqual(19)
    expect(declared(longPause)).toBe(20)
  })

  slowTest('a run in which the member is declared dead without refuting counts for no answer', () => {
    const played = run(paused, paused.lastRound, { seed: 54 })
    expect(firstEvent(played, 'declared', 5)).not.toBeNull()
    expect(paused.answer(played, paused.end(played))).toEqual([])
  })
})

lesson('cost', ([allToAll, swim]) => {
  slowTest('a node’s load grows with the cluster under all-to-all, but not under SWIM', () => {
    const loads = (question) => [8, 16, 32].flatMap((nodes) => distinct(answers(question, { nodes }, 3)))
    expect(loads(allToAll)).toEqual([7, 15, 31])
    expect(loads(swim)).toEqual([2, 2, 2])
  })

  slowTest('spreading an update adds no messages', () => {
    expect(distinct(answers(swim, { add: [{ at: 360, kind: 'freeze', node: 5, forTicks: 40 }] }, 3))).toEqual(
      [2],
    )
  })
})

lesson('healing', ([seeded, swim], brief) => {
  const [merged, apart] = [['Yes, automatically'], ['No, they remain separate']]

  slowTest('the halves merge because removed seed nodes are tried again', () => {
    expect(outcomes(seeded, {}, 3)).toEqual(merged)
    expect(outcomes(seeded, { params: { tCleanupMs: 600_000 } }, 3)).toEqual(apart)
  })

  slowTest('SWIM stays split because no node contacts the dead', () => {
    expect(outcomes(swim)).toEqual(apart)
    expect(outcomes(swim, { params: { dialect: 'serf' } })).toEqual(merged)
    expect(distinct(answers(brief, {}, 5))).toEqual([0])
  })
})

lesson('accused', ([plain, lifeguard]) => {
  const victims = (change) => figures(plain, 'buried', change)

  slowTest('healthy nodes are declared dead because the delay outlasts the suspicion timeout', () => {
    expect(Math.min(...victims({}))).toBeGreaterThanOrEqual(7)
    expect(sum(victims({ actions: [{ ...plain.scenario.actions[0], minTicks: 40, maxTicks: 40 }] }))).toBe(0)
  })

  slowTest('the dynamic suspicion timeout does most of the work', () => {
    const withOtherMeasures = victims({ params: { awareness: true, buddy: true } })
    expect(withOtherMeasures).not.toContain(0)
    expectBetween(mean(victims({ params: { awareness: true } })), 2, 6)
    expect(mean(victims({ params: { dynamicSuspicion: true } }))).toBeLessThan(0.5)
    expect(sum(figures(lifeguard, 'buried'))).toBe(0)
  })

  slowTest('after a real crash, confirmations shrink the timeout to about 4 seconds', () => {
    const all = runs(lifeguard, 50, { actions: [kill(5, 401)] })
    expectBetween((meanTickOf('declared', 5, all) - meanTickOf('first-noticed', 5, all)) / 20, 4, 5)
  })

  slowTest('the first verdict is a slow node’s, lasts a second, and is gone by the end', () => {
    for (const played of runs(plain, plain.lastRound)) {
      const [{ tick, observer, node }] = plain.pauses(played)
      expect(observer).toBeLessThan(3)
      expect(frameAt(played.trace, tick + 20).beliefs[observer * 12 + node]).toBe(DEAD)
      expect(countSuspecting(played, node, endOf(played))).toBe(0)
    }
  })
})

lesson('learning', ([fixed, phi], longer) => {
  const steady = [{ ...fixed.scenario.actions[0], minTicks: 60 }]
  const late = (question, change = {}) => mean(figures(question, 'late', change, 3))

  slowTest('false positives continue because the delay varies and the timeout is fixed and short', () => {
    expect(late(fixed)).toBeGreaterThan(100)
    expect(late(fixed, { actions: steady })).toBe(0)
    expect(late(longer, { params: { tFailMs: 2000 } })).toBe(0)
    expect(late(phi)).toBeLessThan(mean(figures(phi, 'early', {}, 3)) / 20)
  })

  slowTest('phi detects a crash later than the fixed timeout only if the delay varies', () => {
    const detected = (question, change) =>
      meanTickOf('all-noticed', 5, runs(question, 140, { ...change, add: [kill(5, 1200)] }, 3))
    const extraTicks = (change) => detected(phi, change) - detected(fixed, change)
    // It has learned a timeout of about 1.6 s, which is 28 ticks more than 0.9 s.
    expectBetween(extraTicks({}), 26, 30)
    expect(extraTicks({ actions: steady })).toBeLessThan(10)
  })
})

lesson('incident', (_, simulated) => {
  const pause = { at: 100, kind: 'freeze', node: 1 }
  const after = (fault) => runs(simulated, 20, { actions: [fault] })

  slowTest('an agent that is cut off suspects the others, and a paused one does not', () => {
    const suspects = (fault) => distinct(after(fault).map((played) => countSuspectedBy(played, 1, 400) > 0))
    expect(suspects({ at: 100, kind: 'partition', members: '1' })).toEqual([true])
    expect(suspects(pause)).toEqual([false])
  })

  slowTest('a pause and a crash get the verdict equally soon', () => {
    expect(
      meanTickOf('declared', 1, after(pause)) - meanTickOf('declared', 1, after(kill(1, 100))),
    ).toBeCloseTo(0, -1)
  })
})

lesson('replicas', ([conflict, quiet, deleted]) => {
  slowTest('the later version wins, by its writer’s clock', () => {
    expect(distinct(figures(conflict, 'value'))).toEqual([4])
    expect(
      distinct(figures(conflict, 'value', { add: [{ at: 0, kind: 'offset', node: 0, aheadMs: 5000 }] })),
    ).toEqual([9])
  })

  slowTest('a digest is answered only if it shows a difference', () => {
    expect(distinct(answers(quiet))).toEqual([6])
    for (const messages of answers(quiet, { add: [{ at: 99, kind: 'write', node: 0, key: 'a', value: 2 }] }))
      expectBetween(messages, 8, 18)
  })

  slowTest('the key returns because its tombstone is dropped too soon', () => {
    expect(outcomes(deleted)).toEqual(['It comes back everywhere'])
    expect(outcomes(deleted, { params: { tombstoneMs: 30_000 } })).toEqual(['It is deleted at n5 too'])
  })
})

lesson('averaging', ([, whole, lossy]) => {
  const error = (add) =>
    mean(runs(whole, 50, { add }).map((played) => Math.abs(whole.figures(played, 500).estimate.value - 9)))

  slowTest('a lost or duplicated message shifts the result', () => {
    expect(error([])).toBe(0)
    expect(mean(figures(lossy, 'estimate'))).toBeCloseTo(46 / 5.5, 1)
    expect(error([{ ...lossy.scenario.actions[0], kind: 'duplicate' }])).toBeGreaterThan(0.4)
  })

  slowTest('a kill does harm only before the values have mixed', () => {
    expect(error([kill(4, 1)])).toBeGreaterThan(0.3)
    expect(error([kill(4, 200)])).toBeLessThan(0.02)
  })
})

lesson('sampling', ([swapper, healer, uneven, split]) => {
  const swapping = { params: { policy: 'swapper' } }

  slowTest('the survivors stay connected because they have enough links', () => {
    expect(distinct(figures(swapper, 'largest'))).toEqual([16])
    expect(mean(figures(swapper, 'largest', { params: { viewSize: 2 } }))).toBeLessThan(14)
  })

  slowTest(
    'dropping the oldest entries forgets the dead, unbalances the load, and forgets the other half',
    () => {
      expect(mean(figures(healer, 'dead'))).toBeLessThan(mean(figures(healer, 'dead', swapping)) / 3)
      expect(mean(figures(uneven, 'deviation'))).toBeGreaterThan(
        1.2 * mean(figures(uneven, 'deviation', swapping)),
      )
      expect(outcomes(split)).toEqual(['No, they remain separate'])
      expect(outcomes(split, swapping)).toEqual(['Yes, automatically'])
    },
  )

  slowTest('with small views, the healer splits the overlay without any fault', () => {
    const splits = (policy) =>
      runs(uneven, 40, { params: { policy, viewSize: 4 } }).filter(
        (played) => measureOverlay(frameAt(played.trace, endOf(played))).parts.length > 1,
      ).length
    expect(splits('healer')).toBeGreaterThanOrEqual(4)
    expect(splits('swapper')).toBeLessThanOrEqual(1)
  })
})

slowTest('every lesson has a test of its causes', () => {
  expect(covered).toEqual(LESSONS.map(({ name }) => name))
})
