/**
 * The real systems whose timeouts can be compared: each one's defaults, the parameter to vary, and its
 * configuration syntax. A system's own defaults are listed even where ours differ.
 */
import type { Params } from '../../../sim/core/parameter.ts'

export interface System {
  /** The product's name, which is not translated. */
  readonly name: string
  readonly protocol: string
  readonly params: Params
  /** The parameter to vary, and its values. */
  readonly knob: string
  readonly values: readonly number[]
  /** The system's default, which is one of `values`. */
  readonly shipped: number
  /** Returns the configuration lines that set the value. */
  write(value: number): string
}

/** DefaultLANConfig and DefaultWANConfig in memberlist's config.go. Consul and Serf use them unchanged. */
const LAN = { roundMs: 1000, probeTimeoutMs: 500, gossipIntervalMs: 200, gossipNodes: 3 }
const WAN = {
  roundMs: 5000,
  probeTimeoutMs: 3000,
  gossipIntervalMs: 500,
  gossipNodes: 4,
  gossipToDeadMs: 60_000,
  pushPullMs: 60_000,
}
const LOCAL = {
  roundMs: 1000,
  probeTimeoutMs: 200,
  indirectChecks: 1,
  retransmitMult: 2,
  gossipIntervalMs: 100,
  gossipToDeadMs: 15_000,
  pushPullMs: 15_000,
}

const suspicion = { protocol: 'swim', knob: 'suspicionMult' }

export const SYSTEMS: readonly System[] = [
  {
    ...suspicion,
    name: 'Consul LAN',
    params: { ...LAN, dialect: 'serf' },
    values: [2, 3, 4, 6, 8],
    shipped: 4,
    write: (value) =>
      `gossip_lan {\n  probe_interval = "1s"\n  probe_timeout  = "500ms"\n  suspicion_mult = ${value}\n}`,
  },
  {
    ...suspicion,
    name: 'Consul WAN',
    params: { ...WAN, dialect: 'serf' },
    values: [3, 4, 6, 8],
    shipped: 6,
    write: (value) =>
      `gossip_wan {\n  probe_interval = "5s"\n  probe_timeout  = "3s"\n  suspicion_mult = ${value}\n}`,
  },
  {
    ...suspicion,
    name: 'memberlist LAN',
    params: { ...LAN, dialect: 'memberlist' },
    values: [2, 3, 4, 6, 8],
    shipped: 4,
    write: (value) => `config := memberlist.DefaultLANConfig()\nconfig.SuspicionMult = ${value}`,
  },
  {
    ...suspicion,
    name: 'memberlist WAN',
    params: { ...WAN, dialect: 'memberlist' },
    values: [3, 4, 6, 8],
    shipped: 6,
    write: (value) => `config := memberlist.DefaultWANConfig()\nconfig.SuspicionMult = ${value}`,
  },
  {
    ...suspicion,
    name: 'memberlist local',
    params: { ...LOCAL, dialect: 'memberlist' },
    values: [2, 3, 4, 6],
    shipped: 3,
    write: (value) => `config := memberlist.DefaultLocalConfig()\nconfig.SuspicionMult = ${value}`,
  },
  {
    ...suspicion,
    name: 'Serf',
    params: { ...LAN, dialect: 'serf' },
    values: [2, 3, 4, 6, 8],
    shipped: 4,
    write: (value) =>
      `config := serf.DefaultConfig()\nconfig.MemberlistConfig = memberlist.DefaultLANConfig()\nconfig.MemberlistConfig.SuspicionMult = ${value}`,
  },
  {
    name: 'Cassandra',
    protocol: 'phi',
    params: { form: 'cassandra', roundMs: 1000, window: 1000 },
    knob: 'threshold',
    values: [5, 8, 10, 12],
    shipped: 8,
    write: (value) => `# cassandra.yaml\nphi_convict_threshold: ${value}`,
  },
  {
    name: 'Pekko',
    protocol: 'phi',
    params: { carrier: 'direct', roundMs: 1000, window: 1000 },
    knob: 'pauseMs',
    values: [1000, 3000, 5000, 10_000],
    shipped: 3000,
    write: (value) =>
      `pekko.cluster.failure-detector {\n  threshold = 8.0\n  acceptable-heartbeat-pause = ${value / 1000} s\n}`,
  },
  {
    name: 'Redis Cluster',
    protocol: 'redis',
    params: { roundMs: 1000 },
    knob: 'nodeTimeoutMs',
    values: [2000, 5000, 15_000, 30_000],
    shipped: 15_000,
    write: (value) => `# redis.conf\ncluster-node-timeout ${value}`,
  },
]
