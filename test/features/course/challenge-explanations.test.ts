/** Each sentence of a challenge's explanation is true of the winning run that it is chosen for. */
import { describe, expect, test } from 'vitest'
import { changesBetween } from '../../../src/features/course/challenges/queries.ts'
import { CHALLENGES } from '../../../src/features/course/challenges/registry.ts'
import { fillFigures } from '../../../src/features/course/lesson-text.ts'
import { CHALLENGE_TEXTS } from '../../../src/features/course/messages/challenges.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { DEAD, isFailed, LIVE, REMOVED, STALE, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { inMemberSet } from '../../../src/sim/core/members/member-set.ts'
import { clockAt } from '../../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { GOSSIP, PUSH_PULL } from '../../../src/sim/protocols/swim/messages.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { readEvents } from '../../../src/sim/trace/reader.ts'
import { slowTest } from '../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'
import { act, attempt, both, delayed, range, skew, split, tuned } from './challenge-support.ts'

/** Reads a run's facts from its events, without the queries that the explanations use. */
function factsOf(scenario, trace, endTick) {
  const { nodes, params } = scenario
  const messages = new Map()
  const learned = []
  const settle = (field) => (tick, from, seq) =>
    Object.assign(messages.get(`${from} ${seq}`) ?? {}, { [field]: tick })
  for (const round of range(trace.rounds))
    readEvents(trace.wordsOf(round), {
      tick: (tick) => tick < endTick,
      send: (sent, from, seq, to, _due, kind) => messages.set(`${from} ${seq}`, { sent, from, to, kind }),
      drop: settle('lost'),
      deliver: settle('read'),
      learn: (tick, observer, member, _stamp, from, seq) =>
        learned.push({ tick, observer, member, message: messages.get(`${from} ${seq}`) }),
    })
  return {
    scenario,
    endTick,
    learned,
    messages: [...messages.values()],
    changes: [...changesBetween({ scenario, trace }, 0, endTick)],
    ms: (tick) => clockAt(tick, params),
    frame: (tick) => frameAt(trace, tick),
    belief: (observer, member, tick = endTick) => frameAt(trace, tick).beliefs[observer * nodes + member],
    stamp: (observer, member, tick = endTick) => frameAt(trace, tick).stamps[observer * nodes + member],
    others: (node) => range(nodes).filter((one) => one !== node),
    schedule: scheduleOf(scenario, LOCAL_REGISTRY.faults),
  }
}

const about = (observer, member) => (one) => one.observer === observer && one.member === member

function silenceOf(run) {
  const verdict = run.changes.filter(about(0, 5)).at(-1)
  const heard = run.learned.filter(about(0, 5)).findLast(({ tick }) => tick < verdict.tick)
  const beats = run.messages.filter(
    ({ from, sent }) => from === 5 && sent >= heard.tick && sent < verdict.tick,
  )
  return { verdict, heard, beats, read: beats.filter(({ read }) => read < verdict.tick) }
}

const arrivalOf = (run) => run.learned.find(about(7, 0))
const lostToLast = (run) => run.messages.filter(({ to, lost }) => to === 7 && lost < arrivalOf(run).tick)

function expectMessage(run, { message }, { sender, wait }): void {
  expect([message.from, run.ms(message.read) - run.ms(message.sent)]).toEqual([sender, wait])
}

function expectQueued(run, arrival, figures): void {
  expectMessage(run, arrival, figures)
  expect([arrival.tick, arrival.tick + 1].map((tick) => run.frame(tick).frozen[arrival.observer])).toEqual([
    1, 0,
  ])
}

const revivalOf = (run, { observer, node }) => run.learned.findLast(about(observer, node))

function sidesOf(run) {
  const [{ action, until }] = run.schedule.activeFaults
  const isAcross = (one, other) => inMemberSet(action.members, one) !== inMemberSet(action.members, other)
  const beliefsAt = (tick) =>
    range(12).flatMap((one) =>
      range(12).flatMap((other) => (isAcross(one, other) ? run.belief(one, other, tick) : [])),
    )
  const crossed = run.messages.filter(
    ({ from, to, sent, read }) => isAcross(from, to) && sent >= until && read,
  )
  return { healedTick: until, atHealing: beliefsAt(until), atEnd: beliefsAt(run.endTick), crossed }
}

