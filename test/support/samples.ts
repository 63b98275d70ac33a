import { en } from '../../src/locales/en.ts'
import { describeStatus } from '../../src/model/sampled/status.ts'
import { scheduleOf } from '../../src/sim/core/actions/schedule.ts'
import { ABSENT, LIVE } from '../../src/sim/core/members/belief.ts'
import type { RoundSample } from '../../src/sim/core/records/round-sample.ts'
import { scenarioDeclaration } from '../../src/sim/core/user-code/custom-protocol.ts'
import { createLargeClusterEngine } from '../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { FAULTS } from '../../src/sim/faults/registry.ts'
import { emptyFrame } from '../../src/sim/trace/frame.ts'
import { processEventsOf } from '../../src/sim/trace/queries/process-events.ts'
import { scenarioOf } from './play.ts'

/** Returns a sample of healthy nodes, with some fields replaced. */
export function sampleOf(nodes: number, fields: Partial<RoundSample> = {}): RoundSample {
  return {
    round: 1,
    member: 0,
    live: 1,
    stamps: [ABSENT, 250],
    close: null,
    list: null,
    up: new Uint8Array(nodes).fill(1),
    beliefs: new Uint8Array(nodes).fill(LIVE),
    has: new Uint16Array(nodes),
    calls: new Uint16Array(0),
    lost: new Uint8Array(0),
    ...fields,
  }
}

/** Runs a scenario in the fast engine. Returns a function that gives what the views read at a round. */
export function sampleRounds(raw: object, member: number, rounds: number) {
  const scenario = scenarioOf(raw)
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
  const all = Array.from({ length: rounds + 1 }, (_, round) => {
    engine.run(round * scenario.params.ticksPerRound)
    return readRoundSample(engine, member, round)
  })
  const schedule = scheduleOf(scenario, FAULTS)
  const protocol = scenarioDeclaration(scenario, LOCAL_REGISTRY)
  return (round: number) => {
    const current = all[round] as RoundSample
    const at = (each: number) => all[each] ?? null
    const samples = { current, at, history: (from: number) => all.slice(from, round + 1) }
    const source = {
      samples,
      schedule,
      events: processEventsOf(schedule),
      protocol,
      frame: emptyFrame(scenario.nodes),
    }
    return { ...source, now: current, status: () => describeStatus(source, current, en).join(' ') }
  }
}
