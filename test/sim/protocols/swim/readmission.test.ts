/** How a deleted member returns in the paper's dialect. */
import { expect, test } from 'vitest'
import { DEAD, LIVE, REMOVED } from '../../../../src/sim/core/members/belief.ts'
import { createLargeClusterEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { applyUpdate } from '../../../../src/sim/protocols/swim/apply-update.ts'
import { PING } from '../../../../src/sim/protocols/swim/messages.ts'
import { accusationUpdate } from '../../../../src/sim/protocols/swim/update.ts'
import { slowTest, someOf } from '../../../support/cases.ts'
import { knows, memberOf } from '../../../support/member.ts'
import { hear, play, scenarioOf } from '../../../support/play.ts'

test('a deleted member that pings is told of its confirm until it has a newer incarnation', () => {
  const member = memberOf({ nodes: 3 })
  for (const other of [1, 2]) knows(member, other, 2)
  const confirm = accusationUpdate('dead', 1, 2, 0)
  applyUpdate(member.state, confirm, member.settings, member.env)
  const ackTo = (incarnation: number) =>
    member.hear(1, PING, { address: 0, ping: 1, sender: 0, target: 0, incarnation, updates: [] })[0].body
      .updates
  // By then the confirm has been piggybacked as often as any update.
  for (let ping = 0; ping < 20; ping++) ackTo(0)
  expect([ackTo(0), ackTo(2), member.state.beliefs[1]]).toEqual([[confirm], [confirm], DEAD])
  expect(ackTo(3).map(({ word }) => word)).toEqual(['alive'])
  expect(member.state.beliefs[1]).toBe(LIVE)
})

const at = (round: number, kind: string) => ({ at: 20 * round, kind, node: 3 })

test.each(
  someOf(
    [1, 7, 13].flatMap((seed) => [
      { seed, acts: 'a kill', actions: [at(6, 'kill')], returns: 0 },
      { seed, acts: 'a leave', actions: [at(10, 'leave')], returns: 0 },
      { seed, acts: 'a kill and a restart', actions: [at(10, 'kill'), at(40, 'restart')], returns: 1 },
    ]),
    1,
  ),
)(
  'after $acts among 64 nodes that are still joining, no entry flaps (seed $seed)',
  ({ seed, actions, returns }) => {
    const scenario = scenarioOf({ protocol: 'swim', nodes: 64, seed, params: { roundMs: 250 }, actions })
    const beliefs = Array(64).fill(null)
    const comebacks = Array(64).fill(0)
    hear(play(scenario, 200), {
      judge(_tick, observer, subject, from, to) {
        if (subject !== 3 || observer === 3) return
        beliefs[observer] = to
        if (to === LIVE && (from === DEAD || from === REMOVED)) comebacks[observer]++
      },
    })
    expect(Math.max(...comebacks)).toBe(returns)
    expect(beliefs.filter((belief) => belief === LIVE)).toHaveLength(63 * returns)
  },
)

slowTest.each([1, 4095])(
  '4,096 nodes take back a member that restarts once %i have detected its crash',
  (detectors) => {
    const kill = at(10, 'kill')
    const params = { roundMs: 250, acquainted: true }
    const scenario = scenarioOf({ protocol: 'swim', nodes: 4096, params, actions: [kill] })
    const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
    const count = (belief: number) =>
      engine.hosts.filter((host) => host?.summarize(3).belief === belief).length
    let round = 10
    while (count(DEAD) < detectors && round < 100) engine.run(20 * ++round)
    expect(count(DEAD)).toBeGreaterThanOrEqual(detectors)
    engine.follow(scenarioOf({ ...scenario, actions: [kill, at(round, 'restart')] }))
    for (let later = 30; later <= 60; later += 5) {
      engine.run(20 * (round + later))
      expect(engine.hosts.filter((host) => host?.summarize(3).live !== 4096)).toHaveLength(0)
    }
  },
)