/** The greatest age that a timestamp of a survivor had at the end of any tick. */
function oldestAge(run): number {
  const { nodes } = run.scenario
  const up = [...run.frame(run.endTick).up]
  const watched = range(nodes * nodes).filter((pair) => up[pair % nodes] && up[Math.floor(pair / nodes)])
  let oldest = 0
  for (const tick of range(run.endTick)) {
    const { stamps, beliefs } = run.frame(tick)
    const now = run.ms(tick)
    for (const pair of watched) if (beliefs[pair] === LIVE) oldest = Math.max(oldest, now - stamps[pair])
  }
  return oldest
}

const messageRate = (run) => (1000 * run.messages.length) / run.scenario.nodes / run.ms(run.endTick)

/** The picture is of the pair that is named, and includes the moment of that age. */
function expectOldest(run, { observer, node, age, timeout }, { focus, story }): void {
  expect([age, timeout]).toEqual([oldestAge(run), run.scenario.params.tFailMs])
  expect(age).toBeLessThanOrEqual(timeout)
  expect([story.observer, focus]).toEqual([observer, node])
  const [from, to] = story.rangeMs
  const shown = range(run.endTick).filter((tick) => run.ms(tick) >= from && run.ms(tick) <= to)
  expect(shown.map((tick) => run.ms(tick) - run.stamp(observer, node, tick))).toContain(age)
}

