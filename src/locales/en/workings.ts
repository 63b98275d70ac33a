/** The line under a run's name in a race, in English. */
import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const enWorkings = ({ number }: Format) => {
  const calls =
    (what: string) =>
    ({ exchange, fanout = 1, spread, topology = 'full' }: Params): string => {
      const peer = topology === 'full' ? 'peer' : 'neighbour'
      const some = fanout === 1 ? `1 ${peer}` : `${fanout} ${peer}s`
      const peers = spread === 'broadcast' ? `every ${peer}` : some
      const relay = spread === 'relay' ? ', and relays news to all' : ''
      if (exchange === 'pull') return `asks ${peers} for its ${what}${relay}`
      if (exchange === 'digest') return `compares versions with ${peers}`
      return `${exchange === 'push-pull' ? `swaps its ${what} with` : `sends its ${what} to`} ${peers}${relay}`
    }
  const dropped: ByName<string> = {
    blind: 'random entries',
    healer: 'its oldest entries',
    swapper: 'what it has just offered',
  }
  /** What a node does in each round, by protocol. */
  const sends: ByName<(params: Params) => string> = {
    timestamps: calls('list'),
    heartbeats: calls('list'),
    phi: (params) => (params.carrier === 'gossip' ? calls('list')(params) : 'exchanges heartbeats directly'),
    swim: () => 'pings 1 peer',
    redis: () => 'pings its peers',
    'all-to-all': () => 'sends a heartbeat to all',
    ring: () => 'sends heartbeats along the ring',
    central: () => 'reports to the monitor',
    rumour: calls('rumour'),
    'anti-entropy': calls('data'),
    'peer-sampling': calls('view'),
  }
  /** How a node gives a member up, by protocol, if not simply after a silence. */
  const waits: ByName<(timeout: string, params: Params) => string> = {
    swim: (timeout, { suspicion }) =>
      suspicion ? `suspects a member for ${timeout} first` : 'gives up after one probe',
    phi: (threshold) => `gives up when φ passes ${threshold}`,
    redis: (timeout) => `suspects after ${timeout}, and a majority decides`,
  }
  return {
    sends,
    waits,
    silence: (timeout: string): string => `gives up after ${timeout} without news`,
    loss: (percent: number): string =>
      percent === 0 ? 'every message arrives' : `${number(percent)}% of the messages are lost`,
    furtherLoss: (percent: number): string => `${number(percent)}% loss, and the loss that you added`,
    policy: (policy: string): string => `a full view drops ${dropped[policy]}`,
    seed: 'the same settings, with its own random choices',
    original: 'Gossip to 1 peer; on news, UpdateMemberList to all',
    script: 'runs a script',
    relays: 'relays news to all',
    joined: (sends: string, waits: string): string => `${sends}; ${waits}`,
  }
}
