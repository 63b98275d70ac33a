/** The parameters and presets of all SWIM dialects. */
import {
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
  ROUND_MS,
  type SettingsOf,
  TICKS_PER_ROUND,
} from '../../core/parameters/cluster-parameters.ts'
import {
  choice,
  type NumberParameter,
  number,
  onOrOff,
  type Params,
  valueIn,
} from '../../core/parameters/parameter.ts'

const LONGEST_MS = 1_000_000_000

/** A default value, or a function of the earlier parameters. */
type Default = NumberParameter['default']

function count<Name extends string>(
  name: Name,
  defaultValue: Default,
  minimum: number,
  maximum: number,
): NumberParameter<Name> {
  return number(name, { unit: 'count', default: defaultValue, minimum, maximum })
}

function time<Name extends string>(name: Name, defaultValue: Default, minimum = 0): NumberParameter<Name> {
  return number(name, { unit: 'ms', default: defaultValue, minimum, maximum: LONGEST_MS })
}

const DIALECT = choice('dialect', ['paper', 'memberlist', 'serf'], { default: 'paper' })
/** The protocol period; memberlist calls it the probe interval. */
const PERIOD = { ...ROUND_MS, default: 1000 }
const SUSPICION = onOrOff('suspicion', { default: true })
const AWARENESS = onOrOff('awareness', { default: isMemberlist })
/** Half the period, as in memberlist. Lifeguard's paper needs less, for its nacks: see limits.ts. */
const PROBE_TIMEOUT = time('probeTimeoutMs', probeTimeoutMs, 1)
const DYNAMIC_SUSPICION = onOrOff('dynamicSuspicion', { default: isMemberlist, applies: isSuspecting })
// Zero switches gossip off.
const GOSSIP_INTERVAL = time('gossipIntervalMs', (earlier) =>
  isMemberlist(earlier) ? Math.max(1, Math.floor(valueIn(earlier, PERIOD) / 5)) : 0,
)

function probeTimeoutMs(earlier: Params): number {
  const isShort = valueIn(earlier, AWARENESS) && !isMemberlist(earlier)
  return Math.floor((valueIn(earlier, PERIOD) * (isShort ? 4 : 5)) / 10)
}

/** True for Serf too, which builds on memberlist. */
function isMemberlist(earlier: Params): boolean {
  return valueIn(earlier, DIALECT) !== 'paper'
}

function isSerf(earlier: Params): boolean {
  return valueIn(earlier, DIALECT) === 'serf'
}

function isSuspecting(earlier: Params): boolean {
  return valueIn(earlier, SUSPICION)
}

/** A default that differs between the paper and memberlist. */
function either(paper: number, memberlist: number): (earlier: Params) => number {
  return (earlier) => (isMemberlist(earlier) ? memberlist : paper)
}

/**
 * A period must fit a direct and then an indirect round trip, so the default latency is lower than in
 * protocols that await no reply.
 */
export const SWIM_PARAMETERS = [
  DIALECT,
  PERIOD,
  count('indirectChecks', 3, 0, 16),
  choice('targets', ['random', 'round-robin'], {
    default: (earlier) => (isMemberlist(earlier) ? 'round-robin' : 'random'),
  }),
  SUSPICION,
  { ...count('suspicionMult', either(3, 4), 1, 100), applies: isSuspecting },
  AWARENESS,
  PROBE_TIMEOUT,
  {
    ...count('awarenessMax', 8, 1, 64),
    applies: (earlier: Params) => valueIn(earlier, AWARENESS),
    rare: true,
  },
  DYNAMIC_SUSPICION,
  {
    ...count('suspicionMaxMult', 6, 1, 100),
    rare: true,
    applies: (earlier: Params) => isSuspecting(earlier) && valueIn(earlier, DYNAMIC_SUSPICION),
  },
  onOrOff('buddy', { default: isMemberlist, applies: isSuspecting }),
  count('retransmitMult', either(3, 4), 1, 100),
  // Zero means as many as fit a datagram.
  { ...count('updatesPerMessage', either(6, 0), 0, 64), rare: true },
  GOSSIP_INTERVAL,
  { ...count('gossipNodes', 3, 1, 64), applies: (earlier: Params) => valueIn(earlier, GOSSIP_INTERVAL) > 0 },
  { ...time('gossipToDeadMs', 30_000), applies: isMemberlist, rare: true },
  // memberlist has reaped the members that left since 0.3.1.
  onOrOff('reapLeft', { default: isMemberlist, applies: isMemberlist, rare: true }),
  // Zero switches it off.
  time('pushPullMs', either(0, 30_000)),
  { ...time('deadReclaimMs', 0), applies: isMemberlist, rare: true },
  onOrOff('freshAddress', { default: false, applies: isMemberlist, rare: true }),
  // dskit's transport, which opens a TCP connection for every packet.
  onOrOff('tcpPackets', { default: false, applies: isMemberlist, rare: true }),
  onOrOff('tcpPing', {
    default: isMemberlist,
    applies: (earlier) => isMemberlist(earlier) && !earlier.tcpPackets,
  }),
  // dskit's rejoin_interval. Zero switches it off.
  {
    ...time('rejoinMs', 0),
    applies: (earlier: Params) => valueIn(earlier, DIALECT) === 'memberlist',
    rare: true,
  },
  // Zero switches it off.
  { ...time('reconnectMs', (earlier) => (isSerf(earlier) ? 30_000 : 0)), applies: isSerf },
  { ...time('reconnectTimeoutMs', 86_400_000, 1), applies: isSerf, rare: true },
  onOrOff('reconnectAll', { default: false, applies: isSerf, rare: true }),
  // Serf's tombstone_timeout. With zero, a member that left is gossiped only until memberlist reaps it.
  {
    ...time('leftTimeoutMs', (earlier) => (isSerf(earlier) ? 86_400_000 : 0)),
    applies: isSerf,
    rare: true,
  },
  onOrOff('conflictVote', { default: isSerf, applies: isSerf, rare: true }),
  // Network coordinates only add to the size of an ack.
  onOrOff('coordinates', { default: isSerf, applies: isSerf, rare: true }),
  { ...onOrOff('acquainted', { default: false }), rare: true },
  { ...TICKS_PER_ROUND, default: 20 },
  { ...LATENCY_MIN_TICKS, default: 1 },
  {
    ...LATENCY_MAX_TICKS,
    default: (earlier: Params) => Math.max(2, valueIn(earlier, LATENCY_MIN_TICKS)),
  },
]

