/** The chapters on SWIM and on real systems. */
import { expect, test } from 'vitest'
import { countFalsePositivesBetween } from '../../../../src/features/course/trace-queries.ts'
import { en } from '../../../../src/locales/en.ts'
import { readTracedCluster } from '../../../../src/model/traced/cluster.ts'
import { pendingBracket } from '../../../../src/model/traced/story/brackets.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { silencesOf } from '../../../../src/sim/trace/queries/silences.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { distinct, run as play } from '../causes-support.ts'
import { lessons, playQuestion, statements } from './support.ts'

const countKinds = (sent) =>
  Object.fromEntries(
    distinct(sent.map(({ kind }) => kind)).map((kind) => [
      kind,
      sent.filter((one) => one.kind === kind).length,
    ]),
  )

/** Opens a question as the page does when it is asked, and returns the nodes that carry a badge. */
async function badgesWhenAsked(name, number) {
  const { scenario, asked, question, nodes } = playQuestion(name, number)
  const run = openLocalRun(scenario)
  await drawAt(run, asked)
  run.viewState.load(question.viewState)
  const cluster = readTracedCluster(run, en)
  return nodes.flatMap((node) =>
    cluster.badges(node).map(({ text }) => `n${node} ${text.replace('\u00a0', ' ')}`),
  )
}

statements('suspicion', 1, {
  'n5 was first suspected, and later declared dead.': (run) => {
    const changes = run.changes(5)
    expect([changes[0], changes.at(-1)]).toMatchObject([
      { observer: 0, belief: 'suspect' },
      { observer: 0, belief: 'dead' },
    ])
  },
  'a ping-req asks three others': (run) =>
    expect(countKinds(run.sent(10).filter(({ from }) => from === 0))['ping-req']).toBe(3),
  'Read the five events from left to right': (run) => {
    // The first four must not crowd into a corner.
    const [first, , , fourth] = run.question.pauses(run)
    expect((fourth.tick - first.tick) / (run.end - first.tick)).toBeGreaterThan(0.4)
  },
})

statements('suspicion', 2, {
  'paused for 5 seconds': (run) =>
    expect(run.seconds(run.asked - frameAt(run.trace, run.asked).frozenTick[5])).toBe(5),
  'n3’s ping failed': (run) => {
    const suspects = (tick) => run.holders(5, 'suspect', tick)
    expect(
      Array.from({ length: run.asked }, (_, tick) => suspects(tick)).find(({ length }) => length > 0),
    ).toEqual([3])
  },
  'the other tables show n5 as suspect': (run) =>
    expect(run.holders(5, 'suspect', run.asked)).toHaveLength(5),
  'Every table now shows n5 as alive, with incarnation 1.': (run) => {
    expect(run.holders(5, 'live')).toHaveLength(5)
    expect(distinct(run.nodes.map((node) => run.stamp(node, 5)))).toEqual([1])
  },
})

statements('cost', 1, {
  'Each node sent 31 messages per round.': (run) =>
    expect(
      distinct(run.nodes.map((node) => run.sent(39).filter(({ from }) => from === node).length)),
    ).toEqual([31]),
  '992 heartbeats in a round': (run) => expect(run.sent(39)).toHaveLength(992),
})

statements('cost', 2, {
  'On average, each node sent 2 messages per round.': (run) =>
    expect(run.sent(20, 39)).toHaveLength(2 * 32 * 20),
  'one taller bar includes the joins': (run) =>
    expect(countKinds(run.sent(1))).toEqual({ ping: 32, ack: 32, 'push-pull': 32, 'push-pull-reply': 32 }),
  '32 pings and 32 acks': (run) => expect(countKinds(run.sent(39))).toEqual({ ping: 32, ack: 32 }),
})

const crosses = ({ from, to }) => from < 6 !== to < 6
const beliefsAcross = (run, tick) =>
  distinct(
    run.nodes.flatMap((from) =>
      run.nodes.filter((to) => crosses({ from, to })).map((to) => run.belief(from, to, tick)),
    ),
  )

