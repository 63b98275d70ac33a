/** Names of protocols and parameter choices, in English. */

import type { ByName } from '../types.ts'

export const enProtocolNames: ByName<string> = {
  timestamps: 'timestamps',
  /** An entry of the menu, and no protocol. */
  original: 'the original system',
  rumour: 'rumour mongering',
  heartbeats: 'heartbeat counters',
  phi: 'phi accrual',
  redis: 'Redis Cluster',
  'all-to-all': 'all-to-all heartbeats',
  ring: 'ring heartbeats',
  central: 'central monitor',
  swim: 'SWIM',
  'anti-entropy': 'anti-entropy',
  'push-sum': 'push-sum',
  'peer-sampling': 'peer sampling',
  own: 'My own protocol',
}

/** By parameter name, then by choice. */
export const enChoices: ByName<ByName<string>> = {
  transport: {
    both: 'all messages',
    datagrams: 'UDP messages',
    streams: 'TCP messages',
  },
  spread: {
    gossip: 'gossip',
    broadcast: 'broadcast',
    relay: 'relay',
  },
  exchange: {
    push: 'push',
    pull: 'pull',
    'push-pull': 'push-pull',
    digest: 'digest',
  },
  topology: {
    full: 'full graph',
    ring: 'ring',
    line: 'line',
    grid: 'grid',
    'grid-random': 'grid + random links',
    subnets: 'two subnets',
  },
  policy: { blind: 'blind', healer: 'healer', swapper: 'swapper' },
  overlay: { ring: 'ring lattice', star: 'star', random: 'random' },
  interest: {
    counter: 'stop by counter',
    coin: 'stop at random',
  },
  form: {
    pekko: 'Pekko',
    cassandra: 'Cassandra',
    chitchat: 'chitchat',
  },
  carrier: {
    gossip: 'by gossip',
    direct: 'directly',
  },
  redisVersion: { v8: 'version 8', 'v7.0': 'version 7.0' },
  dialect: {
    paper: 'SWIM paper',
    memberlist: 'memberlist',
    serf: 'Serf',
  },
  targets: {
    random: 'random targets',
    'round-robin': 'round-robin',
  },
}
