/** The idea of each challenge wins, nothing else does, and every loss has a reason that is true of the run. */

import { describe, expect, test } from 'vitest'
import { faultChoicesFor, linkPartnerOf } from '../../../src/app/playground/faults/fault-choices.ts'
import { defaultFaultDraft, parseFaultDraft } from '../../../src/app/playground/faults/fault-draft.ts'
import { attemptOf, judge } from '../../../src/features/course/challenges/judge.ts'
import { CHALLENGES } from '../../../src/features/course/challenges/registry.ts'
import { CHALLENGE_CARD, CHALLENGE_TEXTS } from '../../../src/features/course/messages/challenges.ts'
import { restartScenario } from '../../../src/features/course/page/challenge-restart.ts'
import { memberOf, viewOfMiss } from '../../../src/features/course/page/challenge-topic.ts'
import { createRng, pickSome } from '../../../src/sim/core/math/rng.ts'
import { LIVE } from '../../../src/sim/core/members/belief.ts'
import { scenarioDeclaration } from '../../../src/sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'
import { act, attempt, both, delayed, range, skew, split, splitAndHeal, tuned } from './challenge-support.ts'

const ONCE_A_SECOND = { roundMs: 1000, tFailMs: 9000 }
const SAFE = { tFailMs: 5000, fanout: 2 }

/** A move in `lossy` that puts another loss in place of the challenge's own. */
const otherLoss = (params, fields) => ({ ...act('loss', { percent: 20, ...fields }), params, given: [] })

const startingAction = (offer) =>
  offer.action(Object.fromEntries(offer.fields.map((field) => [field.name, field.default])))

function choicesFor(round) {
  const rng = createRng(1, 0, round, 'move')
  const between = (min, max) => min + rng.below(max - min + 1)
  return {
    between,
    oneOf: (...items) => items[rng.below(items.length)],
    side: () =>
      pickSome(range(12), between(4, 8), rng)
        .sort((a, b) => a - b)
        .join(),
  }
}

/** The intended move, with varied nodes and values. */
const IDEAS = {
  liar: ({ oneOf }) =>
    oneOf(
      act('cut', { from: 0, to: 5 }),
      act('cut', { from: 5, to: 0, forTicks: 100 }),
      act('one-way', { from: 5, to: 0 }),
      split(0, '5'),
    ),
  buried: ({ between }) => skew(-1000 * between(5, 60), between(0, 11)),
  last: ({ oneOf, between }) =>
    oneOf(
      split(between(16, 40), '7'),
      act('freeze', { node: 7, forTicks: between(320, 800) }),
      both(act('freeze', { node: 7 }), act('thaw', { node: 7, at: 320 })),
    ),
  quarrel: ({ between }) => skew(1000 * between(5, 60), between(0, 11)),
  undead: ({ oneOf, between }) => {
    const dead = between(0, 9)
    const other = (dead + between(1, 9)) % 10
    const ticks = 4 * between(30, 50)
    return both(
      act('kill', { node: dead }),
      oneOf(
        act('freeze', { node: other, at: between(0, 12), forTicks: ticks }),
        act('latency', { to: String(other), minTicks: ticks, maxTicks: ticks }),
      ),
    )
  },
  parted: ({ oneOf, between, side }) => oneOf(split, splitAndHeal)(between(50, 90), side()),
  reunion: ({ oneOf, between, side }) => oneOf(split, splitAndHeal)(between(14, 36), side()),
  lifeguard: ({ between }) => delayed(between(5, 19), String(between(0, 11))),
  lossy: ({ between }) => tuned({ tFailMs: 500 * between(7, 10), fanout: between(2, 4) }),
  thrifty: ({ between }) => ({
    params: { roundMs: 50 * between(20, 22), tFailMs: 100 * between(100, 119), fanout: 3 },
  }),
}

test('the names under which challenges are linked and stored stay as they are', () => {
  expect(CHALLENGES.map(({ name }) => name)).toEqual(Object.keys(IDEAS))
})

