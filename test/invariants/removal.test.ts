/**
 * An operator's removal of a member, in each system that supports it. The rules come from their source code.
 */
import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, REMOVED, STALE } from '../../src/sim/core/members/belief.ts'
import type { Action } from '../../src/sim/core/scenario.ts'
import { scenarioOf } from '../support/play.ts'
import { watch } from '../support/watch.ts'

const NODES = 5
const DEAD_NODE = 4
const kill = { at: 100, kind: 'kill', node: DEAD_NODE }
const restart = (at: number) => ({ at, kind: 'restart', node: DEAD_NODE })
const remove = (at: number, by = 0) => ({ at, kind: 'remove', node: DEAD_NODE, by })

/** Runs five nodes with one-second rounds of ten ticks. Returns the first four's beliefs about the last. */
function opinions(protocol: string, params: object, actions: readonly Action[], rounds: readonly number[]) {
  const common = { roundMs: 1000, ticksPerRound: 10 }
  const scenario = scenarioOf({
    protocol,
    nodes: NODES,
    seed: 3,
    params: { ...common, ...params },
    actions,
  })
  const run = watch(scenario, Math.max(...rounds) + 1)
  return rounds.map((round) => run.opinionsOf(DEAD_NODE, round))
}

const all = (belief: number): number[] => Array(NODES - 1).fill(belief)

describe('serf force-leave', () => {
  const serf = { dialect: 'serf', latencyMaxTicks: 1 }

  test('turns a failed member into one that left, everywhere, and no node reconnects to it', () => {
    const [before, after] = opinions('swim', serf, [kill, remove(500)], [49, 60])
    expect([before, after]).toEqual([all(DEAD), all(REMOVED)])
  })

  test('is refuted by a live member', () => {
    expect(opinions('swim', serf, [remove(300)], [29, 30, 40])).toEqual([all(LIVE), all(LIVE), all(LIVE)])
  })

  test('before detection turns the later failure into a leave', () => {
    const seen = opinions('swim', serf, [kill, remove(110)], [...Array(60).keys()].slice(11))
    expect(seen.flat()).not.toContain(DEAD)
    expect(seen.at(-1)).toEqual(all(REMOVED))
  })

  test('is gossiped before the node’s next regular message', () => {
    const params = { dialect: 'serf', retransmitMult: 1, updatesPerMessage: 2, ticksPerRound: 10 }
    const actions = [{ at: 25, kind: 'remove', node: 0, by: 2 }]
    const scenario = scenarioOf({ protocol: 'swim', nodes: 3, seed: 1027193677, params, actions })
    expect(watch(scenario, 8).isLive(0, 8)).toBe(true)
  })

  test('reaches a node that was cut off until memberlist had reaped the member', () => {
    const actions = [kill, { at: 450, kind: 'partition', members: '3', forTicks: 600 }, remove(800)]
    const atTheEnd = (leftTimeoutMs: number) =>
      opinions('swim', { ...serf, leftTimeoutMs }, actions, [220])[0]
    expect(atTheEnd(86_400_000)).toEqual(all(REMOVED))
    expect(atTheEnd(10_000)).toEqual([REMOVED, REMOVED, REMOVED, DEAD])
  })

  test('does not keep a new process out', () => {
    expect(opinions('swim', serf, [kill, remove(500), restart(600)], [80])).toEqual([all(LIVE)])
  })

  test('does not exist in plain memberlist', () => {
    expect(opinions('swim', { dialect: 'memberlist' }, [kill, remove(400)], [44])).toEqual([all(DEAD)])
  })
})

describe('Cassandra’s removenode', () => {
  const cassandra = { form: 'cassandra', threshold: 2 }

  test('reaches every node by gossip', () => {
    const [before, after] = opinions('phi', cassandra, [kill, remove(500)], [49, 65])
    expect([before, after]).toEqual([all(STALE), all(REMOVED)])
  })

  test('keeps a new process out for the quarantine, and not for longer', () => {
    const actions = [kill, remove(500), restart(600)]
    const [during, afterwards] = opinions('phi', { ...cassandra, quarantineMs: 30_000 }, actions, [78, 120])
    expect([during, afterwards]).toEqual([all(REMOVED), all(LIVE)])
  })

  test('is refused while the member is up', () => {
    expect(opinions('phi', cassandra, [remove(500)], [60])).toEqual([all(LIVE)])
  })

  test('is learned after a partition by the nodes that missed it', () => {
    const cut = { at: 450, kind: 'partition', members: '3', forTicks: 300 }
    const [apart, together] = opinions('phi', cassandra, [kill, cut, remove(500)], [70, 110])
    expect(apart).toEqual([REMOVED, REMOVED, REMOVED, STALE])
    expect(together).toEqual(all(REMOVED))
  })
})

describe('CLUSTER FORGET in Redis 7.0', () => {
  const redis = { nodeTimeoutMs: 2000, redisVersion: 'v7.0' }

  test('at one node is undone by the others after a minute', () => {
    const [soon, later] = opinions('redis', redis, [remove(200)], [70, 100])
    expect(soon).toEqual([REMOVED, LIVE, LIVE, LIVE])
    expect(later).toEqual(all(LIVE))
  })

  test('at every node within that minute is permanent', () => {
    const everywhere = [0, 1, 2, 3].map((by) => remove(200 + by, by))
    expect(opinions('redis', redis, [kill, ...everywhere], [150])).toEqual([all(REMOVED)])
  })
})

test('a system without such a command ignores it', () => {
  for (const form of ['pekko', 'chitchat'])
    expect(opinions('phi', { form }, [kill, remove(500)], [60])).toEqual([all(STALE)])
})
