/** Each membership test at its limits, on member lists that are given instead of simulated. */
import { describe, expect, test } from 'vitest'
import {
  accuracy,
  join,
  MEMBERSHIP_TESTS,
  ONE_CRASH,
} from '../../../../src/features/lab/grading/membership-tests.ts'
import { expectSettled } from '../../../../src/features/lab/grading/settled.ts'
import {
  type Entry,
  type Setup,
  type Test,
  TestFailure,
  type TestRun,
} from '../../../../src/features/lab/grading/test-run.ts'
import { BELIEFS, type Belief } from '../../../../src/sim/core/members/belief.ts'

const SECOND = 40

/** A belief that n1 holds from one tick until before another, in the cluster of this size. */
interface Override {
  readonly member: number
  readonly belief: Belief
  readonly from?: number
  readonly until?: number
  readonly nodes?: number
}

/** A run in which every node knows the truth at once, apart from the override. */
function runWith(setup: Setup, override: Override): TestRun {
  const { nodes, seconds, actions = [] } = setup
  const { from = 0, until = Infinity, nodes: size = 6 } = override
  const everyone = Array.from({ length: nodes }, (_, node) => node)
  const isDown = (node: number, tick: number) => actions.some((kill) => kill.node === node && kill.at <= tick)
  const beliefOf = (node: number, member: number, tick: number): Belief => {
    const isActive = nodes === size && tick >= from && tick < until
    if (isActive && node === 1 && member === override.member) return override.belief
    return isDown(member, tick) ? 'dead' : 'live'
  }
  const steps = []
  const entries: Entry[] = []
  for (let tick = 0; tick < seconds * SECOND; tick++)
    for (const node of everyone) {
      if (isDown(node, tick)) continue
      const beliefs = everyone.map((member) => BELIEFS.indexOf(beliefOf(node, member, tick)))
      if (tick === 0 || tick === from || tick === until) steps.push({ tick, node, beliefs, stamps: [] })
      for (const member of everyone)
        if (member !== node) entries.push({ tick, node, member, belief: beliefs[member], ageMs: 0 })
    }
  return {
    scenario: { nodes, actions },
    steps,
    entries: (matches, fromTick = 0) => entries.filter((entry) => entry.tick >= fromTick && matches(entry)),
  }
}

function resultOf(check: Test, override: Override): string {
  try {
    check((setup) => runWith(setup, override))
    return 'passed'
  } catch (error) {
    if (!(error instanceof TestFailure)) throw error
    const { code, member, tick } = error.finding
    return `n${member} ${code} at ${tick / SECOND} s`
  }
}

test.each(['unknown', 'suspect'])('join allows a member to be %s for the first 20 seconds', (belief) => {
  expect(resultOf(join, { member: 5, belief, until: 20 * SECOND })).toBe('passed')
  expect(resultOf(join, { member: 5, belief, until: 20 * SECOND + 1 })).toBe('n5 unheard at 20 s')
})

describe('accuracy', () => {
  test.each([
    ['stale', 'n2 accused at 1 s'],
    ['dead', 'n2 accused at 1 s'],
    ['removed', 'n2 accused at 1 s'],
    ['unknown', 'n2 accused at 1 s'],
    ['suspect', 'passed'],
  ])('among three nodes, with a member that is %s for one tick: %s', (belief, result) => {
    expect(resultOf(accuracy, { nodes: 3, member: 2, belief, from: SECOND, until: SECOND + 1 })).toBe(result)
  })

  test('does not count a member that has not been heard of yet', () => {
    expect(resultOf(accuracy, { nodes: 3, member: 2, belief: 'unknown', until: SECOND })).toBe('passed')
  })

  test('among six nodes, allows 1% of 30 entries over 50 seconds to be wrong', () => {
    expect(resultOf(accuracy, { member: 2, belief: 'dead', until: 15 * SECOND })).toBe('passed')
    expect(resultOf(accuracy, { member: 2, belief: 'dead', until: 15 * SECOND + 1 })).toBe(
      'n2 accused at 0 s',
    )
  })
})