describe.each(CHALLENGES)('the challenge $name', (challenge) => {
  const { name, scenario, startTick, offers = [], sliders = [], menuDefaults } = challenge
  const start = scenarioOf(scenario)

  test('is lost by doing nothing', () => {
    expect(attempt(name, {}).verdict).not.toBe('won')
  })

  test('says nothing of an action before the cursor has passed it', () => {
    const actions = [...offers.map(startingAction), { kind: 'kill', node: 1 }]
    const tick = (startTick ?? 0) + start.params.ticksPerRound
    for (const action of actions) {
      const acted = scenarioOf({
        ...scenario,
        actions: [...start.actions, { ...action, at: tick }].sort((a, b) => a.at - b.at),
      })
      const played = {
        scenario: acted,
        trace: traceOf(acted, play(acted, tick / start.params.ticksPerRound + 1)),
      }
      const missAt = (now) => judge(challenge, start, attemptOf(played, LOCAL_REGISTRY.faults, now))?.miss
      expect([missAt(0), missAt(tick)], action.kind).toEqual([undefined, undefined])
      expect(missAt(tick + 1), action.kind).toBeDefined()
    }
  })

  test('starts again without the student’s actions, and with its sliders where they were', () => {
    const moved = Object.fromEntries(sliders.map(({ name, maximum }) => [name, maximum]))
    const params = { ...scenario.params, ...moved }
    const tried = scenarioOf({ ...scenario, params, seed: 1, actions: [{ at: 1, kind: 'kill', node: 1 }] })
    expect(scenarioOf(restartScenario(challenge, tried, LOCAL_REGISTRY))).toEqual(
      scenarioOf({ ...scenario, params }),
    )
  })

  test('has controls on its card, each with a label', () => {
    expect(offers.length + sliders.length).toBeGreaterThan(0)
    for (const offer of offers) expect(CHALLENGE_CARD.en.offers).toHaveProperty(offer.name)
    for (const { name, minimum, maximum, step } of sliders) {
      expect(start.params[name]).toBeGreaterThanOrEqual(minimum)
      expect(start.params[name]).toBeLessThanOrEqual(maximum)
      expect((start.params[name] - minimum) % step).toBe(0)
    }
  })

  for (const offer of offers)
    test(`is lost by "${offer.name}" with its starting values`, () => {
      const { verdict } = attempt(name, { actions: [startingAction(offer)] })
      expect(['won', 'waiting', 'forbidden', 'nothing']).not.toContain(verdict)
    })

  if (offers.length > 0)
    slowTest('is not won by one click in the fault menu', () => {
      const node = challenge.viewState.selected ?? challenge.viewState.focus ?? 0
      const context = {
        ...{ nodes: start.nodes, maxNodes: start.nodes, timeBase: start.params, defaults: menuDefaults },
        ...{ truths: range(start.nodes).map(() => 'up'), inForce: [] },
        holds: scenarioDeclaration(start, LOCAL_REGISTRY).holds,
      }
      const link = { kind: 'link', from: node, to: linkPartnerOf(node, context) }
      const actions = [{ kind: 'node', node }, link, { kind: 'cluster' }]
        .flatMap((target) => faultChoicesFor(target, context))
        .filter(({ fault }) => !fault.newcomer && challenge.allows?.(fault) !== false)
        .map((one) => ({
          kind: one.fault.kind,
          ...parseFaultDraft(one.fault, defaultFaultDraft(one, context)),
        }))
      // A run that is still waiting might yet win.
      const mayWin = (action) => ['won', 'waiting'].includes(attempt(name, { actions: [action] }).verdict)
      expect(actions.filter(mayWin)).toEqual([])
    })

  if (startTick)
    test('opens with nodes that all list each other as alive', () => {
      const trace = traceOf(start, play(start, startTick / start.params.ticksPerRound))
      expect(new Set(frameAt(trace, startTick).beliefs)).toEqual(new Set([LIVE]))
    })

  slowTest('is won by its idea in nine of ten attempts, whenever the student acts', () => {
    const verdicts = range(20).map((i) => attempt(name, IDEAS[name](choicesFor(i)), i).verdict)
    expect(verdicts.filter((verdict) => verdict === 'won').length, verdicts.join()).toBeGreaterThanOrEqual(18)
  })

  slowTest('is not won by doing nothing, by brute force, or with another protocol', () => {
    const moves = [
      {},
      both(...range(start.nodes).map((node) => act('kill', { node }))),
      act('loss', { percent: 100 }),
      split(0),
      split(0, '0,2,4,6,8'),
      { ...IDEAS[name](choicesFor(0)), protocol: name === 'last' ? 'timestamps' : 'rumour' },
    ]
    // Brute force must not win even with settings that would win without it.
    const params = name === 'lossy' ? SAFE : {}
    const verdicts = moves.map((move, i) => attempt(name, i > 0 ? { params, ...move } : move).verdict)
    expect(verdicts).not.toContain('won')
    expect(verdicts.slice(1), 'each attempt is told why').not.toContain('nothing')
  })
})

