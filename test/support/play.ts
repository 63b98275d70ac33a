import { absentNodes } from '../../src/sim/core/actions/schedule.ts'
import { digestHex, EMPTY_DIGEST } from '../../src/sim/core/records/digest.ts'
import { readScenario, type Scenario } from '../../src/sim/core/scenario.ts'
import { scenarioDeclaration } from '../../src/sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { Chunk } from '../../src/sim/engine/traced/coordinator.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { type EventListener, readEvents } from '../../src/sim/trace/reader.ts'
import { createTrace, type Trace } from '../../src/sim/trace/trace.ts'

/** Parses a scenario from its compact form. Throws if it is invalid. */
export function scenarioOf(raw: unknown): Scenario {
  const read = readScenario(raw, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(`no scenario: ${JSON.stringify(read.error)}`)
  return read.value
}

/** Runs a scenario from the start on one thread and returns its rounds. */
export function play(scenario: Scenario, rounds: number): Chunk[] {
  return createLocalEngine({ scenario, registry: LOCAL_REGISTRY }).run(endTick(scenario, rounds))
}

/** Returns the first tick after the given number of rounds. */
export function endTick(scenario: Scenario, rounds: number): number {
  return rounds * scenario.params.ticksPerRound
}

/** Returns the digest at the end of the given rounds. */
export function digestOf(chunks: readonly Chunk[]): string {
  return digestHex(chunks.at(-1)?.digest ?? EMPTY_DIGEST)
}

/** Reads the events of all rounds in order. */
export function hear(chunks: readonly Chunk[], listener: EventListener): void {
  for (const { words } of chunks) readEvents(words, listener)
}

/** Builds a trace from rounds. */
export function traceOf(scenario: Scenario, chunks: readonly Chunk[], budgetBytes?: number): Trace {
  const trace = createTrace({
    nodes: scenario.nodes,
    ticksPerRound: scenario.params.ticksPerRound,
    notes: scenarioDeclaration(scenario, LOCAL_REGISTRY).notes?.length,
    absent: absentNodes(scenario.actions, LOCAL_REGISTRY.faults),
    budgetBytes,
  })
  for (const chunk of chunks) trace.append(chunk)
  return trace
}
