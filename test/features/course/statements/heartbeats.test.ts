import { expect, test } from 'vitest'
import { changesBetween } from '../../../../src/features/course/challenges/queries.ts'
import { countFalsePositivesBetween, informedByRound } from '../../../../src/features/course/trace-queries.ts'
import { en } from '../../../../src/locales/en.ts'
import { readTracedCluster } from '../../../../src/model/traced/cluster.ts'
import { STALE } from '../../../../src/sim/core/members/belief.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { infectionIntervalsOf } from '../../../../src/sim/trace/queries/infection.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { distinct, mean, run as play } from '../causes-support.ts'
import { lessons, playQuestion, statements } from './support.ts'

const downAt = ({ nodes, running }, tick) => nodes.filter((node) => !running(tick).includes(node))

/** They are down, and nobody has noticed yet. */
const justKilled =
  (...dead) =>
  (run) => {
    expect(downAt(run, run.asked)).toEqual(dead)
    for (const node of dead) expect(run.holders(node, 'live', run.asked)).toEqual(run.running(run.asked))
  }
const allRun = (run) => expect(downAt(run, run.end)).toEqual([])
const allHold = (member, belief, tick) => (run) =>
  expect(run.holders(member, belief, tick)).toEqual(run.running(tick).filter((node) => node !== member))
const sameStamp = (member, ms) => (run) =>
  expect(distinct(run.running().map((node) => run.stamp(node, member)))).toEqual([ms])
const killedTick = ({ scenario }) => scenario.actions.find(({ kind }) => kind === 'kill').at
const allDetectAfter = (member, belief, seconds) => (run) => {
  allHold(member, belief)(run)
  expect(run.seconds(run.changes(member).at(-1).tick + 1 - killedTick(run))).toBeCloseTo(seconds, 1)
}
const secondsOfVerdicts = (run, member) =>
  Object.fromEntries(
    run
      .changes(member, Infinity)
      .filter(({ belief }) => belief === 'stale')
      .map(({ observer, tick }) => [observer, run.seconds(tick)]),
  )

statements('noticing', 1, {
  'n5 has just been killed': justKilled(5),
  'All five marked n5 stale at the same moment, after 4.8 s.': (run) => {
    allDetectAfter(5, 'stale', 4.8)(run)
    expect(distinct(run.changes(5).map(({ tick }) => tick))).toHaveLength(1)
  },
  'carried n5’s last timestamp into every table': sameStamp(5, 4750),
})

statements('noticing', 2, {
  'n5 has just been killed': justKilled(5),
  'n3 marked n5 stale first, after 3.8 s.': (run) => {
    expect(run.holders(5, 'stale')).toEqual([3])
    expect(run.seconds(run.end - killedTick(run))).toBeCloseTo(3.8)
  },
  'Every table has the same timestamp, 4.75': sameStamp(5, 4750),
  'most follow 1 second later, and n1 after 2': (run) =>
    expect(secondsOfVerdicts(run, 5)).toEqual({ 3: 8.775, 0: 9.775, 2: 9.775, 4: 9.775, 1: 10.775 }),
})

statements('noticing', 3, {
  'n5 keeps running': allRun,
  'No node marked n5 stale.': (run) => expect(run.changes(5)).toEqual([]),
  'around the cut, through n2': ({ trace, end, evidence: { followed } }) => {
    const infections = infectionIntervalsOf(trace, 5, followed.stamp, end).map(({ infection }) => infection)
    expect([0, 2].map((node) => infections.find((one) => one.node === node).from)).toEqual([2, 5])
  },
})

/** The mean number of nodes that have a new timestamp of n0, by its age in seconds. */
function reachByAge(run) {
  const curves = Array.from({ length: 30 }, (_, i) => 30 + i).map((round) =>
    informedByRound(run, { member: 0, stamp: 1000 * round }, run.end).slice(round),
  )
  return Array.from({ length: 8 }, (_, age) => mean(curves.map((curve) => curve[age])))
}

const staleShare = (percent) => (run) => {
  allRun(run)
  const pairs = run.nodes.length * (run.nodes.length - 1)
  const shares = Array.from({ length: 50 }, (_, i) => 4 * (30 + i) + 1).map(
    (tick) => run.nodes.flatMap((member) => run.holders(member, 'stale', tick)).length / pairs,
  )
  expect(Math.round(100 * mean(shares))).toBe(percent)
}

