/** Compact member lists for thousands of nodes behave like the ordinary ones. */
import * as fc from 'fast-check'
import { describe, expect } from 'vitest'
import type { Message } from '../../src/sim/core/protocol.ts'
import { readScenario, type Scenario } from '../../src/sim/core/scenario.ts'
import { type FastEngine, supportsFastEngine } from '../../src/sim/engine/fast/fast-engine.ts'
import { compactTimestamps, createLargeClusterEngine } from '../../src/sim/engine/fast/large-cluster.ts'
import type { NodeRecorder } from '../../src/sim/engine/node/node-recorder.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine, type LocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { IS_FULL, share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import type { Case } from '../support/scenarios.ts'

const registry = LOCAL_REGISTRY

/** Records the sent messages, without their bodies. */
function listen() {
  const sent: string[] = []
  const nothing = (): void => undefined
  const record: NodeRecorder = {
    began: nothing,
    read: nothing,
    woke: nothing,
    left: nothing,
    restart: nothing,
    sent: ({ from, to, seq, kind, bytes, sentTick, dueTick }: Message) =>
      void sent.push([sentTick, from, seq, to, kind, bytes, dueTick].join(' ')),
    take: () => new Uint32Array(0),
  }
  return { sent, recordOf: () => record }
}

/** Returns the scenario without the faults that large clusters do not support. */
const known = (scenario: Scenario): Scenario => ({
  ...scenario,
  actions: scenario.actions.filter((action) =>
    supportsFastEngine({ ...scenario, actions: [action] }, registry),
  ),
})

/** Returns each node's beliefs as one string, which is fast to compare for hundreds of nodes. */
const beliefs = ({ hosts }: Pick<FastEngine, 'hosts'>) =>
  hosts.map((host) => {
    const { stamps, beliefs } = host?.members() ?? { stamps: [], beliefs: [] }
    return { stamps: stamps.join(' '), beliefs: beliefs.join(' ') }
  })

/** Two lists in flight per node, and no broadcast, which would only be slow. */
const BUSY = { spread: 'gossip', exchange: 'push-pull', fanout: 2, ticksPerRound: 10, latencyMaxTicks: 8 }

const options = { protocols: ['timestamps'], actions: 10 }

describe('compact lists give the same result as full ones', () => {
  invariant(
    'and the same messages are sent, under random faults',
    share(150),
    options,
    ({ scenario, rounds }) => {
      // Relay has no compact variant.
      fc.pre(scenario.params.spread !== 'relay')
      const messages = listen()
      const whole = createLocalEngine({ scenario, registry, recordOf: messages.recordOf })
      const compactMessages = listen()
      let compact: LocalEngine | null = null
      const protocols = [compactTimestamps(scenario, () => compact?.bodies() ?? []).protocol]
      compact = createLocalEngine({
        scenario,
        registry: { ...registry, protocols },
        recordOf: compactMessages.recordOf,
      })
      for (let round = 1; round <= rounds; round++) {
        for (const engine of [whole, compact]) engine.run(round * scenario.params.ticksPerRound)
        expect(beliefs(compact), `round ${round}`).toEqual(beliefs(whole))
        // Skip what was already compared.
        expect(compactMessages.sent.splice(0).sort()).toEqual(messages.sent.splice(0).sort())
      }
    },
  )

  // Enough for lists to be reused many times.
  const many = {
    ...options,
    nodes: IS_FULL ? { min: 100, max: 200 } : { min: 60, max: 70 },
    rounds: { min: 3, max: IS_FULL ? 12 : 6 },
    params: () => BUSY,
  }
  invariant('and so they do among hundreds', share(20), many, ({ scenario, rounds }) => {
    const engines = [
      createLocalEngine({ scenario, registry, records: false }),
      createLargeClusterEngine(scenario, registry),
    ]
    for (const engine of engines) engine.run(rounds * scenario.params.ticksPerRound)
    const [whole, compact] = engines.map(beliefs)
    expect(compact).toEqual(whole)
  })

  invariant('and a large cluster responds to actions in the same way', share(150), options, (one) => {
    const { rounds, scenario: any } = one
    const scenario = known(any)
    const { actions } = scenario
    const whole = createLocalEngine({ scenario, registry, records: false })
    const crowd = createLargeClusterEngine({ ...scenario, actions: [] }, registry)
    const { ticksPerRound } = scenario.params
    for (let round = 1; round <= rounds; round++) {
      // It receives each action only when that is due.
      crowd.follow({ ...scenario, actions: actions.filter(({ at }) => at < round * ticksPerRound) })
      for (const engine of [whole, crowd]) engine.run(round * ticksPerRound)
      expect(beliefs(crowd), `round ${round}`).toEqual(beliefs(whole))
    }
  })
})

describe('SWIM nodes with compact lists behave like ordinary ones', () => {
  const agree = ({ scenario: any, rounds }: Case): void => {
    const scenario = known(any)
    const messages = listen()
    const whole = createLocalEngine({ scenario, registry, recordOf: messages.recordOf })
    const fastMessages = listen()
    const crowd = createLargeClusterEngine(scenario, registry, (message) =>
      fastMessages.recordOf().sent(message, false),
    )
    for (let round = 1; round <= rounds; round++) {
      for (const engine of [whole, crowd]) engine.run(round * scenario.params.ticksPerRound)
      expect(beliefs(crowd), `round ${round}`).toEqual(beliefs(whole))
      expect(fastMessages.sent.splice(0).sort()).toEqual(messages.sent.splice(0).sort())
    }
  }

  const swim = { protocols: ['swim'], actions: 10 }
  // The full set takes minutes on a busy machine.
  const timeoutMs = 5 * TIMEOUT_MS
  invariant('under random faults', share(150), swim, agree, timeoutMs)

  const acquainted = { ...swim, params: () => ({ acquainted: true }) }
  invariant('under random faults, from a converged start', share(150), acquainted, agree, timeoutMs)

  const many = {
    ...acquainted,
    nodes: { min: 100, max: 256 },
    rounds: { min: 3, max: 8 },
  }
  if (IS_FULL) invariant('among hundreds', share(4), many, agree, timeoutMs)

  slowTest.each(['paper', 'memberlist'])(
    'when half of a large cluster is partitioned and rejoins: %s',
    (dialect) => {
      const nodes = IS_FULL ? 32 : 16
      const cut = { at: 20, kind: 'partition', members: `0-${nodes / 2 - 1}`, forTicks: 120 }
      const params = { dialect, acquainted: true, ticksPerRound: 10 }
      const read = readScenario({ protocol: 'swim', nodes, params, actions: [cut] }, registry)
      if (!read.ok) throw new Error(read.error.code)
      agree({ scenario: read.value, rounds: 20 })
    },
  )
})
