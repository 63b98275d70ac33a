/** The settings form, and the label and hint of every parameter, in English. */

import type { Format } from '../format.ts'
import type { ByName, ParameterText } from '../types.ts'

export const enSettings = ({ number, plural }: Format) => ({
  settings: {
    lead: 'New settings start a new run, with the same faults unless the protocol or size changes. Undo returns to the current run.',
    /** The notice about the settings that have changed along with the protocol or the size. */
    switched: {
      changed: (label: string, value: string, old: string): string => `${label}: now ${value}, was ${old}.`,
      replaced: (label: string, value: string, oldLabel: string, old: string): string =>
        `${label} ${value} replaces ${oldLabel} ${old}.`,
      added: (label: string, value: string): string => `${label}: now ${value}.`,
      latency: 'Latency',
    },
    protocol: 'Protocol',
    watch: 'Try',
    source: 'Source',
    presets: 'Presets',
    steadyLoss: {
      label: 'Loss from the start',
      hint: 'The percentage of messages lost throughout the run. A new value replaces the Loss slider’s changes.',
    },
    cluster: 'Cluster',
    messages: 'Network',
    network: 'More: rounds, clocks',
    /** `product` shows the factors of the minimum suspicion timeout. `most` is null unless confirmations shorten it. */
    suspected: (nodes: number, product: string, least: string, most: string | null): string =>
      `${product} = ${least} with ${number(nodes)} ${plural(nodes, 'node', 'nodes')}${most === null ? '' : `, up to ${most} until others confirm it`}`,
    retransmitted: (nodes: number, times: number): string =>
      `${number(times)} times with ${number(nodes)} ${plural(nodes, 'node', 'nodes')}`,
    models: 'What the presets model',
    anotherSeed: 'Another random seed',
    memory: (megabytes: number): string => `Needs about ${number(megabytes)} MB of memory.`,
    large: 'Above 256 nodes the page records what all nodes believe about one member, once a round.',
    raiseTimeout: (rounds: number, now: number): string =>
      `Raise the timeout from ${number(now)} to ${number(rounds)} rounds. With this many nodes, a shorter timeout causes false positives.`,
    slowTopology: (ms: number, rounds: number): string =>
      `Updates cross this topology slowly, so healthy nodes may be marked stale. A timeout of ${number(ms / 1000)} s (${number(rounds)} rounds) makes that rare.`,
    smallView: (minimum: number): string =>
      `An offer holds only its sender, so the views never mix. Choose ${number(minimum)} or more.`,
    startAcquainted:
      'Start with all nodes knowing each other. Otherwise thousands join at once, which can exhaust the memory.',
    swimMemory: 'Faults can take five times the memory, and far more when thousands fail at once.',
    /** Asks before a link or file is opened. */
    needsMemory: (nodes: number, megabytes: number): string =>
      `The run that you are opening has ${number(nodes)} nodes and needs about ${number(megabytes)} MB of memory.`,
    openAnyway: 'Open it',
    /** Lists the scheduled faults that the new settings would drop. */
    goes: (actions: string): string => `The new run drops ${actions}. Undo returns to this one.`,
    dropped: {
      calls: (count: number): string => (count === 1 ? 'a chosen call' : `${number(count)} chosen calls`),
      actions: (count: number): string => `${number(count)} scheduled actions`,
      quote: (action: string): string => `“${action}”`,
    },
    apply: 'Start new run',
    /** Replaces `apply` while the run starts. */
    starting: 'Starting …',
    cancel: 'Cancel',
    rounds: (rounds: number): string => `${number(rounds)} ${plural(rounds, 'round', 'rounds')}`,
    on: 'on',
    off: 'off',
  },
  units: {
    count: '',
    ms: 's',
    ticks: 'ticks',
    member: '',
    percent: '%',
    ppt: '%',
    bit: '',
    message: '',
  } as Readonly<Record<string, string>>,
})

