/** Particular sequences of ordinary acts, with the settings that the page opens. settling.test.ts draws random ones. */
import { describe, expect, test } from 'vitest'
import { DEAD, isFailed, LIVE, UNKNOWN } from '../../src/sim/core/members/belief.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { slowTest, someOf } from '../support/cases.ts'
import { protocolListingOf } from '../support/listings.ts'
import { digestOf, hear, play } from '../support/play.ts'
import { openCluster, settle, withActions } from '../support/settling.ts'
import { limitsOf, unexplainedBy } from '../support/settling-limits.ts'
import { watch } from '../support/watch.ts'

const SEEDS = someOf(
  Array.from({ length: 20 }, (_, index) => index + 1),
  4,
)

const act = (at: number, kind: string, node: number) => ({ at, kind, node })
const join = (at: number, node: number) => ({ ...act(at, 'join', node), through: 0 })
/** Kills the first nodes, one round apart. */
const killFirst = (count: number) =>
  Array.from({ length: count }, (_, node) => act(50 + 10 * node, 'kill', node))

async function runsOf(entry: string, nodes: number, actions: readonly object[]): Promise<Scenario[]> {
  const scenario = withActions(await openCluster(entry, nodes), actions)
  return SEEDS.map((seed) => ({ ...scenario, seed }))
}

/** Returns the ticks at which a running node is presumed dead. */
function falsePositiveTicks(scenario: Scenario, rounds: number): number[] {
  const running = new Set<number>()
  const ticks: number[] = []
  hear(play(scenario, rounds), {
    up: (_tick, node) => running.add(node),
    down: (_tick, node) => running.delete(node),
    judge(tick, _observer, member, from, to) {
      if (running.has(member) && from === LIVE && isFailed(to)) ticks.push(tick)
    },
  })
  return ticks
}

describe('dead seed nodes', () => {
  const restartOthers = [act(600, 'restart', 3), act(610, 'restart', 4)]

  test.each(
    someOf(
      [
        ['timestamps', 'two', killFirst(2)],
        ['heartbeats', 'three', killFirst(3)],
        [
          'timestamps',
          'two, and the third after two restarts',
          [...killFirst(2), ...restartOthers, act(1200, 'kill', 2)],
        ],
        ['phi', 'two, and restart the others', [...killFirst(2), act(600, 'restart', 2), ...restartOthers]],
      ],
      2,
    ),
  )('%s has no false positive among five nodes if you kill %s', async (entry, _, actions) => {
    for (const scenario of await runsOf(entry, 5, actions)) {
      expect(falsePositiveTicks(scenario, 650)).toEqual([])
      expect(settle(scenario)).toBeNull()
    }
  })

  test('two survivors of five stay together, and misjudge each other at most while they still call the dead', async () => {
    for (const scenario of await runsOf('timestamps', 5, killFirst(3))) {
      // T_fail is 80 ticks. The last victim is called for that long, and an entry lasts as long again.
      expect(falsePositiveTicks(scenario, 650).filter((tick) => tick > 70 + 2 * 80)).toEqual([])
      expect(settle(scenario)).toBeNull()
    }
  })

  test.each([9, 10])('the survivors of %i kills among twelve nodes mostly stay together', async (count) => {
    const unsettled = (await runsOf('timestamps', 12, killFirst(count))).flatMap((run) => settle(run) ?? [])
    expect(unsettled.length).toBeLessThanOrEqual(SEEDS.length / 4)
    expect(unsettled.flatMap((run) => unexplainedBy(limitsOf('timestamps'), run))).toEqual([])
  })

  test.each(someOf([5, 12], 1))('a split of 150 rounds among %i nodes heals', async (nodes) => {
    const split = { at: 50, kind: 'partition', members: `0-${Math.floor(nodes / 2) - 1}` }
    for (const scenario of await runsOf('timestamps', nodes, [split, { at: 1550, kind: 'heal' }]))
      expect(settle(scenario)).toBeNull()
  })
})

