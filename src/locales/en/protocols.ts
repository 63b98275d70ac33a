/** How each protocol works, for the settings dialog and the side panel, in English. */
import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { Format } from '../format.ts'
import type { ByName, ProtocolText } from '../types.ts'

export const enProtocols: ByName<ProtocolText> = {
  timestamps: {
    sentence:
      'Each node puts its own clock time into its member list and gossips the list. The newer timestamp wins.',
    watch:
      'Kill a node and watch its timestamp age. Then lower T_fail until there are false positives, or skew a clock.',
  },
  rumour: {
    sentence:
      'A node that hears a rumour sends it to random nodes. It stops after too many of them already knew it.',
    source: 'A. Demers and others: Epidemic Algorithms for Replicated Database Maintenance, 1987.',
    watch:
      'Follow n0’s rumour. Some nodes may never hear it: the residue. Raise the persistence: fewer are left out, but it takes more messages. This protocol does not detect failures.',
    presets: {
      table1: 'push, feedback, counter',
      table2: 'push, no feedback, probability',
      table3: 'pull, feedback, counter',
    },
  },
  heartbeats: {
    sentence:
      'Each node increments its own heartbeat counter and gossips all counters. A member whose counter does not increase for too long is stale.',
    source: 'R. van Renesse, Y. Minsky, M. Hayden: A Gossip-Style Failure Detection Service, 1998.',
    watch:
      'Kill a node, then switch off “Withhold failed members”: the dead node keeps coming back from other lists.',
    presets: { withheld: 'Failed members withheld', zombies: 'Failed members gossiped' },
  },
  phi: {
    sentence:
      'Each node learns the usual interval between heartbeats. The longer a member is silent, the higher its suspicion level φ.',
    source:
      'N. Hayashibara, X. Défago, R. Yared, T. Katayama: The φ Accrual Failure Detector, 2004; Apache Pekko, Apache Cassandra, chitchat.',
    watch:
      'Kill a node in each implementation: the same threshold of 8 gives three detection times. Then raise the latency: φ adapts.',
    presets: { pekko: 'Pekko', cassandra: 'Cassandra', chitchat: 'chitchat' },
    models: [
      [
        'Pekko',
        'The heartbeats and reachability gossip of Pekko 2.0. The leader, downing and the split brain resolver are left out.',
      ],
      [
        'Cassandra',
        'The gossiper and failure detector of the development branch after 5.0. Application state, the gossip of a shutdown, gossip to the metadata service and the reset of a restarted member’s intervals are left out.',
      ],
      [
        'chitchat',
        'The gossip and failure detector of version 0.10. Application state is left out, and a restarted node keeps its identity.',
      ],
    ],
  },
  redis: {
    sentence:
      'A node that does not answer a ping within the node timeout is suspected (PFAIL). It is declared dead (FAIL) once most masters suspect it.',
    source: 'Redis Cluster, as in Redis 8 and 7.0.',
    watch:
      'Kill a node: suspicions add up to a majority. Then partition off a minority: it suspects all others, but can declare none dead.',
    presets: { standard: 'Redis defaults', impatient: 'Timeout 2 s' },
    models: [
      ['Redis Cluster', 'Version 8, or 7.0, with every node a master. Replicas and failover are left out.'],
    ],
  },
  'all-to-all': {
    sentence:
      'Every round, each node sends a heartbeat to every other node. A member that is silent for too long is stale.',
    source: 'The usual baseline, as in R. van Renesse and others, 1998.',
    watch:
      'Kill a node: all others detect it at once. Then double the number of nodes and compare the messages.',
  },
  ring: {
    sentence:
      'Each node sends heartbeats to its successor and monitors its predecessor. If the predecessor is silent, it tells all others.',
    source: 'A classic design; here a node can refute its own failure.',
    watch: 'It needs the fewest messages. Kill two neighbours, or raise the latency of a single link.',
  },
  central: {
    sentence: 'Every node sends heartbeats to n0. n0 alone decides who has failed, and tells the others.',
    source: 'The usual design of load balancers and primary nodes.',
    watch: 'It is cheap and fast. Then kill n0: failures are no longer detected.',
  },
  swim: {
    sentence:
      'Each round, a node pings one member. If neither a direct nor an indirect ping is answered, the member is suspected. If it does not refute that in time, it is declared dead.',
    source:
      'A. Das, I. Gupta, A. Motivala: SWIM, 2002; hashicorp/memberlist, and hashicorp/serf, which Consul runs too; A. Dadgar, J. Phillips, J. Currey: Lifeguard, 2018.',
    watch:
      'Kill a node: it is suspected first and declared dead later. Then pause one for a short time: when it resumes, it refutes the suspicion with a new incarnation number.',
    presets: {
      paper: 'SWIM paper',
      'round-robin': 'Round-robin',
      lan: 'memberlist, LAN',
      wan: 'memberlist, WAN',
      local: 'memberlist, local',
      serf: 'Serf',
      'no-lifeguard': 'memberlist without Lifeguard',
      consul: 'Consul, LAN',
      'consul-wan': 'Consul, WAN',
      nomad: 'Nomad',
      loki: 'Loki, Mimir',
      alertmanager: 'Alertmanager',
    },
    models: [
      [
        'memberlist',
        'Version 0.6. Encryption, compression and application messages are left out. A new node retries its seed nodes until it has met them all.',
      ],
      [
        'Serf',
        'Version 0.10: memberlist with reconnection, force-leave and the vote on name conflicts. Events, other queries and snapshots are left out.',
      ],
      [
        'Consul, Nomad',
        'The default settings of Consul 1.x and Nomad 2.0, on Serf without the vote. Raft, the catalog, health checks and Nomad’s client heartbeats are left out.',
      ],
      [
        'Loki, Mimir',
        'The defaults of dskit (August 2026), which both use: memberlist over TCP. The hash ring, its heartbeats, zones and the new name after a restart are left out.',
      ],
      [
        'Alertmanager',
        'Version 0.34: memberlist, with all failed peers retried every 10 s. Silences, notifications, the DNS refresh and the new name after a restart are left out.',
      ],
    ],
  },
  'anti-entropy': {
    sentence:
      'Each node holds a replica of three keys and compares it with a random node’s every round. The newer version wins. A digest exchange compares versions before it sends values.',
    source: 'A. Demers and others: Epidemic Algorithms for Replicated Database Maintenance, 1987.',
    watch:
      'Select a node and write or delete a key. Then cut a node off for longer than tombstones are kept: the deleted key comes back. This protocol does not detect failures.',
  },
  'push-sum': {
    sentence:
      'Every round, each node sends half of its sum and weight to a random node. Sum divided by weight tends to the mean of all values.',
    source: 'D. Kempe, A. Dobra, J. Gehrke: Gossip-Based Computation of Aggregate Information, 2003.',
    watch:
      'Watch the estimates agree while the totals stay the same. Then drop an early message: they agree on a wrong value. This protocol does not detect failures.',
  },
  'peer-sampling': {
    sentence:
      'Each node knows only a few members, its partial view, and exchanges part of that view with one of them every round.',
    source:
      'M. Jelasity, S. Voulgaris, R. Guerraoui, A.-M. Kermarrec, M. van Steen: Gossip-based Peer Sampling, 2007.',
    watch:
      'With 64 nodes, watch the ring melt into a random graph. Then kill some nodes, and compare how soon each policy drops the links to them. This protocol does not detect failures.',
  },
  own: {
    sentence: 'You define its messages, parameters and script in the Code view.',
    watch: 'Do all nodes discover each other? What happens when a node is killed?',
    source: 'You. It is stored in this browser and in saved runs.',
  },
}

