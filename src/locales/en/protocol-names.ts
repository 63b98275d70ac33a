/** Names of protocols, message kinds, parameter choices and stamps, in English. Loaded with the opening page. */

import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const enProtocolNames: ByName<string> = {
  timestamps: 'timestamps',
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

export const enMessageKinds: ByName<string> = {
  push: 'member list (push)',
  request: 'request',
  reply: 'reply',
  rumour: 'rumour',
  news: 'feedback: new',
  known: 'feedback: already known',
  beat: 'heartbeat',
  meet: 'MEET',
  fail: 'FAIL',
  hello: 'join message',
  gone: 'failure notice',
  back: 'alive notice',
  farewell: 'leave notice',
  echo: 'echo',
  'echo-reply': 'echo reply',
  'beat-request': 'heartbeat request',
  'beat-reply': 'heartbeat reply',
  'reply-ack': 'ack of a reply',
  removal: 'removal notice',
  ping: 'ping',
  'ping-req': 'ping request (ping-req)',
  ack: 'ack',
  nack: 'nack',
  gossip: 'gossip',
  'push-pull': 'full member list (push-pull)',
  'push-pull-reply': 'push-pull reply',
  vote: 'vote on a name',
  entries: 'entries',
  digest: 'digest',
  share: 'share',
  offer: 'offer',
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

/** The name of a stamp, by the kind of value that the protocol keeps per member. */
export const enStamps = ({ number, seconds }: Format) => ({
  timestamp: { name: 'timestamp', of: (ms: number): string => `timestamp ${seconds(ms)}` },
  heartbeat: { name: 'heartbeat', of: (count: number): string => `heartbeat ${number(count)}` },
  incarnation: { name: 'incarnation number', of: (count: number): string => `incarnation ${number(count)}` },
  rumour: { name: 'rumour', of: (count: number): string => `rumour ${number(count)}` },
  age: { name: 'age', of: (age: number): string => `age ${number(age)}` },
})
