/** The names of message kinds and stamps, in English. Loaded with the opening page. */

import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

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

/** For cards and labels, whose width the full name would double. */
export const enShortKinds: ByName<string> = {
  push: 'push',
  fail: 'FAIL',
  'ping-req': 'ping-req',
  'push-pull': 'push-pull',
}

/** The name of a stamp, by the kind of value that the protocol keeps per member. */
export const enStamps = ({ number, seconds }: Format) => ({
  timestamp: { name: 'timestamp', of: (ms: number): string => `timestamp ${seconds(ms)}` },
  heartbeat: { name: 'heartbeat', of: (count: number): string => `heartbeat ${number(count)}` },
  incarnation: { name: 'incarnation number', of: (count: number): string => `incarnation ${number(count)}` },
  rumour: { name: 'rumour', of: (count: number): string => `rumour ${number(count)}` },
  number: { name: 'value', of: (value: number): string => `value ${number(value)}` },
  age: { name: 'age', of: (age: number): string => `age ${number(age)}` },
})
