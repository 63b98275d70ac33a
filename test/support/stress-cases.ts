/** Short runs with few nodes, short timeouts and many faults, which exercise rare rules. */
import { createRng } from '../../src/sim/core/math/rng.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { scenarioOf } from './play.ts'

type Raw = Readonly<Record<string, unknown>>
/** A fault on a node, with a second node if it needs one. `at` is relative to the fault's start. */
type TraceOperation = (
  node: number,
  other: number,
  ticks: number,
) => readonly (Raw & { readonly at?: number })[]

export const STRESS_TICKS = 300
const BLOWS = 10

const away =
  (kind: string, memory: boolean): TraceOperation =>
  (node, _, at) => [
    { kind, node },
    { at, kind: 'restart', node, memory },
  ]
const nameConflict =
  (shared: string): TraceOperation =>
  (node, other, ticks) => [
    { kind: 'conflict', node, other, shared, running: true },
    { at: 2 * ticks, kind: 'restart', node, memory: ticks % 2 === 0 },
  ]
const removal: TraceOperation = (node, by, at) => [
  { kind: 'kill', node },
  { at, kind: 'remove', node, by },
  { at: at + 25, kind: 'restart', node, memory: at % 2 === 0 },
]
const island: TraceOperation = (node, through, forTicks) => [
  { kind: 'partition', members: `${node}`, forTicks },
  { at: forTicks + 15, kind: 'join', node, through, running: true },
]
const freeze: TraceOperation = (node, _, forTicks) => [{ kind: 'freeze', node, forTicks }]
const loss: TraceOperation = (_, __, forTicks) => [{ kind: 'loss', percent: 45, forTicks }]
const offset =
  (msPerTick: number): TraceOperation =>
  (node, _, forTicks) => [{ kind: 'offset', node, aheadMs: msPerTick * forTicks, forTicks }]

const STRESS_CASES: Readonly<Record<string, readonly TraceOperation[]>> = {
  deaths: [away('kill', false), away('kill', true), freeze, loss],
  operators: [
    removal,
    away('leave', false),
    island,
    (node, by) => [{ kind: 'remove', node, by }],
    away('leave', true),
    (node, through) => [{ kind: 'join', node, through }],
  ],
  links: [
    loss,
    (node, other, forTicks) => [{ kind: 'partition', members: `${node},${other}`, forTicks }],
    (from, to, forTicks) => [{ kind: 'one-way', from, to, forTicks }],
    (_, __, forTicks) => [{ kind: 'reorder', percent: 50, ticks: 15, forTicks }],
    (_, __, forTicks) => [{ kind: 'duplicates', percent: 50, forTicks }],
  ],
  clocks: [
    offset(100),
    offset(-100),
    (node, _, forTicks) => [{ kind: 'drift', node, ppt: 333, forTicks }],
    away('kill', true),
    (node, _, forTicks) => [{ kind: 'slow', node, every: 7, forTicks }],
  ],
  garbling: [(_, __, forTicks) => [{ kind: 'garble', percent: 30, forTicks }], removal, freeze],
  namesakes: [nameConflict('name'), nameConflict('address'), away('kill', true), away('leave', false)],
}

const STRESS_CASE_NAMES = Object.keys(STRESS_CASES)

/**
 * Builds a scenario from a sequence of faults, with seeded targets and times. A tick is 100 ms by default.
 */
function stressCase(name: string, protocol: string, params: Raw, seed: number, nodes = 5): Scenario {
  const operations = STRESS_CASES[name] ?? []
  const { below } = createRng(seed, 0, 0, name)
  const actions = Array.from({ length: BLOWS }, (_, nth) => {
    const [tick, node] = [22 * nth + below(30), below(nodes)]
    const other = (node + 1 + below(nodes - 1)) % nodes
    const operation = operations[nth % operations.length] as TraceOperation
    return operation(node, other, 1 + below(90)).map((action) => ({ ...action, at: tick + (action.at ?? 0) }))
  }).flat()
  const timeBase = { roundMs: 1000, ticksPerRound: 10, latencyMinTicks: 1, latencyMaxTicks: 2 }
  return scenarioOf({ protocol, nodes, seed, params: { ...timeBase, ...params }, actions })
}

