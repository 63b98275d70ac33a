/** Compares a protocol's compact implementation with the ordinary one. */
import { expect } from 'vitest'
import type { Message } from '../../src/sim/core/protocol.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { compactTimestamps } from '../../src/sim/engine/fast/large-cluster.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine, type LocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { createCompactSwim } from '../../src/sim/protocols/compact/swim.ts'
import { STRESS_TICKS } from './stress-cases.ts'

/** Divides no round length, so that every tick of a round is eventually checked. */
const STRIDE = 7

function watched(scenario: Scenario, protocols: EngineRegistry['protocols']) {
  const sent: string[] = []
  const onTransmit = ({ sentTick, from, seq, to, kind, bytes }: Message): void =>
    void sent.push(`at ${sentTick} ${from} sends ${seq} to ${to}: kind ${kind}, ${bytes} bytes`)
  const registry = { ...LOCAL_REGISTRY, protocols }
  const engine: LocalEngine = createLocalEngine({ scenario, registry, records: false, onTransmit })
  const upTo = (tick: number): string => {
    engine.run(tick)
    const lists = engine.hosts.map((host) => {
      if (host === null) return 'down'
      const { beliefs, stamps, notes = [] } = host.members()
      const { belief, stamp, live } = host.summarize(tick % scenario.nodes)
      // Compact timestamps count the live members only at the start of a round.
      return [beliefs, stamps, ...notes, belief, stamp, scenario.protocol === 'swim' && live].join(' ')
    })
    return [`tick ${tick}`, ...lists, ...sent.splice(0).sort()].join('\n')
  }
  return { engine, upTo }
}

/** Expects both implementations to produce the same messages, beliefs and notes. */
export function expectEquivalent(scenario: Scenario, ticks = STRESS_TICKS): void {
  const whole = watched(scenario, LOCAL_REGISTRY.protocols)
  let engine: LocalEngine | null = null
  const compact = watched(scenario, [
    scenario.protocol === 'swim'
      ? createCompactSwim(scenario.nodes)
      : compactTimestamps(scenario, () => engine?.bodies() ?? []).protocol,
  ])
  engine = compact.engine
  for (let tick = 1; tick < ticks; tick += STRIDE) expect(compact.upTo(tick)).toBe(whole.upTo(tick))
}
