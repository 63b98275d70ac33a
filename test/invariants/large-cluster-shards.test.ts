/** A large cluster reports the same messages, losses and beliefs for any number of shards. */
import { deepStrictEqual } from 'node:assert'
import { describe, test } from 'vitest'
import { shardsFor } from '../../src/session/samples/runner.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY as registry } from '../../src/sim/engine/registry.ts'
import { IS_FULL, slowShare, slowTest, someOf, TIMEOUT_MS } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { columnFrom, openLocalCluster } from '../support/local-cluster.ts'
import { scenarioOf } from '../support/play.ts'
import type { Case } from '../support/scenarios.ts'

/** The shards receive each action only in its round, as they do when a user injects it. */
async function agree(scenario: Scenario, rounds: number, ...shardCounts: number[]): Promise<void> {
  const { nodes, params } = scenario
  const one = openLocalCluster(1)
  const several = shardCounts.map((shards) => openLocalCluster(shardsFor(scenario, shards)))
  try {
    for (let round = 1; round <= rounds; round++) {
      const actions = scenario.actions.filter(({ at }) => at < round * params.ticksPerRound)
      const viewState = {
        member: round % nodes,
        close: (7 * round) % nodes,
        block: { row: round % 2, column: 0 },
      }
      const order = { ...viewState, scenario: { ...scenario, actions }, rounds: round }
      const expected = await columnFrom(one, order)
      // Node compares typed arrays much faster than `toEqual` does.
      for (const crowd of several) deepStrictEqual(await columnFrom(crowd, order), expected)
    }
  } finally {
    for (const crowd of [one, ...several]) crowd.dispose()
  }
}

function expectAgreement({ scenario, rounds }: Case): Promise<void> {
  const actions = scenario.actions.filter((action) => shardsFor({ ...scenario, actions: [action] }, 2) === 2)
  return agree({ ...scenario, actions }, rounds, 2 + (scenario.seed % 3))
}

describe.each(someOf(registry.protocols, 3))(
  'a large cluster of $name is the same when sharded',
  ({ name }) => {
    invariant(
      'under random faults',
      IS_FULL ? slowShare(100) : 1,
      { protocols: [name], actions: 16 },
      expectAgreement,
      5 * TIMEOUT_MS,
    )
  },
)

slowTest.each([
  ['timestamps', { exchange: 'push-pull', fanout: 3 }],
  ['timestamps', { exchange: 'pull', snapshot: true }],
  ['swim', { acquainted: true, roundMs: 1000, pushPullMs: 1000 }],
] as const)(
  'also with hundreds of %s nodes and %o, whose lists fill many buffers',
  async (protocol, params) => {
    const actions = [
      { at: 33, kind: 'restart', node: 8 },
      { at: 41, kind: 'freeze', node: 9 },
      { at: 52, kind: 'partition', members: '100-120' },
    ]
    await agree(scenarioOf({ protocol, nodes: 400, params, actions }), 12, 2, 3, 4)
  },
)

test('an irregular timestamp has the same number in every shard', () =>
  agree(scenarioOf({ nodes: 4, actions: [{ at: 13, kind: 'restart', node: 3 }] }), 8, 2))

slowTest('a list that waits to be shipped is not written over when room runs out', () => {
  const params = { exchange: 'push-pull', fanout: 2, latencyMinTicks: 3, latencyMaxTicks: 3 }
  return agree(scenarioOf({ nodes: 1024, params }), 3, 2)
})

// In a fuzzed run such a fault hits few messages, and rarely one that matters.
const OF_SOME_MESSAGES = registry.faults.filter(({ fields }) => fields.some(({ name }) => name === 'percent'))
describe.each(['timestamps', 'heartbeats', 'swim', 'rumour'])(
  'a large cluster of %s is the same when sharded',
  (protocol) => {
    test.each(someOf(OF_SOME_MESSAGES, 1))('when $kind hits every second message', ({ kind }) =>
      agree(scenarioOf({ protocol, nodes: 8, actions: [{ at: 0, kind, percent: 50 }] }), 20, 2),
    )
  },
)
