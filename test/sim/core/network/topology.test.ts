/** The topologies' links, and how fast gossip spreads over them. */
import { describe, expect, test } from 'vitest'
import { createUntracedEngine } from '../../../../src/analysis/cluster.ts'
import { withTimeoutRounds } from '../../../../src/session/samples/scale-up.ts'
import { neighboursOf, topologyOf } from '../../../../src/sim/core/network/topology.ts'
import { TOPOLOGY } from '../../../../src/sim/core/parameters/cluster-parameters.ts'
import { safeTimeoutRounds } from '../../../../src/sim/core/parameters/timeouts.ts'
import { type RumourState, SUSCEPTIBLE } from '../../../../src/sim/protocols/rumour.ts'
import { clusterEventsOf } from '../../../../src/sim/trace/queries/event-log.ts'
import { slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { expectEquivalent } from '../../../support/compact-equivalence.ts'
import { digestOf, play, scenarioOf, traceOf } from '../../../support/play.ts'

const SPARSE = TOPOLOGY.choices.filter((name) => name !== 'full')

function listsOf(topology: string, nodes: number, seed = 7): number[][] {
  const links = topologyOf({ nodes, seed, params: { topology } })
  return Array.from({ length: nodes }, (_, node) => neighboursOf(links, node))
}

describe('links', () => {
  test.each([
    ['full', '1234 0234 0134 0124 0123'],
    ['ring', '14 02 13 24 03'],
    ['line', '1 02 13 24 3'],
    ['grid', '13 024 1 04 13'],
    ['subnets', '12 02 013 24 3'],
  ])('of five nodes in the topology %s', (topology, expected) => {
    expect(listsOf(topology, 5).map((list) => list.join(''))).toEqual(expected.split(' '))
  })

  test.each(TOPOLOGY.choices)(
    'in %s are two-way, ascending and connect a cluster of any size',
    (topology) => {
      for (let nodes = 1; nodes <= 40; nodes++) {
        const lists = listsOf(topology, nodes)
        const isProper = (list: number[], node: number): boolean =>
          list.every(
            (other, at) => other !== node && other > (list[at - 1] ?? -1) && lists[other]?.includes(node),
          )
        const reached = new Set([0])
        for (const node of reached) for (const other of lists[node] ?? []) reached.add(other)
        expect([lists.every(isProper), reached.size]).toEqual([true, nodes])
      }
    },
  )

  test('the seed gives each node of a grid one more, except a few that are left over', () => {
    const [grid, shortcuts] = [listsOf('grid', 100), listsOf('grid-random', 100)]
    const added = shortcuts.map((list, node) => list.length - (grid[node]?.length ?? 0))
    expect(added.filter((count) => count !== 1).join('')).toMatch(/^(00)?$/)
    expect(listsOf('grid-random', 100)).toEqual(shortcuts)
    expect(listsOf('grid-random', 100, 8)).not.toEqual(shortcuts)
  })
})

test.each(SPARSE)('compact timestamps match plain timestamps in the topology %s', (topology) => {
  const actions = [{ at: 40, kind: 'kill', node: 3 }]
  for (const mode of [{ fanout: 2, exchange: 'pull' }, { spread: 'broadcast' }])
    expectEquivalent(scenarioOf({ nodes: 7, params: { topology, tFailMs: 750, ...mode }, actions }), 130)
})

test('a node that dies in a line splits it', () => {
  const actions = [{ at: 200, kind: 'kill', node: 2 }]
  const scenario = scenarioOf({ nodes: 5, params: { topology: 'line', fanout: 2, tFailMs: 5000 }, actions })
  const alarms = clusterEventsOf(traceOf(scenario, play(scenario, 50))).flatMap((item) =>
    item.kind === 'false-alarm' ? [`${item.observer}${item.node}`] : [],
  )
  expect(alarms.sort().join(' ')).toBe('03 04 13 14 30 31 40 41')
})

test('a script from before topologies may keep their names for its own variables', () => {
  const textWith = (list: string, name: string): string => `let memberList = perMember(ABSENT)
let beliefs = perMember(LIVE)
let ${name} = 'push'
function ${list}() { return [(self + 1) % nodes] }
function onRound() { for (const id of ${list}()) send(id, ${name}, null) }`
  const digestWith = (text: string): string => digestOf(play(scenarioOf({ nodes: 4, code: { text } }), 3))
  expect(digestWith(textWith('neighbours', 'topology'))).toBe(digestWith(textWith('others', 'what')))
})

/** Returns the share of nodes that lack n0's rumour at the start of each round, until all have it. */
function uninformedShares(nodes: number, seed: number, params: object): number[] {
  const timing = { ticksPerRound: 3, latencyMinTicks: 1, latencyMaxTicks: 1 }
  const given = { feedback: false, k: 100, ...timing, ...params }
  // The validation of test scenarios knows only small clusters.
  const scenario = { ...scenarioOf({ protocol: 'rumour', seed, params: given }), nodes }
  const engine = createUntracedEngine({ scenario })
  const shares = [1 - 1 / nodes]
  while (shares.at(-1) !== 0 && shares.length < 2000) {
    engine.run(shares.length * timing.ticksPerRound)
    const left = engine.hosts.filter(
      (host) => (host?.memory() as RumourState | undefined)?.phase === SUSCEPTIBLE,
    )
    shares.push(left.length / nodes)
  }
  return shares
}

slowTest.each([
  ['pull', (p: number) => p * p],
  ['push', (p: number) => p * Math.exp(-(1 - p))],
])('with %s, the uninformed share follows its recurrence in every round', (exchange, next) => {
  const nodes = 4000
  const shares = uninformedShares(nodes, 1, { exchange })
  expect(shares.at(-1)).toBe(0)
  for (const [round, p] of shares.slice(0, -1).entries()) {
    // Each of the np uninformed nodes stays so with probability q, almost independently.
    const q = next(p) / p
    const deviation = Math.sqrt((p * q * (1 - q)) / nodes)
    expect(Math.abs((shares[round + 1] as number) - next(p))).toBeLessThan(4 * deviation + 1 / nodes)
  }
})

describe('the mean spread time of push', { timeout: TIMEOUT_MS }, () => {
  const TRIALS = 20
  const meanRounds = (topology: string, nodes: number): number =>
    Array.from(
      { length: TRIALS },
      (_, seed) => uninformedShares(nodes, seed, { topology }).length - 1,
    ).reduce((sum, rounds) => sum + rounds / TRIALS, 0)

  // The first hop takes one round and each further one two on average. A ring has two fronts.
  slowTest.each([32, 128])('is 2n − 3 on a line and about n on a ring of %i', (nodes) => {
    expect(Math.abs(meanRounds('line', nodes) / (2 * nodes - 3) - 1)).toBeLessThan(0.1)
    expect(Math.abs(meanRounds('ring', nodes) / nodes - 1)).toBeLessThan(0.1)
  })

  slowTest('grows like √n on a grid', () => {
    const exponent = Math.log(meanRounds('grid', 1024) / meanRounds('grid', 64)) / Math.log(16)
    expect(Math.abs(exponent - 0.5)).toBeLessThan(0.05)
  })

  slowTest.each([64, 1024])('is log₂ n + ln n + O(1) on the full graph of %i (Pittel 1987)', (nodes) => {
    const constant = meanRounds('full', nodes) - Math.log2(nodes) - Math.log(nodes)
    expect(Math.abs(constant - 1.2)).toBeLessThan(1)
  })

  slowTest('grows like log n on a grid with random links', () => {
    const perDoubling = (nodes: number): number => meanRounds('grid-random', nodes) / Math.log2(nodes)
    expect(Math.abs(perDoubling(1024) / perDoubling(64) - 1)).toBeLessThan(0.15)
  })
})

slowTest.each(SPARSE)(
  'the T_fail that the form suggests causes no false positive in the topology %s',
  (topology) => {
    for (const nodes of [6, 12, 36]) {
      const base = scenarioOf({ nodes, params: { topology } })
      const scenario = withTimeoutRounds(base, safeTimeoutRounds(base))
      const events = clusterEventsOf(traceOf(scenario, play(scenario, 400)))
      expect(
        events.map(({ kind }) => kind),
        `${nodes} nodes`,
      ).toEqual(['agreed'])
    }
  },
  TIMEOUT_MS,
)
