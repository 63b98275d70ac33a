/** The library's public API. Everything exported here is stable: see docs/upgrading.md. */

export type { DeathReport, RunReport } from './analysis/run.ts'
export type { ActionInput, ScenarioInput } from './library/input.ts'
export type {
  MemberEntry,
  NodeContext,
  OutgoingMessage,
  ProtocolDefinition,
} from './library/protocol-definition.ts'
export { registerProtocol } from './library/registry.ts'
export { createSimulation, type Simulation, type SimulationFrame, simulate } from './library/simulation.ts'
export type { Belief } from './sim/core/members/belief.ts'