/** By challenge and sentence: what it claims. A claim returns the ticks that it names, which the picture must reach. */
const CLAIMS = {
  liar: {
    silence(run, { silence }) {
      const { verdict, heard } = silenceOf(run)
      expect([verdict.belief, run.ms(verdict.tick) - run.ms(heard.tick)]).toEqual([DEAD, silence])
      return [heard.tick, verdict.tick]
    },
    lost(run, _figures, { story }) {
      expect(story.lanes, 'only chosen lanes show the losses').toEqual(range(12))
      expect(silenceOf(run).read).toEqual([])
      expect(silenceOf(run).beats.some(({ lost }) => lost)).toBe(true)
    },
    late(run) {
      expect(silenceOf(run).read).toEqual([])
      expect(new Set(silenceOf(run).beats.map(({ lost }) => lost))).toEqual(new Set([undefined]))
    },
    unsent: (run) => expect(silenceOf(run).beats).toEqual([]),
    ignored: (run) => expect(silenceOf(run).read).not.toEqual([]),
    trusted: (run) => expect(run.others(5).map((one) => run.belief(one, 5))).toEqual(Array(11).fill(DEAD)),
  },
  buried: {
    still(run, { node }) {
      const [{ from }] = run.schedule.activeFaults
      expect(run.stamp(node, node, from + 150)).toBe(run.stamp(node, node, from))
      return [from]
    },
    lagging(run, { node }) {
      const [{ from }] = run.schedule.activeFaults
      const lags = [from, from + 100, run.endTick].map((tick) => run.ms(tick) - run.stamp(node, node, tick))
      expect(lags[0]).toBeLessThan(lags[1])
      expect(lags[1]).toBeLessThan(lags[2])
    },
    expired(run, { node }) {
      for (const one of run.others(node)) {
        expect(run.belief(one, node)).toSatisfy(isFailed)
        const { tick } = run.learned.findLast(about(one, node))
        expect(run.ms(run.endTick) - run.stamp(one, node, tick + 1)).toBeGreaterThan(5000)
      }
      return [run.endTick]
    },
  },
  last: {
    around(run) {
      const earlier = run.learned.filter(
        ({ tick, message }) => tick < arrivalOf(run).tick && message?.from !== 7,
      )
      expect(new Set(earlier.map(({ observer }) => observer))).toEqual(new Set(run.others(7)))
      return [arrivalOf(run).tick]
    },
    queued: (run, figures) => expectQueued(run, arrivalOf(run), figures),
    delayed: (run, figures) => expectMessage(run, arrivalOf(run), figures),
    repeated(run, figures) {
      expectMessage(run, arrivalOf(run), figures)
      expect(lostToLast(run)).not.toEqual([])
    },
    first(run, figures) {
      expectMessage(run, arrivalOf(run), figures)
      expect(lostToLast(run)).toEqual([])
    },
  },
  quarrel: {
    verdicts(run, { observer, believer, node }) {
      expect(run.belief(observer, node)).toSatisfy(isFailed)
      expect(run.belief(believer, node)).toBe(LIVE)
    },
    skewed(run, { observer, believer, skew }) {
      const [one, other] = [observer, believer].map((node) => run.schedule.clockOf(node).at(run.endTick - 1))
      expect(skew).toBe(one - other)
      expect(skew).toBeGreaterThan(0)
    },
    shunned(run, { observer }) {
      for (const one of run.others(observer)) expect(run.belief(one, observer)).toSatisfy(isFailed)
      expect(run.messages.filter(({ to, sent }) => to === observer && sent > run.endTick - 100)).toEqual([])
    },
    unshared(run, { observer, believer, node }) {
      expect(run.stamp(believer, node)).toBeGreaterThan(run.stamp(observer, node))
    },
    rows(_run, { node }, evidence) {
      expect(evidence).toMatchObject({ view: 'matrix', focus: node })
      // By then the observer has removed the member, so the matrix has no two timestamps to compare.
      expect(Object.values(CHALLENGE_TEXTS.en.quarrel.why).join(' ')).not.toMatch(/(same|newer) timestamp/)
    },
  },
  undead: {
    queued: (run, figures) => expectQueued(run, revivalOf(run, figures), figures),
    delayed: (run, figures) => expectMessage(run, revivalOf(run, figures), figures),
    kept(run, figures) {
      const { from, sent } = revivalOf(run, figures).message
      expect([from, run.belief(from, figures.node, sent + 1)]).toEqual([figures.sender, LIVE])
    },
    own: (run, figures) => expect(revivalOf(run, figures).message.from).toBe(figures.node),
    forgotten(run, figures) {
      const change = run.changes.findLast(about(figures.observer, figures.node))
      expect([change.from, change.belief, run.frame(run.endTick).up[figures.node]]).toEqual([
        REMOVED,
        LIVE,
        0,
      ])
      return [revivalOf(run, figures).message.sent, change.tick]
    },
  },
  parted: {
    removed: (run) => expect(new Set(sidesOf(run).atHealing)).toEqual(new Set([REMOVED])),
    dead(run) {
      expect(sidesOf(run).atHealing.every(isFailed)).toBe(true)
      expect(sidesOf(run).atHealing).toContain(DEAD)
    },
    silent: (run) => expect(sidesOf(run).crossed).toEqual([]),
  },
  reunion: {
    reconnected(run) {
      const [first] = sidesOf(run).crossed
      expect([first.kind, run.belief(first.from, first.to, first.sent)]).toEqual([PUSH_PULL, DEAD])
      return [first.sent]
    },
    gossiped(run) {
      const [first] = sidesOf(run).crossed
      expect([first.kind, run.belief(first.from, first.to, first.sent)]).toEqual([GOSSIP, DEAD])
      return [first.sent]
    },
    refuted(run, { node }, evidence) {
      expect(run.stamp(node, node)).toBeGreaterThan(run.stamp(node, node, sidesOf(run).healedTick))
      expect(new Set(sidesOf(run).atEnd)).toEqual(new Set([LIVE]))
      expect(evidence.focus).toBe(node)
      return [run.endTick]
    },
  },
  lifeguard: {
    unrefuted(run, { observer, node }) {
      const changes = run.changes.filter(about(observer, node))
      const death = changes.findIndex(({ belief }) => belief === DEAD)
      const [suspected, dead] = changes.slice(death - 1)
      expect([suspected.belief, dead.belief]).toEqual([SUSPECT, DEAD])
      return [suspected.tick, dead.tick]
    },
    accuser(run, { observer, count }) {
      const deaths = run.changes.filter(({ belief }) => belief === DEAD)
      const first = deaths.filter((one) => one === deaths.find(({ member }) => member === one.member))
      expect(first.slice(0, 5).filter((one) => one.observer === observer)).toHaveLength(count)
    },
    longer(_run, _figures, { comparedWith }) {
      expect(scenarioOf(comparedWith.scenario).params).toMatchObject({
        dynamicSuspicion: true,
        suspicionMaxMult: 6,
      })
    },
    later: (run, _figures, { tick }) => expect(tick).toBeGreaterThan(run.endTick),
  },
  lossy: {
    longer: (run) => expect(run.scenario.params.tFailMs).toBeGreaterThan(2500),
    more: (run) => expect(messageRate(run)).toBeGreaterThan(4.4),
    oldest(run, figures, evidence) {
      expectOldest(run, figures, evidence)
      expect(figures.messages).toBe(Math.round(messageRate(run)))
      return [200, run.endTick]
    },
  },
  thrifty: {
    rarely(run, { messages, detection }) {
      expect(Math.abs(messages - messageRate(run))).toBeLessThan(0.06)
      const last = run.changes.findLast(({ member, belief }) => member === 5 && belief === STALE)
      expect(detection).toBe(run.ms(last.tick) - run.ms(400))
    },
    oldest: expectOldest,
  },
}

