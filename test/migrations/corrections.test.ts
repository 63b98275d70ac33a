/** Which runs of edition 8 say that they may have changed. test/published checks that against stored digests. */
import { expect, test } from 'vitest'
import { mayDifferSince } from '../../src/migrations/corrections.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { protocolListingOf } from '../support/listings.ts'
import { scenarioOf } from '../support/play.ts'

const act = (kind: string, node: number, at = 400) => ({ at, kind, node })
const join = { ...act('join', 7, 300), through: 1 }
const split = { at: 400, kind: 'partition', members: '0-3' }
const opening = { exchange: 'push-pull', tFailMs: 2000 }
const scripted = (protocol: string) => ({ protocol, code: { text: protocolListingOf(protocol).text } })
const scenarioWith = (raw: object) => scenarioOf({ nodes: 8, ...raw })

test.each([
  ['a dead seed node', { actions: [act('kill', 0)] }],
  ['a dead n3, which is a seed node of the first three', { actions: [act('kill', 3)] }],
  ['a partition', { protocol: 'heartbeats', actions: [split] }],
  ['a timeout that can remove a seed node by chance', { params: { tFailMs: 1000 } }],
  ['a seed node that φ never hears of', { protocol: 'phi', actions: [act('kill', 0, 0)] }],
  [
    'a restart of φ beside a dead seed node',
    { protocol: 'phi', actions: [act('kill', 0), act('restart', 5)] },
  ],
  ['a new watcher', { protocol: 'ring', actions: [act('kill', 2), act('restart', 3)] }],
  ['a monitor that forgets a joiner', { protocol: 'central', actions: [join, act('restart', 0)] }],
  ['a ping that Redis may lose', { protocol: 'redis', actions: [split] }],
  ['a restart of Redis', { protocol: 'redis', actions: [act('restart', 5)] }],
  ['a restart of a script based on Redis', { ...scripted('redis'), actions: [act('restart', 5)] }],
])('a run with %s may differ, but only if it is older than edition 9', (_, raw) => {
  const scenario = scenarioWith(raw)
  expect([7, 8, RULES_EDITION].map((rules) => mayDifferSince(rules, scenario))).toEqual([true, true, false])
})

test.each([
  ['no fault', {}],
  [
    'the opening settings and a dead node that is no seed',
    { nodes: 5, params: opening, actions: [act('kill', 4)] },
  ],
  ['such a node restarted', { protocol: 'heartbeats', actions: [act('kill', 5), act('restart', 5, 900)] }],
  ['a topology', { params: { topology: 'grid' }, actions: [act('kill', 0)] }],
  ['broadcast', { params: { spread: 'broadcast' }, actions: [act('kill', 0)] }],
  ['a script on every node', { ...scripted('timestamps'), actions: [act('kill', 0)] }],
  ['a seed node that φ has known', { protocol: 'phi', actions: [act('kill', 0), act('restart', 0, 900)] }],
  ['Cassandra', { protocol: 'phi', params: { form: 'cassandra' }, actions: [act('kill', 0, 0)] }],
  ['kills in a ring', { protocol: 'ring', actions: [act('kill', 2), act('kill', 3)] }],
  ['a joiner under a running monitor', { protocol: 'central', actions: [join, act('kill', 7)] }],
  ['kills in Redis', { protocol: 'redis', actions: [act('kill', 0), act('kill', 5)] }],
  ['SWIM', { protocol: 'swim', actions: [act('kill', 0), split] }],
])('a run of edition 8 with %s is the same', (_, raw) => {
  expect(mayDifferSince(8, scenarioWith(raw))).toBe(false)
})

test('a digest from just after the death of a seed node does not vouch for its removal', () => {
  expect(mayDifferSince(8, scenarioWith({ actions: [act('kill', 0)] }), 410)).toBe(true)
})
