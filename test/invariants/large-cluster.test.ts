/** For any protocol and faults, a large cluster sends, decides and reports the same as the traced engine. */
import { describe, expect, test } from 'vitest'
import { ABSENT, UNKNOWN } from '../../src/sim/core/members/belief.ts'
import type { Message } from '../../src/sim/core/protocol.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { type FastEngine, supportsFastEngine } from '../../src/sim/engine/fast/fast-engine.ts'
import { createLargeClusterEngine } from '../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY as registry } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { SWIM } from '../../src/sim/script/listings/swim.ts'
import { IS_FULL, slowShare, someOf, TIMEOUT_MS } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { scenarioOf } from '../support/play.ts'
import type { Case } from '../support/scenarios.ts'

/** Records the sent messages, and returns those since the previous call. */
function listen() {
  const sent: string[] = []
  return {
    onTransmit: ({ from, to, seq, kind, bytes, sentTick, dueTick }: Message, isLost: boolean) =>
      void sent.push([sentTick, from, seq, to, kind, bytes, dueTick, isLost].join(' ')),
    take: () => sent.splice(0).sort(),
  }
}

const judgementsOf = ({ hosts }: FastEngine) => hosts.map((host) => host?.members().beliefs.join(' '))

function agree(scenario: Scenario, rounds: number): void {
  const [messages, fastMessages] = [listen(), listen()]
  const whole = createLocalEngine({ scenario, registry, onTransmit: messages.onTransmit })
  const crowd = createLargeClusterEngine(scenario, registry, fastMessages.onTransmit)
  for (let round = 1; round <= rounds; round++) {
    for (const engine of [whole, crowd]) engine.run(round * scenario.params.ticksPerRound)
    const member = round % scenario.nodes
    const { beliefs, has, stamps } = readRoundSample(crowd, member, round)
    expect({
      round,
      sent: fastMessages.take(),
      judged: judgementsOf(crowd),
      beliefs: [...beliefs],
      stamps: Array.from(has, (index) => stamps[index]),
    }).toEqual({
      round,
      sent: messages.take(),
      judged: judgementsOf(whole),
      beliefs: whole.hosts.map((host) => host?.members().beliefs[member] ?? UNKNOWN),
      stamps: whole.hosts.map((host) => host?.members().stamps[member] ?? ABSENT),
    })
  }
}

/** Most fuzzed runs have a fault that needs the traced engine, so each is also tried without those. */
function agreeInBothEngines({ scenario, rounds }: Case): void {
  const actions = scenario.actions.filter((action) =>
    supportsFastEngine({ ...scenario, actions: [action] }, registry),
  )
  agree(scenario, rounds)
  if (actions.length < scenario.actions.length) agree({ ...scenario, actions }, rounds)
}

describe.each(someOf(registry.protocols, 2))(
  'a large cluster of $name agrees with the traced engine',
  ({ name }) => {
    const options = { protocols: [name], actions: 10 }
    invariant('under random faults', slowShare(150), options, agreeInBothEngines, 5 * TIMEOUT_MS)
  },
)

const exchanging = {
  protocols: ['swim'],
  nodes: { min: 3, max: IS_FULL ? 20 : 6 },
  rounds: { min: 8, max: 20 },
  actions: 10,
  params: () => ({ acquainted: true, roundMs: 1000, pushPullMs: 1000 }),
}
invariant(
  'and so does one of SWIM whose members exchange whole lists in every round',
  slowShare(200),
  exchanging,
  ({ scenario, rounds }) => agree(scenario, rounds),
  5 * TIMEOUT_MS,
)

test('also with corrupted lists that change for more members than a row tracks', () => {
  const actions = [
    { at: 0, kind: 'garble', percent: 30 },
    ...Array.from({ length: 17 }, (_, node) => ({ at: 1 + node, kind: 'leave', node })),
  ]
  agree(scenarioOf({ protocol: 'swim', nodes: 24, params: exchanging.params(), actions }), 8)
})

test('also with a scripted member', () => {
  const code = { text: SWIM, members: '2' }
  agree(scenarioOf({ protocol: 'swim', nodes: 3, params: { acquainted: true }, code }), 2)
})