/** By parameter name. */
export const enParameters: ByName<ParameterText> = {
  nodes: { label: 'Nodes', hint: 'At most 10,000. Some settings allow fewer.' },
  loss: { label: 'Loss', hint: 'The percentage of messages lost throughout the run.' },
  seed: { label: 'Random seed', hint: 'The same random seed gives the same run.' },
  roundMs: { label: 'Round', hint: 'How often a node gossips, in the cluster’s time.' },
  ticksPerRound: {
    label: 'Ticks per round',
    hint: 'The resolution of time. A message takes at least one tick.',
  },
  stagger: { label: 'Staggered rounds', hint: 'Nodes start their rounds at different moments.' },
  latencyMinTicks: { label: 'Minimum latency', hint: 'The shortest time a message takes.' },
  latencyMaxTicks: { label: 'Maximum latency', hint: 'The longest time a message takes.' },
  seeds: {
    label: 'Seed nodes',
    hint: 'How many members a new node knows at the start. A single seed node knows nobody itself.',
  },
  spread: {
    label: 'Spread by',
    hint: 'Gossip sends to a few random members each round, broadcast to all that are believed alive. Relay gossips, and also sends to all whenever a node learns something.',
  },
  exchange: {
    label: 'Exchange',
    hint: 'Which way the data goes.',
    choiceHints: {
      push: 'In push a node sends its own.',
      pull: 'In pull a node asks for its peer’s.',
      'push-pull': 'In push-pull both nodes send theirs.',
      digest: 'A digest has only versions, and the entries that differ follow.',
    },
  },
  fanout: { label: 'Fanout', hint: 'How many members a node contacts each round.' },
  topology: {
    label: 'Topology',
    hint: 'A node picks its partners among its neighbours. On the full graph, every node is a neighbour.',
  },
  maxFutureMs: {
    label: 'Maximum clock lead',
    hint: 'Timestamps further ahead of the node’s clock are rejected. 0: no limit.',
  },
  snapshot: {
    label: 'Snapshot replies',
    hint: 'A reply carries the state at the start of the round, as assumed in the papers.',
  },
  feedback: {
    label: 'Feedback',
    hint: 'The receiver reports whether the rumour was new. If off, every contact counts as useless.',
  },
  interest: {
    label: 'Stop spreading',
    hint: 'After k useless contacts in a row, or with probability 1/k after each useless one.',
  },
  k: {
    label: 'Persistence (k)',
    hint: 'How many useless contacts it takes for a node to stop. Higher: fewer nodes miss the rumour, but it takes more messages.',
  },
  viewSize: {
    label: 'View size',
    hint: 'How many members a node knows at most. It offers half as many, itself included, so views below 4 never mix.',
  },
  policy: {
    label: 'Policy',
    hint: 'What a full view drops: random entries (blind), the oldest (healer), or those just offered (swapper).',
  },
  overlay: { label: 'Starting overlay', hint: 'Who knows whom before the first round.' },
  tombstoneMs: {
    label: 'Tombstone lifetime',
    hint: 'Counted from the delete. A replica that is out of reach for longer brings the key back.',
  },
  nodeTimeoutMs: {
    label: 'Timeout (cluster-node-timeout)',
    hint: 'A member that does not answer a ping for this long is suspected.',
  },
  tFailMs: {
    label: 'Timeout (T_fail)',
    hint: 'A member not heard from for this long is marked stale. With ring heartbeats or a central monitor it is declared dead.',
  },
  tCleanupMs: {
    label: 'Removed after (T_cleanup)',
    hint: 'Counted from the last heartbeat: a member not heard from for this long is removed. If your course counts from the end of T_fail, add T_fail.',
  },
  watchers: {
    label: 'Watchers per node (k)',
    hint: 'Each node sends its heartbeat to this many successors, which watch it.',
  },
  repair: {
    label: 'Repair the ring',
    hint: 'Dead members are skipped, so their neighbours get new watchers. If off, k + 1 adjacent crashes leave one undetected.',
  },
  withhold: {
    label: 'Withhold failed members',
    hint: 'Stale members are left out of messages. If off, removed members can come back from other lists.',
  },
  generation: {
    label: 'Continue counter after restart',
    hint: 'A restarted node takes its counter from the clock. If off, it starts at zero and is ignored until it has caught up.',
  },
  form: {
    label: 'Implementation',
    hint: 'Pekko assumes normally distributed intervals, Cassandra and chitchat exponential ones.',
  },
  carrier: {
    label: 'Heartbeats sent',
    hint: 'In gossiped lists of counters, or directly each round.',
  },
  monitors: {
    label: 'Monitors per member',
    hint: 'As in Pekko, each node requests heartbeats from this many members and gossips which are unreachable. With 0, every node sends its heartbeat to all.',
  },
  threshold: { label: 'φ threshold', hint: 'A member is marked stale when φ reaches this value.' },
  window: { label: 'Window', hint: 'The number of recent intervals used to compute φ.' },
  estimateMs: {
    label: 'First estimate',
    hint: 'The assumed interval before any was measured. chitchat counts it five times.',
  },
  maxIntervalMs: {
    label: 'Longest interval',
    hint: 'Longer intervals are ignored. Cassandra and chitchat only.',
  },
  graceMs: {
    label: 'Grace period',
    hint: 'A stale member is removed after this time, and left out of messages after half of it. chitchat only.',
  },
  quarantineMs: {
    label: 'Quarantine',
    hint: 'All messages about a removed member are ignored for this long. Cassandra only.',
  },
  seedGossip: {
    label: 'Extra gossip to a seed node',
    hint: 'As in Cassandra and chitchat, a round sometimes also contacts a seed node, so that separate groups merge.',
  },
  digestExchange: {
    label: 'Digest exchange',
    hint: 'As in Cassandra and chitchat, gossip takes three messages. If off, whole lists are sent in two.',
  },
  rememberRemoved: {
    label: 'Remember removed members',
    hint: 'Only a newer heartbeat brings a removed member back, as in chitchat since March 2025.',
  },
  redisVersion: {
    label: 'Version',
    hint: 'Redis 8 gossips which members an operator removed (CLUSTER FORGET). In 7.0, every node must be told.',
  },
  minSdMs: {
    label: 'Minimum standard deviation',
    hint: 'Lower bound for the measured deviation. Pekko only.',
  },
  pauseMs: { label: 'Acceptable pause', hint: 'Extra silence that is tolerated. Pekko only.' },
  dialect: {
    label: 'Implementation',
    hint: 'The SWIM paper, the memberlist library, or Serf, which also tries to reach failed members again.',
  },
  probeTimeoutMs: {
    label: 'Ping timeout',
    hint: 'If there is no ack by then, other members are asked to ping it (indirect probe).',
  },
  indirectChecks: {
    label: 'Indirect probes (k)',
    hint: 'How many members are asked to ping a member that did not answer.',
  },
  targets: {
    label: 'Ping targets',
    hint: 'Random, or round-robin in an order that is shuffled after each pass.',
  },
  suspicion: {
    label: 'Suspicion',
    hint: 'A member that does not answer is suspected first and can refute that. If off, it is declared dead at once.',
  },
  suspicionMult: {
    label: 'Suspicion multiplier',
    hint: 'Suspicion timeout = multiplier × f × round. f is log₁₀(nodes), at least 1; in the SWIM paper ln(nodes + 1), rounded up.',
  },
  awareness: {
    label: 'Local health (LHA-Probe)',
    hint: 'A node that misses replies assumes that it is slow itself, and waits longer.',
  },
  awarenessMax: {
    label: 'Maximum health score',
    hint: 'Upper limit of the local health score. Higher means less healthy.',
  },
  dynamicSuspicion: {
    label: 'Dynamic suspicion timeout (LHA-Suspicion)',
    hint: 'The timeout starts long and shrinks each time another node confirms the suspicion.',
  },
  suspicionMaxMult: {
    label: 'Maximum suspicion multiplier',
    hint: 'Longest suspicion timeout, as a multiple of the shortest.',
  },
  buddy: {
    label: 'Buddy system',
    hint: 'A ping tells a suspected member about the suspicion, so that it can refute it at once.',
  },
  retransmitMult: {
    label: 'Retransmit multiplier (λ)',
    hint: 'Each update is sent λ × log(nodes + 1) times, with the logarithm rounded up.',
  },
  updatesPerMessage: {
    label: 'Updates per message',
    hint: 'Maximum number. 0: as many as fit in 1400 bytes.',
  },
  gossipIntervalMs: {
    label: 'Gossip interval',
    hint: 'How often updates are sent on their own, besides being piggybacked on pings. 0: never.',
  },
  gossipNodes: { label: 'Gossip nodes', hint: 'How many members receive each gossip.' },
  gossipToDeadMs: {
    label: 'Gossip to dead members for',
    hint: 'They stay in the list for this long, so that they can refute their death.',
  },
  pushPullMs: {
    label: 'Push-pull interval',
    hint: 'How often a node exchanges its full member list with another. 0: never.',
  },
  deadReclaimMs: {
    label: 'Dead node reclaim time',
    hint: 'This long after a member is declared dead, a process at another address can take its name. 0: never.',
  },
  tcpPing: {
    label: 'TCP fallback ping',
    hint: 'A member that does not answer a UDP ping is also pinged over TCP.',
  },
  reconnectMs: {
    label: 'Reconnect interval',
    hint: 'How often a node tries to reach failed members again. 0: never.',
  },
  tcpPackets: {
    label: 'All packets over TCP',
    hint: 'As in Loki and Mimir, every ping, ack and gossip message opens a TCP connection.',
  },
  rejoinMs: {
    label: 'Rejoin interval',
    hint: 'How often a node joins its seed nodes again, as Loki and Mimir can. This heals a long partition. 0: never.',
  },
  reconnectAll: {
    label: 'Reconnect to all failed members',
    hint: 'As in Alertmanager. Serf tries one at a time, and only sometimes.',
  },
  leftTimeoutMs: {
    label: 'Gossip members that left for',
    hint: 'Push-pull tells nodes that missed a leave for this long, so that they do not consider the member failed.',
  },
  reapLeft: {
    label: 'Forget members that left',
    hint: 'They are forgotten when dead members would be, as in memberlist since 0.3.1. Otherwise they count towards the cluster size for ever.',
  },
  conflictVote: {
    label: 'Vote on name conflicts',
    hint: 'Of two processes with one name, the one with fewer votes exits. Consul and Nomad switch this off.',
  },
  coordinates: {
    label: 'Network coordinates',
    hint: 'Each ack carries 130 more bytes. Failure detection is not affected.',
  },
  reconnectTimeoutMs: {
    label: 'Reconnect timeout',
    hint: 'After this, a failed member is no longer contacted.',
  },
  freshAddress: {
    label: 'New address after a restart',
    hint: 'A restarted node gets a new address, as containers do.',
  },
  acquainted: {
    label: 'All members known at the start',
    hint: 'All nodes have each other in their lists when the run begins, and none has to join.',
  },
}