const monitorMisses = [join(100, 5), act(200, 'kill', 0), act(210, 'kill', 5), act(400, 'restart', 0)]
const watcherResumes = [
  act(100, 'freeze', 0),
  act(200, 'kill', 4),
  { ...join(250, 5), through: 1 },
  act(400, 'kill', 5),
  act(550, 'thaw', 0),
]

test.each([
  ['ring', 'whose watcher has restarted', 2, [act(120, 'kill', 2), act(140, 'restart', 3)]],
  ['ring', 'whose watcher has just joined', 4, [act(120, 'kill', 4), join(140, 5)]],
  ['ring', 'whose watcher was paused', 4, [act(100, 'freeze', 0), act(400, 'kill', 4), act(410, 'thaw', 0)]],
  ['ring', 'that a resumed watcher announces as back from its queued heartbeats', 4, watcherResumes],
  ['central', 'that joined late and failed while the monitor was down', 5, monitorMisses],
])('%s detects a member %s, and so does its listing', async (entry, _, victim, actions) => {
  const runs = await runsOf(entry, 5, actions)
  for (const scenario of runs) {
    expect(new Set(watch(scenario, 70).opinionsOf(victim, 70))).toEqual(new Set([DEAD]))
    expect(settle(scenario)).toBeNull()
  }
  const code = { text: protocolListingOf(entry).text, members: '' }
  expect(digestOf(play({ ...runs[0], code }, 70))).toBe(digestOf(play(runs[0], 70)))
})

test('in a ring, a list of the dead that has no counter for a member does not undo its refutation', async () => {
  // n2 restarts while n1 is paused, and answers n0's hello just after n1 has refuted.
  const actions = [
    act(120, 'kill', 10),
    act(240, 'kill', 2),
    act(540, 'freeze', 1),
    act(560, 'restart', 2),
    act(860, 'thaw', 1),
  ]
  const [scenario] = await runsOf('ring', 12, actions)
  expect(settle(scenario)).toBeNull()
})

test('in a ring, the outdated list of the dead from a paused successor does not undo a restart', async () => {
  const away = [act(120, 'leave', 3), act(400, 'freeze', 11), act(450, 'kill', 10)]
  const back = [act(700, 'restart', 10), act(1000, 'restart', 3), act(1300, 'thaw', 11)]
  const [scenario] = await runsOf('ring', 12, [...away, ...back])
  expect(settle(scenario)).toBeNull()
})

describe('Redis', () => {
  const split = { at: 140, kind: 'partition', members: '0-5', forTicks: 220 }

  slowTest(
    'a node that restarts behind a partition remembers its members, and so does its listing',
    async () => {
      const [scenario] = await runsOf('redis', 12, [split, act(160, 'restart', 9)])
      expect(
        watch(scenario, 17)
          .at(17)
          .beliefs.slice(9 * 12, 10 * 12),
      ).not.toContain(UNKNOWN)
      expect(settle(scenario)).toBeNull()
      const code = { text: protocolListingOf('redis').text, members: '9' }
      expect(digestOf(play({ ...scenario, code }, 40))).toBe(digestOf(play(scenario, 40)))
    },
  )

  test('a failed member is cleared even if a second restart loses the ping that would have cleared it', async () => {
    const actions = [act(100, 'kill', 0), act(150, 'kill', 2), act(270, 'restart', 0), act(280, 'restart', 0)]
    for (const scenario of await runsOf('redis', 5, actions)) expect(settle(scenario)).toBeNull()
  })

  test('a node that joins behind a partition stays out, until a member meets it', async () => {
    const actions = [split, join(160, 12)]
    const [[once], [twice]] = [
      await runsOf('redis', 12, actions),
      await runsOf('redis', 12, [...actions, { ...join(400, 3), through: 12, running: true }]),
    ]
    expect(new Set(watch(once, 100).opinionsOf(12, 100))).toEqual(new Set([UNKNOWN]))
    expect(settle(twice)).toBeNull()
  })
})