statements('patience', 1, {
  'half of the nodes in about 3 seconds, and nearly all in 6': (run) => {
    const reach = reachByAge(run)
    expect(reach.findIndex((nodes) => nodes >= 5)).toBe(3)
    expect(reach[6]).toBeGreaterThan(9)
  },
  'On average, 10% were wrongly stale.': staleShare(10),
})

statements('patience', 2, {
  '5 to 6 seconds to reach half of them': (run) =>
    expect([5, 6]).toContain(reachByAge(run).findIndex((nodes) => nodes >= 20)),
  'With 40 nodes, 53% were wrongly stale.': staleShare(53),
})

statements('growing', 1, {
  'n5 has just been killed': justKilled(5),
  'In a cluster of 8, every node detects a failure within that time': ({ question }) =>
    expect(question.end(play(question, 50, { nodes: 8 })) - 350).toBeLessThanOrEqual(100),
  'All had detected it after 2.3 s.': allDetectAfter(5, 'stale', 2.3),
  'reaches the lines at different times, yet they turn stale together': (run) => {
    const shown = run.evidence.story.lanes.filter((node) => node !== 5)
    const arrivals = shown.map((node) => frameAt(run.trace, run.end).learnedTicks[node * 32 + 5])
    expect(distinct(arrivals).length).toBeGreaterThan(4)
    const changes = run.changes(5).filter(({ observer }) => shown.includes(observer))
    expect(changes.map(({ tick }) => tick)).toEqual(shown.map(() => run.end - 1))
  },
})

/** Those of the 40 rounds that the question counts. */
const falsePositivesOf = (played) =>
  [...changesBetween(played, 300, 700)].filter(({ belief }) => belief === STALE)

statements('growing', 2, {
  'all 32 nodes are healthy': allRun,
  'n1 presumes n0 dead': (run) => {
    expect(run.holders(0, 'stale', run.asked)).toEqual([1])
    expect(run.question.viewState.focus).toBe(0)
  },
  'n0’s timestamp at n1 is older, and expires once': (run) => {
    expect(run.evidence).toMatchObject({ focus: 0, story: { observer: 1 } })
    const ticks = falsePositivesOf(run).filter(({ observer, member }) => observer === 1 && member === 0)
    expect(ticks.map(({ tick }) => tick)).toEqual([run.asked - 1])
  },
  'Any one pair still errs only now and then, but much more often than among 8 nodes': (run) => {
    const perPair = (played) =>
      falsePositivesOf(played).length / (played.trace.nodes * (played.trace.nodes - 1))
    expect(perPair(run)).toBeLessThan(1)
    expect(perPair(run)).toBeGreaterThan(5 * perPair(play(run.evidence.comparedWith, 70)))
  },
  'There were 455 false positives in 40 rounds, or 10 seconds.': (run) => {
    expect(falsePositivesOf(run)).toHaveLength(455)
    expect(run.evidence.story.rangeMs).toEqual([300, run.end].map((tick) => 1000 * run.seconds(tick)))
    expect(run.seconds(run.end - 300)).toBe(10)
  },
})

statements('watchman', 1, {
  'n5 has just been killed': justKilled(5),
  'All had detected it after 1.3 s.': allDetectAfter(5, 'dead', 1.3),
  'The monitor waits for the 1-second timeout': (run) => expect(run.changes(5)[0].observer).toBe(0),
})

statements('watchman', 2, {
  'n0, was killed. Shortly afterwards, n5': justKilled(0, 5),
  'After 10.0 s, no node had detected either failure.': (run) => {
    expect(run.changes()).toEqual([])
    expect(run.seconds(run.end - killedTick(run))).toBe(10)
  },
})

statements('completeness', 1, {
  'n0 to n1 and n2': (run) =>
    expect(
      run
        .sent(9)
        .filter(({ from }) => from === 0)
        .map(({ to }) => to),
    ).toEqual([1, 2]),
  'n2 and n3 have just been killed': justKilled(2, 3),
  'Every running node learned of both crashes.': (run) => {
    allHold(2, 'dead')(run)
    allHold(3, 'dead')(run)
  },
  'n4 got no more heartbeats from n2, and told the others': (run) =>
    expect(run.changes(2)[0].observer).toBe(4),
})

test('on the ring, n2’s arrows lead only to its running watcher', async () => {
  const { scenario, asked, question } = playQuestion('completeness', 1)
  const run = openLocalRun(scenario)
  await drawAt(run, asked)
  run.viewState.load(question.viewState)
  expect(readTracedCluster(run, en).news().deliveries).toMatchObject([{ from: 2, to: 4 }])
})

