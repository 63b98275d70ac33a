/**
 * The real systems that the timeout advisor knows: the preset that models each, the settings that it exposes,
 * and the alternatives worth trying. Defaults come from the presets.
 */
import { parametersOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import { type Params, readParams } from '../../../sim/core/parameters/parameter.ts'
import type { Registry } from '../../../sim/core/scenario.ts'

/** The values of a system's settings, by the simulator's parameter names. */
export type Settings = Readonly<Record<string, number>>

export interface Setting {
  /** The name in the system's configuration. */
  readonly key: string
  /** The simulator's parameter. */
  readonly param: string
  readonly unit: 'ms' | 'count' | 'decimal'
  readonly minimum: number
  readonly maximum: number
  /** Advice never changes it. Most of these are for what the trials lack, such as a partition or a restart. */
  readonly isUnmeasured?: boolean
}

export interface System {
  /** The product's name. It is not translated, and plans contain it. */
  readonly name: string
  /** Its name on the command line. */
  readonly id: string
  readonly protocol: string
  readonly preset: string
  /** The defaults in which the system differs from its preset. */
  readonly defaults?: Settings
  readonly settings: readonly Setting[]
  /** The parameter that sets the timeout; null if the system exposes none. */
  readonly timeoutParam: string | null
  /** A first guess at the value of `timeoutParam` that outlasts a pause. */
  outlast?(pauseMs: number, current: Settings, nodes: number): number
  /** Changes to other settings that are worth a try. */
  variants?(current: Settings): readonly Settings[]
}

const LONGEST_MS = 1_000_000_000

function time(key: string, param: string, minimum = 0, maximum = LONGEST_MS): Setting {
  return { key, param, unit: 'ms', minimum, maximum }
}

function count(key: string, param: string, minimum: number, maximum: number): Setting {
  return { key, param, unit: 'count', minimum, maximum }
}

const unmeasured = (setting: Setting): Setting => ({ ...setting, isUnmeasured: true })
const period = (key: string): Setting => time(key, 'roundMs', 10, 60_000)
const probeTimeout = (key: string): Setting => time(key, 'probeTimeoutMs', 1, 60_000)

/** Consul and memberlist's Go API expose the same six settings. */
function memberlistSettings(keyOf: (snakeCase: string) => string): readonly Setting[] {
  return [
    period(keyOf('probe_interval')),
    probeTimeout(keyOf('probe_timeout')),
    count(keyOf('suspicion_mult'), 'suspicionMult', 1, 100),
    count(keyOf('retransmit_mult'), 'retransmitMult', 1, 100),
    time(keyOf('gossip_interval'), 'gossipIntervalMs'),
    count(keyOf('gossip_nodes'), 'gossipNodes', 1, 64),
  ]
}

/** The shortest suspicion is the multiplier times this many probe intervals: log10 n, rounded down. */
function suspicionScale(nodes: number): number {
  return nodes >= 1000 ? 3 : nodes >= 100 ? 2 : nodes >= 32 ? 1.5 : 1
}

const MEMBERLIST = {
  protocol: 'swim',
  timeoutParam: 'suspicionMult',
  outlast: (pauseMs: number, { roundMs = 1 }: Settings, nodes: number) =>
    pauseMs / roundMs / suspicionScale(nodes),
  variants: ({ roundMs = 0, probeTimeoutMs = 0 }: Settings) => [
    { roundMs: 2 * roundMs, probeTimeoutMs: 2 * probeTimeoutMs },
  ],
}
const CONSUL = { ...MEMBERLIST, settings: memberlistSettings((key) => key) }
const GO = {
  ...MEMBERLIST,
  settings: [
    ...memberlistSettings((key) => key.replace(/(?:^|_)(.)/g, (_, first: string) => first.toUpperCase())),
    ...[
      count('IndirectChecks', 'indirectChecks', 0, 16),
      count('SuspicionMaxTimeoutMult', 'suspicionMaxMult', 1, 100),
      count('AwarenessMaxMultiplier', 'awarenessMax', 1, 64),
      time('PushPullInterval', 'pushPullMs'),
      time('GossipToTheDeadTime', 'gossipToDeadMs'),
    ].map(unmeasured),
  ],
}
/** Grafana's databases share these settings through a library, dskit. */
const DSKIT = {
  protocol: 'swim',
  preset: 'loki',
  settings: [
    count('retransmit_factor', 'retransmitMult', 1, 100),
    time('gossip_interval', 'gossipIntervalMs'),
    count('gossip_nodes', 'gossipNodes', 1, 64),
    unmeasured(time('pull_push_interval', 'pushPullMs')),
    unmeasured(time('gossip_to_dead_nodes_time', 'gossipToDeadMs')),
    unmeasured(time('dead_node_reclaim_time', 'deadReclaimMs')),
    unmeasured(time('rejoin_interval', 'rejoinMs')),
  ],
  // The probe times and the suspicion are fixed. Faster gossip only helps a refutation to arrive in time.
  timeoutParam: null,
  variants: ({
    retransmitMult = 0,
    gossipIntervalMs = 0,
    gossipNodes = 0,
  }: Settings): readonly Settings[] => [
    { retransmitMult: 2 * retransmitMult },
    { gossipNodes: 2 * gossipNodes },
    { gossipIntervalMs: Math.ceil(gossipIntervalMs / 2) },
  ],
}
const PEKKO = {
  protocol: 'phi',
  preset: 'pekko',
  settings: [
    period('heartbeat-interval'),
    { ...count('threshold', 'threshold', 1, 100), unit: 'decimal' as const },
    time('acceptable-heartbeat-pause', 'pauseMs', 0, 1_000_000),
    time('min-std-deviation', 'minSdMs', 1, 1_000_000),
    unmeasured(count('max-sample-size', 'window', 2, 1000)),
    unmeasured(count('monitored-by-nr-of-members', 'monitors', 1, 256)),
  ],
  timeoutParam: 'pauseMs',
  outlast: (pauseMs: number) => pauseMs + 1000,
  variants: ({ threshold = 0 }: Settings) => [{ threshold: threshold + 4 }],
}

export const SYSTEMS: readonly [System, ...System[]] = [
  { ...CONSUL, name: 'Consul LAN', id: 'consul', preset: 'consul' },
  { ...CONSUL, name: 'Consul WAN', id: 'consul-wan', preset: 'consul-wan' },
  { ...DSKIT, name: 'Loki / Mimir', id: 'loki' },
  {
    ...DSKIT,
    name: 'Tempo',
    id: 'tempo',
    defaults: { retransmitMult: 2, gossipIntervalMs: 1000, gossipNodes: 2 },
  },
  {
    name: 'Alertmanager',
    id: 'alertmanager',
    protocol: 'swim',
    preset: 'alertmanager',
    settings: [
      period('probe-interval'),
      probeTimeout('probe-timeout'),
      time('gossip-interval', 'gossipIntervalMs'),
      unmeasured(time('pushpull-interval', 'pushPullMs')),
      unmeasured(time('reconnect-interval', 'reconnectMs')),
      unmeasured(time('reconnect-timeout', 'reconnectTimeoutMs', 1)),
    ],
    timeoutParam: 'roundMs',
    // Its suspicion multiplier is fixed at 4.
    outlast: (pauseMs, _, nodes) => pauseMs / 4 / suspicionScale(nodes),
    variants: ({ roundMs = 0, probeTimeoutMs = 0 }) => [
      { roundMs: 2 * roundMs, probeTimeoutMs: 2 * probeTimeoutMs },
    ],
  },
  {
    name: 'Cassandra',
    id: 'cassandra',
    protocol: 'phi',
    preset: 'cassandra',
    // Cassandra does not start with a threshold outside this range.
    settings: [{ ...count('phi_convict_threshold', 'threshold', 5, 16), unit: 'decimal' }],
    timeoutParam: 'threshold',
    // With a heartbeat each second, φ rises by one every 2.3 s.
    outlast: (pauseMs) => 2 + pauseMs / 2300,
  },
  {
    name: 'Redis Cluster',
    id: 'redis',
    protocol: 'redis',
    preset: 'standard',
    settings: [time('cluster-node-timeout', 'nodeTimeoutMs', 100)],
    timeoutParam: 'nodeTimeoutMs',
    outlast: (pauseMs) => pauseMs + 1000,
  },
  { ...PEKKO, name: 'Pekko', id: 'pekko' },
  { ...PEKKO, name: 'Akka', id: 'akka' },
  { ...GO, name: 'memberlist LAN', id: 'memberlist', preset: 'lan' },
  { ...GO, name: 'memberlist WAN', id: 'memberlist-wan', preset: 'wan' },
  { ...GO, name: 'memberlist local', id: 'memberlist-local', preset: 'local' },
  { ...GO, name: 'Serf', id: 'serf', preset: 'serf' },
]

/** Returns all parameters of the system's preset. */
export function presetParams({ protocol, preset, defaults }: System, { protocols }: Registry): Params {
  const declaration = protocols.find(({ name }) => name === protocol)
  const given = declaration?.presets?.find(({ name }) => name === preset)?.params
  const params = declaration && given && readParams(parametersOf(declaration), { ...given, ...defaults })
  if (!params?.ok) throw new Error(`${protocol} has no valid preset ${preset}`)
  return params.value
}

/** Picks the system's settings from a scenario's parameters. */
export function settingsIn({ settings }: System, params: Params): Settings {
  return Object.fromEntries(settings.map(({ param }) => [param, Number(params[param])]))
}

export function defaultSettings(system: System, registry: Registry): Settings {
  return settingsIn(system, presetParams(system, registry))
}

/** Returns the settings whose values differ. */
export function changedSettings({ settings }: System, from: Settings, to: Settings): readonly Setting[] {
  return settings.filter(({ param }) => from[param] !== to[param])
}
