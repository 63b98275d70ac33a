import { describe, expect, test } from 'vitest'
import type { Challenge, Goal } from '../../src/lessons/challenge.ts'
import { CHALLENGES } from '../../src/lessons/challenges/registry.ts'
import { fillFigures } from '../../src/lessons/lesson-text.ts'
import { enLazy } from '../../src/locales/en-lazy.ts'
import { zhLazy } from '../../src/locales/zh-lazy.ts'
import { play, scenarioOf, traceOf } from '../support/play.ts'

/** An attempt: the student's actions and changed parameters. */
interface Try {
  readonly actions: readonly object[]
  readonly params?: object
}

const ONCE_A_SECOND = { roundMs: 1000, tFailMs: 9000, tCleanupMs: 30_000 }

/** For each challenge: the rounds to run, a solution, and three attempts that fail. */
const TRIES: Readonly<Record<string, { rounds: number; right: Try; wrong: readonly [Try, Try, Try] }>> = {
  liar: {
    rounds: 60,
    right: { actions: [{ at: 200, kind: 'cut', from: 0, to: 5 }] },
    wrong: [
      { actions: [{ at: 200, kind: 'kill', node: 5 }] },
      { actions: [{ at: 200, kind: 'kill', node: 0 }] },
      { actions: [{ at: 200, kind: 'cut', from: 1, to: 5 }] },
    ],
  },
  buried: {
    rounds: 80,
    right: { actions: [{ at: 200, kind: 'offset', node: 3, aheadMs: -6000 }] },
    wrong: [
      { actions: [{ at: 200, kind: 'kill', node: 3 }] },
      { actions: [{ at: 200, kind: 'freeze', node: 3, forTicks: 400 }] },
      { actions: [{ at: 200, kind: 'offset', node: 3, aheadMs: -1000 }] },
    ],
  },
  last: {
    rounds: 40,
    right: { actions: [{ at: 1, kind: 'partition', members: '7', forTicks: 200 }] },
    wrong: [
      { actions: [] },
      { actions: [{ at: 1, kind: 'partition', members: '8', forTicks: 200 }] },
      { actions: [{ at: 1, kind: 'kill', node: 7 }] },
    ],
  },
  quarrel: {
    rounds: 140,
    right: { actions: [{ at: 200, kind: 'offset', node: 3, aheadMs: 6000 }] },
    wrong: [
      { actions: [{ at: 200, kind: 'kill', node: 3 }] },
      { actions: [{ at: 200, kind: 'cut', from: 3, to: 4 }] },
      { actions: [{ at: 200, kind: 'partition', members: '0-5', forTicks: 300 }] },
    ],
  },
  undead: {
    rounds: 120,
    right: { actions: [{ at: 120, kind: 'kill', node: 5 }] },
    wrong: [
      { actions: [] },
      { actions: [{ at: 120, kind: 'freeze', node: 5, forTicks: 200 }] },
      { actions: [{ at: 120, kind: 'kill', node: 5 }], params: { withhold: true, tCleanupMs: 24_000 } },
    ],
  },
  parted: {
    rounds: 150,
    right: { actions: [{ at: 200, kind: 'partition', members: '0-5', forTicks: 1200 }] },
    wrong: [
      { actions: [{ at: 200, kind: 'partition', members: '0-5', forTicks: 60 }] },
      { actions: [{ at: 200, kind: 'partition', members: '0-5' }] },
      { actions: [{ at: 200, kind: 'kill', node: 3 }] },
    ],
  },
  reunion: {
    rounds: 90,
    right: { actions: [{ at: 200, kind: 'partition', members: '0-5', forTicks: 320 }] },
    wrong: [
      { actions: [{ at: 200, kind: 'partition', members: '0-5', forTicks: 160 }] },
      { actions: [{ at: 200, kind: 'partition', members: '0-5', forTicks: 480 }] },
      { actions: [{ at: 200, kind: 'partition', members: '0', forTicks: 320 }] },
    ],
  },
  lifeguard: {
    rounds: 80,
    right: { actions: [{ at: 200, kind: 'latency', to: '3', minTicks: 100, maxTicks: 100 }] },
    wrong: [
      { actions: [{ at: 200, kind: 'latency', to: '3', minTicks: 20, maxTicks: 20 }] },
      { actions: [{ at: 200, kind: 'freeze', node: 3, forTicks: 200 }] },
      // The control run fails under this too.
      { actions: [{ at: 200, kind: 'partition', members: '0-5' }] },
    ],
  },
  thrifty: {
    rounds: 100,
    right: { actions: [], params: { ...ONCE_A_SECOND, fanout: 3 } },
    wrong: [
      // Too many bytes, too many false positives, too late.
      { actions: [], params: { ...ONCE_A_SECOND, fanout: 5 } },
      { actions: [], params: ONCE_A_SECOND },
      { actions: [], params: { ...ONCE_A_SECOND, fanout: 3, tFailMs: 15_000 } },
    ],
  },
  lossy: {
    rounds: 140,
    right: {
      actions: [{ at: 200, kind: 'loss', percent: 20 }],
      params: { tFailMs: 5000, fanout: 2 },
    },
    wrong: [
      { actions: [{ at: 200, kind: 'loss', percent: 20 }] },
      { actions: [{ at: 200, kind: 'loss', percent: 10 }], params: { tFailMs: 5000, fanout: 2 } },
      { actions: [{ at: 200, kind: 'loss', percent: 20 }], params: { tFailMs: 60_000, tCleanupMs: 120_000 } },
    ],
  },
}