statements('completeness', 2, {
  'n2, n3 and n4 have just been killed': justKilled(2, 3, 4),
  'After 5.0 s, every running node still thinks that n2 is alive.': (run) => {
    expect(run.changes(2)).toEqual([])
    expect(run.seconds(run.end - killedTick(run))).toBe(5)
  },
})

statements('completeness', 3, {
  'no node crashes': allRun,
  'Its other watcher, n4, still hears it': (run) => {
    const sent = run.sent(10, 12).filter(({ from }) => from === 2)
    expect(distinct(sent.map(({ to, loss }) => `${to} ${loss ? 'lost' : 'arrives'}`))).toEqual([
      '3 lost',
      '4 arrives',
    ])
  },
  'n3 declared n2 dead, although n2 was running.': (run) => expect(run.holders(2, 'dead')).toEqual([3]),
})

statements('pause', 1, {
  'paused for almost 10 seconds': (run) =>
    expect(run.seconds(run.asked - frameAt(run.trace, run.asked).frozenTick[5])).toBeCloseTo(9.6, 1),
  'all the others presume n5 dead': (run) => allHold(5, 'stale', run.asked)(run),
  'n5 marked 11 nodes stale, so it presumes them all dead.': (run) =>
    expect(run.nodes.filter((member) => run.belief(5, member) === 'stale')).toHaveLength(11),
  'at least 10 seconds old': (run) => {
    const others = run.nodes.filter((member) => member !== 5)
    expect(
      run.seconds(run.end) - Math.max(...others.map((member) => run.stamp(5, member))) / 1000,
    ).toBeGreaterThan(10)
  },
})

test('in the task about a pause, n11 is the node that errs', () => {
  const { slider } = lessons.pause[0].practice
  const played = play({ scenario: slider.scenarioWith(slider.threshold) }, 60)
  const stale = Array.from({ length: 600 }, (_, tick) => frameAt(played.trace, tick).beliefs[11 * 12 + 5])
  expect([distinct(stale.slice(200)).length, countFalsePositivesBetween(played, 0, 600)]).toEqual([2, 1])
})

statements('clock', 1, {
  '5 nodes marked n3 stale. n3 itself marked none.': (run) => {
    allHold(3, 'stale')(run)
    expect(run.changes().filter(({ observer }) => observer === 3)).toEqual([])
  },
  'stands still until its clock has caught up. That takes 6 seconds': ({ question }) => {
    const { trace } = play(question, 50)
    const ownStampAt = (tick) => frameAt(trace, tick).stamps[3 * 6 + 3]
    expect([200, 440, 441].map(ownStampAt)).toEqual([4750, 4750, 5000])
  },
  'even though it is running': allRun,
  'No message was lost': (run) => expect(run.sent(20, 39).filter(({ loss }) => loss)).toEqual([]),
})

statements('clock', 2, {
  'Then n3 was killed': justKilled(3),
  'All the others had marked n3 stale after 64.8 s.': allDetectAfter(3, 'stale', 64.8),
  'last timestamp was 60 seconds in the future': sameStamp(3, 65_750),
})

statements('zombies', 1, {
  'n5 has just been killed': justKilled(5),
  'A minute later, 5 nodes still list n5 as alive.': (run) => {
    allHold(5, 'live')(run)
    expect(run.seconds(run.end - killedTick(run))).toBe(60)
  },
  'n5 keeps returning': (run) =>
    expect(run.changes(5).filter(({ belief }) => belief === 'live').length).toBeGreaterThan(20),
  'always with counter 30': sameStamp(5, 30),
})

statements('zombies', 2, {
  'Every node has removed n5, and it stays removed.': (run) => {
    allHold(5, 'removed')(run)
    expect(run.changes(5).filter(({ belief }) => belief === 'live')).toEqual([])
  },
  'turns stale, and is removed 8 seconds later': (run) => {
    for (const node of run.running()) {
      const [stale, removed] = run.changes(5).filter(({ observer }) => observer === node)
      expect(run.seconds(removed.tick - stale.tick)).toBe(8)
    }
  },
  'By the time a tombstone is removed, every node has stopped sending': (run) =>
    expect(run.holders(5, 'live', run.changes(5).find(({ belief }) => belief === 'removed').tick)).toEqual(
      [],
    ),
})
