/** The library's public API. Everything exported here is stable: see docs/compatibility.md. */
export type { Belief } from './core/belief.ts'
export type { DeathReport, RunReport } from './lab/run-report.ts'
export type { ActionInput, ScenarioInput } from './library/input.ts'
export type {
  MemberEntry,
  NodeContext,
  OutgoingMessage,
  ProtocolDefinition,
} from './library/protocol-definition.ts'
export { registerProtocol } from './library/registry.ts'
export { createSimulation, type Simulation, type SimulationFrame, simulate } from './library/simulation.ts'
