/**
 * Lifeguard compared with the real library: memberlist 0.2.2 on one machine, without TCP pings. Eight members
 * ran 100 periods of 4 s (means of two runs); sixteen ran 60 periods of 1 s (four runs). Without faults, no
 * member was suspected.
 */
import { describe, expect } from 'vitest'
import { DEAD } from '../../src/sim/core/members/belief.ts'
import { HEALTH } from '../../src/sim/protocols/swim/state.ts'
import { IS_NIGHTLY, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { endTick, hear, play, scenarioOf } from '../support/play.ts'

interface Found {
  /** How often a member's own timer made it declare another dead. */
  readonly deaths: number
  /** How often a member incremented its incarnation number. */
  readonly refutations: number
  /** The mean health score of all members. */
  readonly health: number
}

interface Cluster {
  readonly nodes: number
  readonly rounds: number
  readonly percent: number
}

const EIGHT: Cluster = { nodes: 8, rounds: 100, percent: 30 }
const SIXTEEN: Cluster = { nodes: 16, rounds: 60, percent: 20 }
const QUIET_ROUNDS = 5
const SEEDS = 12

const REAL: readonly (readonly [awareness: boolean, dynamicSuspicion: boolean, Cluster, Found])[] = [
  [true, true, EIGHT, { deaths: 12, refutations: 76.5, health: 2.87 }],
  [true, false, EIGHT, { deaths: 30, refutations: 76, health: 2.5 }],
  [false, true, EIGHT, { deaths: 8, refutations: 127, health: 0 }],
  [false, false, EIGHT, { deaths: 37, refutations: 127.5, health: 0 }],
  [true, true, SIXTEEN, { deaths: 0, refutations: 59.25, health: 0.42 }],
  [true, false, SIXTEEN, { deaths: 0, refutations: 62, health: 0.46 }],
  [false, true, SIXTEEN, { deaths: 0, refutations: 65.5, health: 0 }],
  [false, false, SIXTEEN, { deaths: 1.25, refutations: 63, health: 0 }],
]
/** So few deaths are indistinguishable from none. */
const HARDLY_ANY = 2

const NETWORK = { ticksPerRound: 200, latencyMinTicks: 1, latencyMaxTicks: 1, stagger: true }
const LIBRARY = { dialect: 'memberlist', probeTimeoutMs: 500, tcpPing: false, pushPullMs: 0 }
const from = QUIET_ROUNDS * NETWORK.ticksPerRound

function run({ nodes, rounds }: Cluster, switches: object, actions: readonly object[], seed: number): Found {
  const params = { ...NETWORK, ...LIBRARY, ...switches }
  const scenario = scenarioOf({ protocol: 'swim', nodes, seed, params, actions })
  const scores = Array<number>(nodes).fill(0)
  let [deaths, refutations, area, last, isOwn] = [0, 0, 0, from, false]
  const pass = (tick: number): void => {
    area += (tick - last) * scores.reduce((sum, score) => sum + score, 0)
    last = tick
  }
  hear(play(scenario, QUIET_ROUNDS + rounds), {
    wake: () => {
      isOwn = true
    },
    deliver: () => {
      isOwn = false
    },
    judge(_tick, _observer, _subject, _from, to) {
      if (to === DEAD && isOwn) deaths++
    },
    learn(tick, observer, subject) {
      if (tick > from && observer === subject) refutations++
    },
    note(tick, observer, subject, note, value) {
      if (note !== HEALTH || observer !== subject) return
      pass(Math.max(tick, from))
      scores[observer] = value
    },
  })
  pass(endTick(scenario, QUIET_ROUNDS + rounds))
  return { deaths, refutations, health: area / (rounds * NETWORK.ticksPerRound * nodes) }
}

const meanOf = (runs: readonly Found[], what: keyof Found): number =>
  runs.reduce((sum, found) => sum + found[what], 0) / runs.length

describe('with datagram loss, as in the real library,', () => {
  // By day only the library's default configuration runs.
  slowTest.for(REAL.filter(([awareness, dynamic]) => IS_NIGHTLY || (awareness && dynamic)))(
    'members with awareness %s and dynamic suspicion %s have similar false positive rates in %o',
    { timeout: TIMEOUT_MS },
    ([awareness, dynamicSuspicion, cluster, real]) => {
      const loss = [{ at: from, kind: 'loss', percent: cluster.percent }]
      const runs = Array.from({ length: SEEDS }, (_, seed) =>
        run(cluster, { awareness, dynamicSuspicion }, loss, seed),
      )
      const mean = (what: keyof Found) => meanOf(runs, what)
      expect(Math.abs(mean('refutations') / real.refutations - 1)).toBeLessThan(0.15)
      expect(Math.abs(mean('health') - real.health)).toBeLessThan(0.5)
      // A few real runs say little about rare events.
      const isRare = real.deaths < HARDLY_ANY
      expect(mean('deaths')).toBeGreaterThanOrEqual(isRare ? 0 : real.deaths / 2)
      expect(mean('deaths')).toBeLessThan(isRare ? HARDLY_ANY : real.deaths * 2)
    },
  )
})

slowTest.for([
  [true, { refutations: 16.6, health: 0.18 }],
  [false, { refutations: 24.8, health: 0 }],
] as const)(
  'three of twelve nodes with 0.3 periods of extra delay match the real library’s error rate, awareness %s',
  { timeout: TIMEOUT_MS },
  ([awareness, real]) => {
    const late = (one: string, other: string, ticks: number) => ({
      at: from,
      kind: 'latency',
      from: one,
      to: other,
      minTicks: ticks,
      maxTicks: ticks,
    })
    // Between two slow members, both sides are late.
    const slow = [late('9-11', '9-11', 120), late('9-11', '0-8', 60), late('0-8', '9-11', 60)]
    const twelve = { nodes: 12, rounds: 60, percent: 0 }
    const runs = Array.from({ length: SEEDS }, (_, seed) => run(twelve, { awareness }, slow, seed))
    expect(Math.abs(meanOf(runs, 'refutations') / real.refutations - 1)).toBeLessThan(0.15)
    expect(Math.abs(meanOf(runs, 'health') - real.health)).toBeLessThan(0.05)
    expect(meanOf(runs, 'deaths')).toBeLessThan(0.5)
  },
)

slowTest(
  'two members that are stopped for 95 % of the time consider themselves slow, and no member is declared dead',
  { timeout: TIMEOUT_MS },
  () => {
    const stops = (node: number, phase: number) =>
      Array.from({ length: EIGHT.rounds }, (_, round) => ({
        at: from + phase + round * NETWORK.ticksPerRound,
        kind: 'freeze',
        node,
        forTicks: 190,
      }))
    const runs = Array.from({ length: SEEDS }, (_, seed) =>
      run(EIGHT, {}, [...stops(6, (31 * seed) % 200), ...stops(7, (83 * seed) % 200)], seed),
    )
    // Those two had a mean of 0.37, and the other six less than 0.05.
    const ofTwo = (meanOf(runs, 'health') * EIGHT.nodes) / 2
    expect(ofTwo).toBeGreaterThan(0.25)
    expect(ofTwo).toBeLessThan(0.6)
    expect(meanOf(runs, 'deaths')).toBeLessThan(0.5)
  },
)