statements('healing', 1, {
  'presumed the other dead, and removed it': (run) =>
    expect(beliefsAcross(run, run.asked)).toEqual(['removed']),
  'For n6 to n11, these are n0, n1 and n2': (run) =>
    expect(
      distinct(
        run
          .sent(200, 259)
          .filter(crosses)
          .map(({ to }) => to),
      ).sort(),
    ).toEqual([0, 1, 2]),
  'The halves are one cluster again.': (run) => expect(beliefsAcross(run, run.end)).toEqual(['live']),
  'Its call to the seed node n1 crosses first': (run) => {
    const arrivals = run
      .sent(260, 262)
      .filter(crosses)
      .sort((a, b) => a.dueTick - b.dueTick)
    expect(arrivals[0]).toMatchObject({ from: run.evidence.focus, to: 1 })
  },
})

test('the seed nodes are marked while the halves are apart', async () => {
  expect(await badgesWhenAsked('healing', 1)).toEqual(['n0 seed node', 'n1 seed node', 'n2 seed node'])
  expect(await badgesWhenAsked('healing', 2)).toEqual([])
})

statements('healing', 2, {
  'A minute later, the cluster is still split.': (run) => {
    expect(beliefsAcross(run, run.end)).not.toContain('live')
    expect(run.seconds(run.end - run.asked)).toBe(60)
  },
  'no longer contacts it': (run) => expect(run.sent(70, 129).filter(crosses)).toEqual([]),
})

const atN2 = (run) => run.changes(11, 580).filter(({ observer }) => observer === 2)

statements('accused', 1, {
  'they get every message 6 seconds late': (run) => {
    const packets = run.sent(21, 39).filter(({ isStream }) => !isStream)
    const late = packets.filter(({ sentTick, dueTick }) => run.seconds(dueTick - sentTick) === 6)
    expect(late).toEqual(packets.filter(({ to }) => to <= 2))
  },
  'A slow node declared a healthy one dead, until the refutation arrived.': (run) => {
    expect(atN2(run).map(({ belief }) => belief)).toEqual(['suspect', 'dead', 'live'])
    expect(run.evidence).toMatchObject({ focus: 11, story: { observer: 2 } })
  },
  'within about 4 seconds': (run) =>
    expect(run.seconds(atN2(run)[1].tick - atN2(run)[0].tick)).toBeCloseTo(4, 0),
})

test.each([1, 2])('the slow nodes are marked when question %i is asked', async (number) => {
  expect(await badgesWhenAsked('accused', number)).toEqual([0, 1, 2].map((node) => `n${node} 6.0 s late`))
})

statements('accused', 2, {
  'No healthy node was declared dead.': (run) =>
    expect(run.changes().filter(({ member, belief }) => member > 2 && belief === 'dead')).toEqual([]),
  'An unconfirmed suspicion lasts six times as long': ({ scenario }) =>
    expect(scenario.params.suspicionMaxMult).toBe(6),
  'the refutation arrives in time': (run) =>
    expect(atN2(run).map(({ belief }) => belief)).toEqual(['suspect', 'live']),
})

test('with Lifeguard, no other node confirms n2’s suspicion of n11, so it may last six times as long', async () => {
  const played = playQuestion('accused', 2)
  expect(played.text.picture).toContain('no other node confirms its suspicion of n11')
  const run = openLocalRun(played.scenario)
  await drawAt(run, played.end)
  const read = () => pendingBracket(run, en, { observer: 2, subject: 11 }, atN2(played)[1].tick, true)
  read()
  await run.details.idle()
  expect(read().texts[0]).toMatch(/25\.9\ss: no other node confirms/)
})

const perPeriod = (run) => [0, 300, 600, 900].map((tick) => countFalsePositivesBetween(run, tick, tick + 300))

statements('learning', 1, {
  'So far, this timeout has been long enough': (run) => expect(perPeriod(run)[0]).toBe(0),
  'up to 1.5 seconds': (run) =>
    expect(
      Math.max(...run.sent(30, 60).map(({ sentTick, dueTick }) => run.seconds(dueTick - sentTick))),
    ).toBe(1.5),
  'The false positives go on: 137 in the last 7.5 seconds.': (run) => {
    expect(perPeriod(run)).toEqual([0, 145, 136, 137])
    expect(run.evidence.story.countMs).toBe(1000 * run.seconds(300))
  },
})