test.each(
  someOf(
    [
      ['liar', 'won', act('cut', { from: 0, to: 5 })],
      ['liar', 'won', both(act('cut', { from: 1, to: 5 }), act('cut', { from: 0, to: 5, at: 200 }))],
      ['liar', 'believed', act('cut', { from: 1, to: 5 })],
      ['liar', 'believed', act('one-way', { from: 0, to: 5 })],
      ['liar', 'believed', act('slow', { node: 5, every: 10 })],
      ['liar', 'returned', act('slow', { node: 5, every: 50 })],
      ['liar', 'others', act('cut', { from: 0, to: 4 })],
      ['liar', 'forbidden', act('freeze', { node: 5, forTicks: 100 })],
      ['liar', 'won', act('cut', { from: 0, to: 5, at: -50 })],
      ['liar', 'believed', act('cut', { from: 1, to: 5, at: -50 })],
      ['buried', 'premature', act('offset', { node: 3, aheadMs: -10_000, at: -200 })],
      ['buried', 'won', skew(-6000)],
      ['buried', 'won', act('drift', { node: 3, ppt: -200 })],
      ['buried', 'ahead', skew(6000)],
      ['buried', 'believed', skew(-1000)],
      ['buried', 'forbidden', act('kill', { node: 3 })],
      ['buried', 'actions', both(skew(-3000), skew(-3000))],
      ['buried', 'settings', { params: { tFailMs: 100 } }],
      ['buried', 'nodes', { ...skew(-6000), nodes: 4 }],
      ['last', 'won', split(16, '7')],
      ['last', 'early', act('freeze', { node: 7, forTicks: 200, at: 210 })],
      ['last', 'early', both(...range(5).map((i) => act('restart', { node: 0, at: 190 + i })))],
      ['last', 'seed', { seed: 1 }],
      ['last', 'unheard', act('freeze', { node: 7 })],
      ['last', 'over', act('kill', { node: 7 })],
      ['last', 'over', split(0, '7')],
      ['quarrel', 'won', skew(6000)],
      ['quarrel', 'agreed', skew(-6000)],
      ['quarrel', 'brief', skew(3500)],
      ['undead', 'won', both(act('kill', { node: 5 }), act('freeze', { node: 1, forTicks: 120 }))],
      ['undead', 'gone', act('kill', { node: 5 })],
      ['undead', 'gone', both(act('kill', { node: 5 }), act('freeze', { node: 1, forTicks: 8 }))],
      ['undead', 'alive', act('freeze', { node: 5, forTicks: 200 })],
      ['undead', 'gone', both(act('kill', { node: 5 }), act('loss', { percent: 100 }))],
      ['parted', 'won', split(70)],
      ['parted', 'merged', split(3)],
      ['parted', 'ready', split(0)],
      ['reunion', 'won', splitAndHeal(20)],
      ['reunion', 'early', split(5)],
      ['reunion', 'removed', split(60)],
      ['lifeguard', 'won', delayed(5)],
      ['lifeguard', 'few', delayed(1)],
      ['lifeguard', 'control', delayed(40)],
      ['lifeguard', 'forbidden', split(0)],
      ['lossy', 'won', tuned(SAFE)],
      ['lossy', 'won', tuned({ fanout: 2 })],
      ['lossy', 'won', tuned({ tFailMs: 3750 })],
      ['lossy', 'won', tuned({ tFailMs: 4000 })],
      ['lossy', 'alarm', tuned({})],
      ['lossy', 'loss', { params: SAFE, given: [] }],
      ['lossy', 'won', otherLoss(SAFE, { at: -210, forTicks: 1000 })],
      ['lossy', 'won', otherLoss(SAFE, { to: '0-11' })],
      ['lossy', 'loss', otherLoss({}, { to: '0-10' })],
      ['lossy', 'unlisted', otherLoss({}, { percent: 100, at: -210 })],
      ['lossy', 'loss', act('heal', { at: 20 })],
      ['lossy', 'loss', otherLoss({}, { percent: 10 })],
      ['lossy', 'timeout', { params: { tFailMs: 60_000 } }],
      ['thrifty', 'won', { params: { ...ONCE_A_SECOND, fanout: 3 } }],
      ['thrifty', 'bytes', { params: { ...ONCE_A_SECOND, fanout: 5 } }],
      ['thrifty', 'alarm', { params: ONCE_A_SECOND }],
      ['thrifty', 'slow', { params: { ...ONCE_A_SECOND, fanout: 3, tFailMs: 15_000 } }],
      ['thrifty', 'unlisted', { params: { tFailMs: 1 } }],
    ],
    15,
  ),
)('%s says "%s" to %j', (name, verdict, move) => {
  expect(attempt(name, move).verdict).toBe(verdict)
})