export type SwimSettings = SettingsOf<typeof SWIM_PARAMETERS>

/** Whether every packet is a TCP connection. */
export function usesTcpPackets({ dialect, tcpPackets }: SwimSettings): boolean {
  return tcpPackets && dialect !== 'paper'
}

// Presets: the paper's settings, memberlist's (config.go), and those of the systems built on memberlist.

const memberlist = { dialect: 'memberlist' }
const WAN = {
  roundMs: 5000,
  probeTimeoutMs: 3000,
  suspicionMult: 6,
  gossipIntervalMs: 500,
  gossipNodes: 4,
  gossipToDeadMs: 60_000,
  pushPullMs: 60_000,
}
const HOUR_MS = 3_600_000
/** Consul and Nomad run Serf without its vote on name conflicts, and retry failed members for longer. */
const HASHICORP = { dialect: 'serf', conflictVote: false, reconnectTimeoutMs: 72 * HOUR_MS }
const CONSUL = { ...HASHICORP, deadReclaimMs: 30_000 }

/** Tells the presets' systems apart by what their operators cannot configure. */
export function swimSystemOf(params: SwimSettings): string | null {
  const hasLifeguard = params.suspicion && params.awareness && params.dynamicSuspicion && params.buddy
  if (!isMemberlist(params) || !hasLifeguard || params.targets === 'random') return null
  if (!isSerf(params)) return params.tcpPackets ? 'Loki / Mimir / Tempo' : 'memberlist'
  if (params.tcpPackets) return null
  if (params.reconnectAll) return params.conflictVote ? null : 'Alertmanager'
  if (params.conflictVote) return 'Serf'
  const isWan = params.gossipToDeadMs === WAN.gossipToDeadMs
  if (params.deadReclaimMs === CONSUL.deadReclaimMs) return isWan ? 'Consul WAN' : 'Consul LAN'
  return isWan ? 'Nomad' : 'Serf'
}

export const SWIM_PRESETS: readonly { readonly name: string; readonly params: Params }[] = [
  { name: 'paper', params: {} },
  { name: 'round-robin', params: { targets: 'round-robin' } },
  { name: 'lan', params: memberlist },
  { name: 'wan', params: { ...memberlist, ...WAN } },
  {
    name: 'local',
    params: {
      ...memberlist,
      probeTimeoutMs: 200,
      indirectChecks: 1,
      suspicionMult: 3,
      retransmitMult: 2,
      gossipIntervalMs: 100,
      gossipToDeadMs: 15_000,
      pushPullMs: 15_000,
    },
  },
  { name: 'serf', params: { dialect: 'serf' } },
  {
    name: 'no-lifeguard',
    params: { ...memberlist, awareness: false, dynamicSuspicion: false, buddy: false },
  },
  { name: 'consul', params: CONSUL },
  { name: 'consul-wan', params: { ...CONSUL, ...WAN, gossipNodes: 3 } },
  { name: 'nomad', params: { ...HASHICORP, ...WAN } },
  {
    name: 'loki',
    params: {
      ...memberlist,
      roundMs: 5000,
      probeTimeoutMs: 2000,
      gossipIntervalMs: 200,
      tcpPackets: true,
      tcpPing: false,
      ticksPerRound: 100,
    },
  },
  // Alertmanager retries all failed peers at once. It has no vote, coordinates or list of members that left.
  {
    name: 'alertmanager',
    params: {
      dialect: 'serf',
      pushPullMs: 60_000,
      reconnectMs: 10_000,
      reconnectTimeoutMs: 6 * HOUR_MS,
      reconnectAll: true,
      leftTimeoutMs: 0,
      conflictVote: false,
      coordinates: false,
    },
  },
]