const KILL = act('kill', { node: 5 })
const latency = (end, node, ticks) =>
  act('latency', { [end]: String(node), minTicks: ticks, maxTicks: ticks })

/** By challenge: winning moves, and the sentences that explain each. The first is the solution in its text. */
const WINS = {
  liar: [
    ['silence lost trusted', act('cut', { from: 5, to: 0 })],
    ['silence lost trusted', act('loss', { from: '5', percent: 80 })],
    ['silence late trusted', latency('from', 5, 100)],
    ['silence unsent trusted', act('slow', { node: 5, every: 100 })],
    ['silence ignored trusted', act('garble', { from: '5', percent: 100 })],
  ],
  buried: [
    ['still expired', skew(-6000)],
    ['still expired', skew(-60_000, 0)],
    ['lagging expired', act('drift', { node: 8, ppt: -500 })],
  ],
  last: [
    ['around queued', act('freeze', { node: 7, forTicks: 300 })],
    ['around repeated', act('partition', { members: '7', forTicks: 300 })],
    ['around repeated', act('cut', { from: 6, to: 7 })],
    ['around delayed', latency('to', 7, 60)],
    ['around delayed', act('slow', { node: 7, every: 100 })],
    ['around first', act('freeze', { node: 3, forTicks: 200 })],
  ],
  quarrel: [
    ['verdicts skewed rows', skew(6000)],
    ['verdicts skewed rows', act('drift', { node: 0, ppt: 500 })],
    ['verdicts skewed rows', both(skew(-6000, 3), skew(-6000, 4))],
    ['verdicts skewed rows', both(skew(-3000, 3), skew(3000, 4))],
    ['verdicts shunned unshared rows', act('drift', { node: 7, ppt: -300, at: 20 })],
  ],
  undead: [
    ['queued forgotten', both(KILL, act('freeze', { node: 1, forTicks: 120 }))],
    ['kept forgotten', both(KILL, act('freeze', { node: 1, forTicks: 60 }))],
    ['kept forgotten', both(KILL, act('drift', { node: 1, ppt: -900 }))],
    ['delayed forgotten', both(KILL, latency('from', 1, 60))],
    ['own forgotten', both(KILL, act('restart', { node: 5, at: 110 }), act('kill', { node: 5, at: 114 }))],
  ],
  parted: [
    ['dead silent', split(20)],
    ['dead silent', split(30, '0,2,4,6,8')],
    ['removed silent', split(60)],
  ],
  reunion: [
    ['reconnected refuted', split(20)],
    ['reconnected refuted', split(30, '3')],
    ['reconnected refuted', act('partition', { members: '0-5', at: 260, forTicks: 807 })],
    ['gossiped refuted', split(8)],
  ],
  lifeguard: [
    ['unrefuted accuser longer later', delayed(5)],
    ['unrefuted accuser longer later', delayed(15, '8')],
    ['unrefuted accuser longer later', latency('from', 3, 200)],
    ['unrefuted accuser longer', delayed(1, '')],
  ],
  lossy: [
    ['more oldest', tuned({ fanout: 2 })],
    ['longer oldest', tuned({ tFailMs: 5000 })],
    ['longer more oldest', tuned({ tFailMs: 3000, fanout: 4 })],
    ['more oldest', tuned({ exchange: 'push-pull' })],
  ],
  thrifty: [
    ['rarely oldest', { params: { roundMs: 400, tFailMs: 11_000 } }],
    ['rarely oldest', { params: { roundMs: 1000, tFailMs: 9000, fanout: 3 } }],
  ],
}

