/** Golden belief changes of Redis Cluster and SWIM, the two protocols that gossip about failures. */
import { test } from 'vitest'
import { BELIEFS } from '../../src/sim/core/members/belief.ts'
import { digestOf, hear, play, scenarioOf } from '../support/play.ts'
import { expectGolden } from './golden-file.ts'

const ACTIONS = [
  { at: 45, kind: 'kill', node: 2 },
  { at: 120, kind: 'offset', node: 1, aheadMs: 1200, forTicks: 30 },
  { at: 190, kind: 'restart', node: 2, memory: true },
  { at: 230, kind: 'partition', members: '0,1', forTicks: 90 },
  { at: 380, kind: 'freeze', node: 3, forTicks: 70 },
  { at: 480, kind: 'garble', from: '0-5', to: '0-5', percent: 20, forTicks: 60 },
  { at: 560, kind: 'leave', node: 4 },
  { at: 600, kind: 'remove', node: 4, by: 0 },
  { at: 640, kind: 'restart', node: 4 },
]

const RUNS = {
  'redis, a short time-out': { protocol: 'redis', params: { nodeTimeoutMs: 1000 } },
  'redis, a long round': {
    protocol: 'redis',
    params: { nodeTimeoutMs: 1500, roundMs: 1000, ticksPerRound: 40 },
  },
  'swim, the paper': { protocol: 'swim', params: { updatesPerMessage: 2, awareness: true } },
  'swim, memberlist': {
    protocol: 'swim',
    params: { dialect: 'memberlist', pushPullMs: 2000, gossipToDeadMs: 900 },
  },
  'swim, serf': {
    protocol: 'swim',
    params: {
      dialect: 'serf',
      reconnectMs: 700,
      reconnectTimeoutMs: 4000,
      deadReclaimMs: 500,
      tcpPing: false,
    },
  },
}

test.each(Object.entries(RUNS))('%s: the belief changes match the golden file', (name, raw) => {
  const scenario = scenarioOf({ nodes: 6, seed: 5, actions: ACTIONS, ...raw })
  const rounds = play(scenario, Math.ceil(800 / scenario.params.ticksPerRound))
  const judged: string[] = []
  hear(rounds, {
    judge: (tick, observer, subject, _from, to) =>
      judged.push(`tick ${tick}: n${observer} believes n${subject} ${BELIEFS[to]}`),
  })
  expectGolden(`detector-${name.replace(/\W+/g, '-')}`, `digest ${digestOf(rounds)}\n${judged.join('\n')}\n`)
})
