import { expect, test } from 'vitest'
import { type NodeState, type Protocol, summarizeMember } from '../../../../src/sim/core/protocol.ts'
import { createLargeClusterEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { createCompactSwim } from '../../../../src/sim/protocols/compact/swim.ts'
import { GOSSIP, messageTo, PUSH_PULL } from '../../../../src/sim/protocols/swim/messages.ts'
import type { SWIM_PARAMETERS } from '../../../../src/sim/protocols/swim/settings.ts'
import { aliveUpdate, type Update } from '../../../../src/sim/protocols/swim/update.ts'
import { swim } from '../../../../src/sim/protocols/swim.ts'
import { someOf } from '../../../support/cases.ts'
import { expectEquivalent } from '../../../support/compact-equivalence.ts'
import { memberOf } from '../../../support/member.ts'
import { scenarioOf } from '../../../support/play.ts'
import { stressCasesOf } from '../../../support/stress-cases.ts'

// The invariant tests compare both by fuzzing, but `npm test` runs too few cases to cover this.
test.each([false, true])(
  'a process restarted in a large cluster has the same state as a plain one (memory: %s)',
  (memory) => {
    const params = { dialect: 'memberlist', freshAddress: true }
    const actions = [{ at: 200, kind: 'restart', node: 3, memory }]
    const scenario = scenarioOf({ protocol: 'swim', nodes: 8, params, actions })
    const whole = createLocalEngine({ scenario, registry, records: false })
    const crowd = createLargeClusterEngine(scenario, registry)
    for (let tick = 200; tick < 260; tick++) {
      const [expected, found] = [whole, crowd].map((engine) => {
        engine.run(tick)
        return engine.hosts.map((host) => host?.members().beliefs.join())
      })
      expect(found, `tick ${tick}`).toEqual(expected)
    }
  },
)

test('a node restarted twice in one tick remembers the process before both', () => {
  const restarts = [false, true].map((memory) => ({ at: 30, kind: 'restart', node: 0, memory }))
  const scenario = scenarioOf({ protocol: 'swim', nodes: 4, params: { acquainted: true }, actions: restarts })
  const [whole, crowd] = [
    createLocalEngine({ scenario, registry, records: false }),
    createLargeClusterEngine(scenario, registry),
  ]
  const [expected, found] = [whole, crowd].map((engine) => {
    engine.run(31)
    return engine.hosts.map((host) => host?.members().beliefs.join())
  })
  expect(expected?.[0]).toBe('1,1,1,1')
  expect(found).toEqual(expected)
})

for (const { name, scenario } of someOf(stressCasesOf('swim'), 4))
  test(`compact SWIM matches plain SWIM: ${name}`, () => expectEquivalent(scenario()))

test('compact Serf gossips the members that left and were reaped like plain Serf', () => {
  const params = {
    dialect: 'serf',
    acquainted: true,
    gossipToDeadMs: 1000,
    pushPullMs: 3000,
    reconnectMs: 2000,
  }
  const actions = [
    { at: 10, kind: 'partition', members: '0', forTicks: 300 },
    { at: 20, kind: 'leave', node: 4 },
    { at: 30, kind: 'leave', node: 2 },
  ]
  expectEquivalent(scenarioOf({ protocol: 'swim', nodes: 6, params, actions }), 600)
})

/**
 * Observes a Serf member that learns of others, restarts and loses its name, while an adjacent node runs too.
 */
function lifeIn<State extends NodeState>(protocol: Protocol<State, typeof SWIM_PARAMETERS>): unknown[] {
  const {
    env,
    state: writer,
    settings,
  } = memberOf({ nodes: 5, params: { dialect: 'serf', gossipIntervalMs: 10 } })
  let state = protocol.start(env)
  const seen: unknown[] = []
  const look = (sent: unknown): void => {
    protocol.start({ ...env, self: 4, nodeIndex: 4, advertisedNode: 4 })
    const summarize = protocol.summarize?.(state, 3, env) ?? summarizeMember(protocol.members(state, env), 3)
    seen.push([sent, summarize, state.wakeTick, state.sendTick, state.quitTick])
  }
  const hear = (kind: number, ...updates: Update[]): void => {
    const flight = { from: 1, seq: 0, sentTick: 0, dueTick: 0 }
    look(protocol.onMessage(state, { ...messageTo(writer, 0, kind, {}, updates, settings), ...flight }, env))
  }
  hear(GOSSIP, aliveUpdate(1, 2, 7, 8), aliveUpdate(2, 3, 5, 6, 3))
  state = protocol.resume?.(state, env) ?? state
  hear(PUSH_PULL, aliveUpdate(0, 1, 0, 0, 4))
  look(protocol.onTick(state, { ...env, tick: 160 }))
  expect(state.quitTick).toBe(161)
  return seen
}

test('a compact member keeps names, addresses and wake-up times like a plain one', () => {
  expect(lifeIn(createCompactSwim(5))).toEqual(lifeIn(swim))
})