describe.each(CHALLENGES)('the explanation of $name', ({ name }) => {
  WINS[name].forEach(([reasons, move], i) => {
    const declare = i === 0 ? test : slowTest
    declare(`is "${reasons}" for ${JSON.stringify(move)}`, () => {
      const { scenario, trace, goal, verdict } = attempt(name, move)
      expect(verdict).toBe('won')
      const { explanation } = goal
      expect(explanation.reasons.join(' ')).toBe(reasons)
      if (name === 'lossy')
        expect([...explanation.prices, 'oldest'].join(' '), 'only what rose is a price').toBe(reasons)
      const { evidence } = explanation
      const figures = Object.fromEntries(
        Object.entries(explanation.figures).map(([key, { value }]) => [key, value]),
      )
      const run = factsOf(scenario, trace, goal.tick)
      for (const reason of explanation.reasons) {
        const named = CLAIMS[name][reason](run, figures, evidence)
        for (const tick of Array.isArray(named) ? named : []) {
          const [from, to] = evidence.story.rangeMs
          expect(run.ms(tick), `${reason} is in the picture`).toSatisfy((ms) => from <= ms && ms <= to)
        }
      }
      for (const t of [en, zh]) {
        const { why, price } = CHALLENGE_TEXTS[t.language][name]
        for (const sentence of [
          ...explanation.reasons.map((reason) => why[reason]),
          ...(explanation.prices ?? []).map((key) => price[key]),
        ])
          expect(fillFigures(sentence, explanation.figures, t)).toMatch(/^[^{}]+$/)
      }
    })
  })

  test('has no sentence that these runs leave untested', () => {
    const tested = new Set(WINS[name].flatMap(([reasons]) => reasons.split(' ')))
    expect(tested).toEqual(new Set(Object.keys(CHALLENGE_TEXTS.en[name].why)))
  })
})

slowTest.each([5, 10, 15])(
  'with a delay of %i rounds, the picture goes on until the refutation arrives',
  (rounds) => {
    const { scenario, goal } = attempt('lifeguard', delayed(rounds))
    const { focus, story, tick, comparedWith } = goal.explanation.evidence
    for (const shown of [scenario, scenarioOf(comparedWith.scenario)]) {
      const trace = traceOf(shown, play(shown, Math.ceil(tick / 20)))
      const changes = [...changesBetween({ scenario: shown, trace }, 1000, tick)].filter(
        about(story.observer, focus),
      )
      const expected = shown === scenario ? [SUSPECT, DEAD, LIVE] : [SUSPECT, LIVE]
      expect(changes.map(({ belief }) => belief).slice(0, expected.length)).toEqual(expected)
    }
  },
)

slowTest('halves that have removed only some of each other are said to have declared each other dead', () => {
  const { scenario, trace, goal } = attempt('parted', split(46))
  expect(new Set(sidesOf(factsOf(scenario, trace, goal.tick)).atHealing)).toEqual(new Set([DEAD, REMOVED]))
  expect(goal.explanation.reasons).toEqual(['dead', 'silent'])
})
