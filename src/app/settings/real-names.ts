/** The parameters' names in real systems, so that operators recognise their own settings. */
import type { Params } from '../../core/parameter.ts'

type Names = Readonly<Record<string, string>>

/** Consul's and Serf's name where they have one, else memberlist's. */
const MEMBERLIST: Names = {
  roundMs: 'probe_interval',
  probeTimeoutMs: 'probe_timeout',
  indirectChecks: 'IndirectChecks',
  suspicionMult: 'suspicion_mult',
  suspicionMaxMult: 'SuspicionMaxTimeoutMult',
  awarenessMax: 'AwarenessMaxMultiplier',
  retransmitMult: 'retransmit_mult',
  gossipIntervalMs: 'gossip_interval',
  gossipNodes: 'gossip_nodes',
  gossipToDeadMs: 'GossipToTheDeadTime',
  pushPullMs: 'PushPullInterval',
  deadReclaimMs: 'DeadNodeReclaimTime',
  reconnectMs: 'reconnect_interval',
  reconnectTimeoutMs: 'reconnect_timeout',
}

/** By variant of φ. */
const PHI: Readonly<Record<string, Names>> = {
  pekko: {
    roundMs: 'heartbeat-interval',
    threshold: 'threshold',
    window: 'max-sample-size',
    minSdMs: 'min-std-deviation',
    pauseMs: 'acceptable-heartbeat-pause',
    estimateMs: 'heartbeat-interval',
  },
  cassandra: { threshold: 'phi_convict_threshold' },
  chitchat: {
    threshold: 'phi_threshold',
    window: 'sampling_window_size',
    maxIntervalMs: 'max_interval',
    estimateMs: 'initial_interval',
  },
}

/** Returns a parameter's name in the system being modelled, if it has one. */
export function realName(protocol: string, parameter: string, values: Params): string | undefined {
  if (protocol === 'swim' && values.dialect !== 'paper') return MEMBERLIST[parameter]
  return protocol === 'phi' ? PHI[String(values.form)]?.[parameter] : undefined
}
