/** The side panel's account of how each protocol works, in English. It must be true of the run's own settings. */
import type { Params } from '../../sim/core/parameter.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

/** `timeout` is the protocol's own: T_fail, the node timeout or the shortest suspicion timeout. */
type Account = (params: Params, timeout: string) => string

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
      `Every round, each node stamps its own entry with the time and ${exchanges('member list', params)}${params.spread === 'gossip' ? ': that is gossip' : ''}. For each member, the newer timestamp wins. A member whose timestamp is more than ${timeout} old is marked stale.`,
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
          ? `Every round, each node asks ${peers(params)} for it, and infected nodes reply.`
          : `Every round, each infected node tells ${peers(params)}.`,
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
    newHere: 'New here? Start with this two-minute lesson:',
    lesson: 'How fast gossip spreads',
  }
}