const SOON = { tFailMs: 2500 }
const WARY = { tFailMs: 2000, maxFutureMs: 1000, stagger: true }
const MEMBERLIST = { dialect: 'memberlist', suspicionMaxMult: 2, gossipToDeadMs: 2000, pushPullMs: 4000 }
const SERF = { ...MEMBERLIST, dialect: 'serf', suspicionMult: 1, reconnectMs: 1500, reconnectTimeoutMs: 4000 }
const LIFEGUARD = {
  awareness: true,
  awarenessMax: 2,
  dynamicSuspicion: true,
  suspicionMaxMult: 2,
  buddy: true,
}
const PHI = { threshold: 2, window: 4, pauseMs: 200, graceMs: 4000, quarantineMs: 3000 }
const BASELINE = { plain: SOON, wary: WARY, hasty: { tFailMs: 1000 } }

/** For each protocol, settings that together cover all of its options. */
export const VARIANTS = {
  timestamps: {
    push: SOON,
    pull: { ...SOON, exchange: 'pull', fanout: 2 },
    'wary pull of snapshots': { ...WARY, exchange: 'pull', snapshot: true },
    'wary push-pull': { ...WARY, exchange: 'push-pull' },
    'push-pull of snapshots': { ...SOON, exchange: 'push-pull', snapshot: true, seeds: 2 },
    broadcast: { tFailMs: 1100, spread: 'broadcast' },
  },
  heartbeats: {
    plain: SOON,
    zombies: { ...SOON, withhold: false, fanout: 2 },
    'wary generations': { ...WARY, generation: true },
  },
  swim: {
    paper: { suspicionMult: 1 },
    'paper without suspicion': {
      suspicion: false,
      targets: 'round-robin',
      acquainted: true,
      pushPullMs: 5000,
    },
    'paper with Lifeguard': { ...LIFEGUARD, suspicionMult: 1, targets: 'round-robin', updatesPerMessage: 2 },
    memberlist: { ...MEMBERLIST, acquainted: true },
    'memberlist that moves': { ...MEMBERLIST, suspicionMult: 1, freshAddress: true, deadReclaimMs: 500 },
    'bare memberlist': { ...MEMBERLIST, suspicionMult: 2, awareness: false, buddy: false, tcpPing: false },
    serf: { ...SERF, acquainted: true, stagger: true },
    'serf that moves': { ...SERF, freshAddress: true, indirectChecks: 0 },
    dskit: { ...MEMBERLIST, suspicionMult: 1, tcpPackets: true, rejoinMs: 3000, latencyMaxTicks: 1 },
    alertmanager: { ...SERF, reconnectAll: true, leftTimeoutMs: 0 },
  },
  phi: {
    pekko: PHI,
    'direct pekko': { ...PHI, carrier: 'direct', exchange: 'push', maxFutureMs: 1000 },
    cassandra: { ...PHI, form: 'cassandra', threshold: 1 },
    'wary cassandra': { ...PHI, form: 'cassandra', threshold: 1, maxFutureMs: 1000, stagger: true },
    chitchat: { ...PHI, form: 'chitchat', estimateMs: 1000, maxIntervalMs: 2000 },
  },
  redis: {
    plain: { nodeTimeoutMs: 2000 },
    hasty: { nodeTimeoutMs: 800, stagger: true },
    fine: { nodeTimeoutMs: 1600, ticksPerRound: 25 },
    '7.0': { nodeTimeoutMs: 2000, redisVersion: 'v7.0' },
  },
  rumour: {
    push: { k: 4 },
    blind: { feedback: false, interest: 'coin', k: 5 },
    pull: { exchange: 'pull', stagger: true },
    'pull by coin': { exchange: 'pull', interest: 'coin' },
  },
  'all-to-all': BASELINE,
  ring: BASELINE,
  central: BASELINE,
} satisfies Record<string, Record<string, Raw>>

/** Returns every combination of a protocol variant and a fault sequence. */
export function stressCasesOf(protocol: keyof typeof VARIANTS) {
  return Object.entries<Raw>(VARIANTS[protocol]).flatMap(([variant, params], nth) =>
    STRESS_CASE_NAMES.map((name) => ({
      name: `${variant}, ${name}`,
      scenario: () => stressCase(name, protocol, params, nth + 1, 5 + (nth % 2)),
    })),
  )
}