/** The condition that each failed attempt is told, and its moment. `control` is a failed control run. */
const MISSES: Readonly<Record<string, readonly string[]>> = {
  liar: ['stopped at 201', 'stopped at 201', 'closest at 100'],
  buried: ['stopped at 201', 'closest at 610', 'closest at 200'],
  last: ['early at 35', 'early at 35', 'unheard at 109'],
  quarrel: ['stopped at 201', 'agreed', 'streak at 650'],
  undead: ['alive', 'alive', 'gone at 215'],
  parted: ['streak at 320', 'partition', 'partition'],
  reunion: ['early at 360', 'closest at 680', 'early at 520'],
  lifeguard: ['few', 'few at 308', 'control'],
  thrifty: ['bytes', 'alarm at 92', 'slow at 500'],
  lossy: ['streak at 300', 'loss', 'timeout'],
}

/** Returns how an attempt stands, or `control` if the control run reaches the goal too. */
function outcomeOf(challenge: Challenge, { actions, params }: Try, rounds: number): Goal | 'control' | null {
  const start = scenarioOf(challenge.scenario)
  const goalWith = (more?: object): Goal | null => {
    const all = [...start.actions, ...actions]
    const scenario = scenarioOf({ ...start, params: { ...start.params, ...params, ...more }, actions: all })
    return challenge.goal({ scenario, trace: traceOf(scenario, play(scenario, rounds)) })
  }
  const goal = goalWith()
  const { controlParams } = challenge
  return goal?.isReached && controlParams && goalWith(controlParams)?.isReached ? 'control' : goal
}

/** Returns where an attempt reaches the goal, or null if it does not. */
function reached(challenge: Challenge, attempt: Try, rounds: number): number | null {
  const outcome = outcomeOf(challenge, attempt, rounds)
  return outcome !== 'control' && outcome?.isReached ? outcome.tick : null
}

test('every challenge has test attempts', () => {
  expect(Object.keys(TRIES).sort()).toEqual(CHALLENGES.map(({ name }) => name).sort())
})

test('a kill ends an attempt at "buried", and a pause does not', () => {
  const buried = CHALLENGES.find(({ name }) => name === 'buried') as Challenge
  const outcomes = TRIES.buried?.wrong.slice(0, 2).map((one) => outcomeOf(buried, one, 25))
  expect(outcomes).toMatchObject([
    { miss: { condition: 'stopped', isFinal: true } },
    { miss: { condition: 'stopped', isFinal: false } },
  ])
})

for (const challenge of CHALLENGES) {
  const { rounds, right, wrong } = TRIES[challenge.name] as (typeof TRIES)[string]
  describe(`the challenge "${challenge.name}"`, () => {
    test('is not won by waiting', () => expect(reached(challenge, { actions: [] }, 60)).toBeNull())

    test('is won at par by its solution', () => {
      expect(right.actions).toHaveLength(challenge.par)
      expect(reached(challenge, right, rounds)).toBeGreaterThan(0)
    })

    test.each(wrong)('is not won by $actions with $params, and says why', (one) => {
      const outcome = outcomeOf(challenge, one, rounds)
      const miss = outcome === 'control' ? null : outcome?.miss
      const said = miss ? `${miss.condition}${miss.tick === null ? '' : ` at ${miss.tick}`}` : outcome
      expect(said).toBe(MISSES[challenge.name]?.[wrong.indexOf(one)])
      if (outcome === 'control' || !miss) return
      expect(outcome?.isReached).toBe(false)
      for (const t of [enLazy, zhLazy]) {
        const text = t.challengeMessages[challenge.name]?.misses[miss.condition] ?? ''
        expect(fillFigures(text, miss.figures, t)).toMatch(/^[^{}]+$/)
      }
    })
  })
}