statements('learning', 2, {
  'the silence at which φ is 8: n0’s timeout for n2': ({ scenario, evidence }) => {
    expect(scenario.params.threshold).toBe(8)
    expect(evidence).toMatchObject({ focus: 2, story: { observer: 0 } })
  },
  'Those that end without a false positive are recorded': (run) => {
    const meanAt = (tick) => frameAt(run.trace, tick).notes[0][2]
    const revivals = run.changes(2).filter(({ observer, belief }) => observer === 0 && belief === 'live')
    expect(revivals.map(({ tick }) => meanAt(tick + 1) - meanAt(tick))).toEqual([0, 0, 0])
    expect(meanAt(run.end)).toBeGreaterThan(meanAt(run.asked))
  },
  'False positives in each 7.5 seconds: 120, then 33, then 4.': (run) =>
    expect(perPeriod(run)).toEqual([0, 120, 33, 4]),
})

test('the task shows the longest gap, which is just over 1.6 s and below the timeout that it asks for', () => {
  const { slider, viewState } = lessons.learning[0].practice
  const { trace } = play({ scenario: slider.scenarioWith(slider.threshold) }, 120)
  const longestMs = (spans) => 25 * Math.max(...spans.map(({ fromTick, untilTick }) => untilTick - fromTick))
  const all = Array.from({ length: 10 }, (_, member) =>
    silencesOf(trace, member, 0, 1200).filter((_, node) => node !== member),
  )
  expect(longestMs(all.flat(2))).toBe(1625)
  expect(longestMs(silencesOf(trace, viewState.focus, 0, 1200)[viewState.story.observer])).toBe(1625)
  expect(slider.threshold).toBeGreaterThan(1625)
})

/** The seconds at which agents logged this belief about a member, counted from the first suspicion of web-2. */
function logged({ members, events }, kind, name) {
  const about = (wanted, member) =>
    events.filter((one) => one.kind === wanted && members[one.subject]?.name === member)
  const startMs = about('suspect', 'web-2')[0].timeMs
  const later = about(kind, name).filter(({ timeMs }) => timeMs >= startMs)
  const firsts = distinct(later.map(({ observer }) => observer)).map((agent) =>
    later.find(({ observer }) => observer === agent),
  )
  return firsts.map(({ timeMs }) => (timeMs - startMs) / 1000)
}

statements('incident', 1, {
  'one second after another': ({ question }) =>
    expect(logged(question.logs.asked, 'suspect', 'web-2')).toEqual([0, 1, 2, 3]),
  '4 nodes declared it dead in the same second, 4.0 s after the first suspicion.': ({ question }) =>
    expect(logged(question.logs.answered, 'dead', 'web-2')).toEqual([4, 4, 4, 4]),
})

statements('incident', 2, {
  'It has written nothing since the cluster started': ({ question }) => {
    const { members, events } = question.logs.asked
    const own = events.filter(({ observer }) => members[observer].name === 'web-2')
    expect(own.at(-1).timeMs - events[0].timeMs).toBeLessThanOrEqual(1000)
  },
  'web-2 suspected nobody. Later, 4 nodes saw it alive again.': ({ question }) => {
    const { members, events } = question.logs.answered
    expect(
      events.filter(({ observer, kind }) => members[observer].name === 'web-2' && kind === 'suspect'),
    ).toEqual([])
    expect(logged(question.logs.answered, 'live', 'web-2')).toHaveLength(4)
  },
})

statements('incident', 3, {
  'Now web-4 is suspected': ({ question }) =>
    expect(logged(question.logs.asked, 'suspect', 'web-4')).toHaveLength(1),
  'The suspicion lasted 5.0 s for web-4 and 4.0 s for web-2. Serf logs only whole seconds.': ({
    question: { logs },
  }) => {
    const lasted = (name) =>
      logged(logs.answered, 'dead', name)[0] - logged(logs.answered, 'suspect', name)[0]
    expect(['web-4', 'web-2'].map(lasted)).toEqual([5, 4])
  },
  'web-2 was declared dead too, and came back': ({ question }) =>
    expect(logged(question.logs.answered, 'live', 'web-2')).toHaveLength(4),
})