/** `timeout` is the protocol's own: T_fail, the node timeout or the shortest suspicion timeout. */
type Account = (params: Params, timeout: string) => string

/** The side panel's account of each protocol. It must be true of the run's own settings. */
export const enIntro = ({ number, duration }: Format) => {
  const peers = ({ spread, topology = 'full', fanout = 1 }: Params): string => {
    const peer = topology === 'full' ? 'peer' : 'neighbour'
    if (spread === 'broadcast') return topology === 'full' ? 'every live peer' : 'every neighbour'
    return fanout === 1 ? `one random ${peer}` : `up to ${number(Number(fanout))} random ${peer}s`
  }
  const exchanges = (what: string, params: Params): string => {
    if (params.exchange === 'pull') return `fetches the ${what} of ${peers(params)}`
    if (params.exchange === 'push-pull') return `swaps its ${what} with ${peers(params)}`
    if (params.exchange === 'digest') return `compares the versions in its ${what} with ${peers(params)}`
    return `sends its ${what} to ${peers(params)}`
  }
  const undetected = 'Failures are not detected.'
  const dropped: ByName<string> = {
    blind: 'random entries',
    healer: 'its oldest entries',
    swapper: 'first what it last offered',
  }
  const accounts: ByName<Account> = {
    timestamps: (params, timeout) =>
      `Every round, each node stamps its own entry with the time and ${exchanges('member list', params)}${params.spread === 'gossip' ? ': that is gossip' : ''}. For each member, the newer timestamp wins.${params.spread === 'relay' ? ` A node that learns something relays its list at once to ${peers({ ...params, spread: 'broadcast' })}.` : ''} A member whose timestamp is more than ${timeout} old is ${params.tCleanupMs === params.tFailMs ? 'removed' : 'marked stale'}.`,
    heartbeats: (params, timeout) =>
      `Every round, each node adds one to its own heartbeat counter and ${exchanges('member list', params)}. For each member, the higher counter wins. A member whose counter has not grown for ${timeout} is marked stale.`,
    swim: ({ indirectChecks, suspicion, dynamicSuspicion }, timeout) =>
      [
        'Every round, each node pings one member.',
        Number(indirectChecks) > 0 &&
          `Without an ack, it asks up to ${number(Number(indirectChecks))} more to try.`,
        suspicion
          ? `If no ack comes, it suspects the member and tells the others by gossip. A member that does not refute this is declared dead after ${dynamicSuspicion ? 'at least ' : ''}${timeout}.`
          : 'If no ack comes, it declares the member dead and tells the others by gossip.',
      ]
        .filter(Boolean)
        .join(' '),
    phi: ({ carrier, threshold }) =>
      `Every round, each node raises its heartbeat and ${carrier === 'gossip' ? 'gossips it' : 'exchanges it directly with other members'}. A node learns how often a member’s heartbeats usually arrive. The longer one is overdue, the higher the suspicion level φ. Above ${number(Number(threshold))}, the member is taken to have failed.`,
    redis: (_params, timeout) =>
      `Nodes ping each other, and gossip about other members in their pings and acks (PONG). A member that leaves a ping unanswered for ${timeout} is suspected (PFAIL). Once a majority suspects it, it is declared failed (FAIL) and all nodes are told.`,
    rumour: (params) =>
      [
        'n0 starts with a rumour.',
        params.exchange === 'pull'
          ? `Every round, each node asks ${peers(params)} for it, and those that are spreading it reply.`
          : `Every round, each node that is spreading it tells ${peers(params)}.`,
        `A node stops ${params.interest === 'coin' ? `with a chance of 1 in ${params.k} after each contact` : `after ${params.k} ${params.k === 1 ? 'contact' : 'contacts in a row'}`}${params.feedback ? ' that already knew it' : ''}, so some may never hear it.`,
        undetected,
      ].join(' '),
    'all-to-all': (_params, timeout) =>
      `Every round, each node sends a heartbeat to every other node. Each node judges by itself. A member that has been silent for ${timeout} is marked stale.`,
    ring: ({ watchers }, timeout) =>
      `Every round, each node sends a heartbeat to the next ${watchers === 1 ? 'node' : `${watchers} nodes`} in the ring. A node whose predecessor has been silent for ${timeout} declares it dead. It then tells all the others.`,
    central: (_params, timeout) =>
      `Every round, each node sends a request with its heartbeat to the monitor, n0, which replies with its member list. n0 declares a member dead after ${timeout} of silence, and the others learn that from its list. Nobody watches n0.`,
    'anti-entropy': (params) =>
      `Every round, each node ${exchanges('replica', params)}. For each key, the newer version wins. A delete spreads as a tombstone, which is dropped after ${duration(Number(params.tombstoneMs))}. ${undetected}`,
    'push-sum': (params) =>
      `Each node starts with its own value as its sum, and a weight of 1. Every round it sends half of both to ${peers(params)}, which adds them to its own. Sum divided by weight tends to the mean of all values. ${undetected}`,
    'peer-sampling': ({ viewSize, exchange, policy }) =>
      `Each node knows at most ${number(Number(viewSize))} others: its partial view. Every round, it offers one of them a new entry for itself${Number(viewSize) < 4 ? '' : ' and part of its view'}${exchange === 'push' ? '' : ', and gets an offer back'}. Entries age with each exchange, and a view that is too long drops ${dropped[String(policy)]}. ${undetected}`,
  }
  return {
    heading: 'How this protocol works',
    accounts,
    learnMore: 'Learn more in a two-minute lesson:',
    lesson: 'How fast gossip spreads',
  }
}