describe('a run in which n5 is killed at 20 s', () => {
  const member = 5
  const check: Test = (play) => expectSettled(play, ONE_CRASH)

  test('allows 25 seconds to detect it', () => {
    expect(resultOf(check, { member, belief: 'live', until: 45 * SECOND })).toBe('passed')
    expect(resultOf(check, { member, belief: 'live', until: 45 * SECOND + 1 })).toBe('n5 undetected at 45 s')
  })

  test('does not count a suspicion as a detection', () => {
    expect(resultOf(check, { member, belief: 'suspect' })).toBe(`n${member} undetected at 45 s`)
  })

  test.each(['stale', 'removed', 'unknown'])('counts %s as a detection', (belief) => {
    expect(resultOf(check, { member, belief, from: 20 * SECOND })).toBe('passed')
  })

  test('needs the detection to last', () => {
    expect(resultOf(check, { member, belief: 'live', from: 49 * SECOND })).toBe(
      `n${member} undetected at 49 s`,
    )
  })

  test('fails if a survivor is missing for half of the last 5 seconds', () => {
    expect(resultOf(check, { member: 2, belief: 'dead', until: 47.5 * SECOND })).toBe('n2 accused at 45 s')
    expect(resultOf(check, { member: 2, belief: 'dead', until: 47.5 * SECOND - 1 })).toBe('passed')
    expect(resultOf(check, { member: 2, belief: 'suspect' })).toBe('passed')
  })
})

test('among 24 nodes without faults, scale allows 20 false positives', () => {
  const accused = { tick: 7, node: 1, member: 23, belief: BELIEFS.indexOf('dead'), ageMs: 0 }
  const scaleWith = (falsePositives: number) => () =>
    MEMBERSHIP_TESTS.scale(({ nodes, actions = [] }) => {
      const isCounted = nodes === 24 && actions.length === 0
      return {
        scenario: { actions },
        sentCounts: [1],
        steps: [],
        report: { falsePositives: isCounted ? falsePositives : 0 },
        entries: (matches) => (isCounted ? [accused].filter(matches) : []),
      }
    })
  expect(scaleWith(20)).not.toThrow()
  expect(scaleWith(21)).toThrow('accused')
})

function setupsOf(check: Test, seed: number): Setup[] {
  const setups: Setup[] = []
  check((setup) => {
    setups.push(setup)
    return { scenario: { actions: [] }, sentCounts: [1], report: { falsePositives: 0 }, entries: () => [] }
  }, seed)
  return setups
}

test.each([0, 1, 2, 4294967295])('with seed %i, each node crashes in turn, at a time of its own', (seed) => {
  const runs = setupsOf(MEMBERSHIP_TESTS.crash, seed).map(({ actions }) => actions)
  expect(runs.pop()).toMatchObject([{ kind: 'latency', at: 0 }, { kind: 'kill' }])
  const kills = runs.flat()
  expect(kills.map(({ node }) => node).sort()).toEqual([0, 1, 2, 3, 4, 5])
  expect(new Set(kills.map(({ at }) => at).filter((at) => at >= 20 * SECOND && at <= 42 * SECOND)).size).toBe(
    6,
  )
  const groups = setupsOf(MEMBERSHIP_TESTS.crashes, seed).map(({ actions }) =>
    actions.map(({ node }) => node).join(),
  )
  expect(groups).toEqual(['0,3,4', '0,1,2'])
})

test.each(Object.entries(MEMBERSHIP_TESTS).slice(2))('the seed varies the faults of %s', (_, check) => {
  const cases = [1, 2, 3, 4, 5, 6].map((seed) => JSON.stringify(setupsOf(check, seed)))
  expect(new Set(cases).size).toBeGreaterThan(2)
})