test('a fault after the goal does not undo it', () => {
  const buried = CHALLENGES.find(({ name }) => name === 'buried')
  const { scenario, trace, goal } = attempt('buried', skew(-6000))
  const actions = [...scenario.actions, { at: goal.tick, kind: 'kill', node: 1 }]
  const later = attemptOf({ scenario: { ...scenario, actions }, trace }, LOCAL_REGISTRY.faults)
  expect(judge(buried, scenario, later)).toEqual(goal)
})

test('the moment of a false positive shows the observer’s entry for the member', () => {
  const { miss } = attempt('lossy', tuned({})).goal
  const { observer, node } = miss.figures
  expect(viewOfMiss(miss)).toEqual({ selected: observer.value, focus: node.value, topic: 'member' })
})

test('the page stays on the dead member when another node is paused', () => {
  const undead = CHALLENGES.find(({ name }) => name === 'undead')
  const actions = [
    { at: 40, kind: 'kill', node: 5 },
    { at: 41, kind: 'freeze', node: 1 },
  ]
  expect(memberOf(undead, scenarioOf(undead.scenario))).toBeNull()
  expect(memberOf(undead, scenarioOf({ ...undead.scenario, actions }))).toBe(5)
})

test('progress is that of the cursor, although the trace goes on', () => {
  expect(attempt('buried', skew(-6000)).goalAt(210).miss).toMatchObject({
    isFinal: false,
    figures: { count: { value: 11 } },
  })
})

slowTest('halves that are told that they have removed each other never merge', () => {
  for (const delay of range(4)) {
    const removedTick = attempt('reunion', split(0), delay).goal.miss.tick
    const { scenario, verdict } = attempt('reunion', split((removedTick - 100) / 20 - delay), delay)
    expect(verdict).toBe('removed')
    const { beliefs } = frameAt(traceOf(scenario, play(scenario, 120)), 2400)
    expect(beliefs.filter((belief) => belief === LIVE)).toHaveLength(72)
  }
})

test('left alone, n7 has the rumour after as many rounds as the goal says', () => {
  const { tick } = attempt('last', {}).goal.miss
  expect(CHALLENGE_TEXTS.en.last.goal).toContain(`after ${Math.ceil(tick / 10)} rounds`)
})

slowTest('killing a node and waiting makes no zombie, whichever node and whenever', () => {
  const verdicts = range(18).map((i) => attempt('undead', act('kill', { node: i % 10 }), i).verdict)
  expect(new Set(verdicts)).toEqual(new Set(['gone']))
})

slowTest('the slow node’s own run comes first, as the one without Lifeguard does in the lesson', () => {
  expect(attempt('lifeguard', delayed(5)).goal.explanation.evidence).toMatchObject({ isComparedSecond: true })
})

test.each(CHALLENGES)('the first hint of $name asks a question, and names no control', ({ name }) => {
  for (const { hint, solution } of [CHALLENGE_TEXTS.en[name], CHALLENGE_TEXTS.zh[name]]) {
    expect(hint).toMatch(/[?？]$/)
    expect(hint).not.toMatch(/“|settings|设置/)
    expect(solution).not.toBe('')
  }
})

test.each(CHALLENGES)('no status of $name gives the next move', ({ name }) => {
  const statuses = ({ misses, tooMuch }) => [...Object.values(misses), tooMuch].join(' ')
  expect(statuses(CHALLENGE_TEXTS.en[name])).not.toMatch(/Start again|Play on|Press|Resume|Open|must/)
  expect(statuses(CHALLENGE_TEXTS.zh[name])).not.toMatch(/请|须/)
})

slowTest('the halves stay apart after 20 rounds often, and after 60 have removed each other', () => {
  const reasonsAfter = (rounds) =>
    range(10).map((delay) => attempt('parted', split(rounds), delay).goal.explanation?.reasons[0])
  expect(reasonsAfter(20).filter(Boolean).length).toBeGreaterThanOrEqual(5)
  expect(new Set(reasonsAfter(60))).toEqual(new Set(['removed']))
})
