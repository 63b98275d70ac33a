/** The library's functions that run a scenario, to the end or round by round. */

import { createReporter, type RunReport, runScenario } from '../analysis/run.ts'
import { defaultRounds, describeLeftOut, MAX_ROUNDS } from '../analysis/run-length.ts'
import { describeError } from '../formats/describe-error.ts'
import { readActionInput, readScenarioFile } from '../formats/reader.ts'
import { withScriptErrors } from '../formats/script-errors.ts'
import { withEdits } from '../session/commands/edit-actions.ts'
import { divergence } from '../session/recording/divergence.ts'
import { absentNodes } from '../sim/core/actions/schedule.ts'
import { tableOf } from '../sim/core/members/holding.ts'
import { readInteger } from '../sim/core/parameters/parameter.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import type { EngineRegistry } from '../sim/engine/registry.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import { emptyFrame, foldFrame, truthOf } from '../sim/trace/frame.ts'
import { type PlainFrame, toPlainFrame } from '../sim/trace/plain-frame.ts'
import { type ActionInput, orThrow, type ScenarioInput } from './input.ts'
import { currentRegistry } from './registry.ts'

/** A cluster that you advance round by round. */
export interface Simulation {
  /**
   * The scenario with its defaults filled in and every action so far. `simulate` reproduces the run from it.
   */
  readonly scenario: ScenarioInput &
    Required<Omit<ScenarioInput, 'code' | '$schema' | 'rules'>> & {
      readonly actions: readonly { readonly at: number }[]
    }
  /** Runs one round, or the given number. */
  step(rounds?: number): void
  /**
   * Schedules an action. Without `at` it happens at the start of the next round. One in the past reruns the
   * rounds since.
   */
  act(action: ActionInput): void
  /** The state of the cluster after the last step. */
  frame(): SimulationFrame
  /** The report on all rounds so far. */
  report(): RunReport
}

export interface SimulationFrame extends PlainFrame {
  /** The number of rounds run. */
  readonly round: number
  /** The actual state of each node, whatever the others believe. */
  readonly nodes: readonly { readonly id: number; readonly truth: 'up' | 'frozen' | 'down' }[]
}

/**
 * Runs a scenario and returns the report that `gossip-playground run` prints. Without `rounds`, it runs 200
 * rounds, or enough to show the result of the last action. The scenario can also be the text or the bytes of a
 * file, including a saved run.
 * @throws if the scenario is not valid.
 */
export function simulate(
  scenario: ScenarioInput | string | Uint8Array,
  options: { readonly rounds?: number } = {},
): RunReport {
  if (typeof options !== 'object' || options === null)
    throw new Error('The options must be an object such as { rounds: 100 }.')
  const registry = currentRegistry()
  const read = readInput(scenario, registry)
  const rounds = orThrow(
    readInteger('rounds', options.rounds ?? defaultRounds(read, registry), 1, MAX_ROUNDS),
  )
  const leftOut = describeLeftOut(read, rounds, registry)
  if (leftOut) warn(leftOut)
  return runScenario(read, rounds, { registry, addCrashes: withScriptErrors })
}

/**
 * Creates a simulation that stands before its first round.
 * @throws if the scenario is not valid.
 */
export function createSimulation(input: ScenarioInput | string | Uint8Array = {}): Simulation {
  const registry = currentRegistry()
  let scenario = readInput(input, registry)
  let run = startRun(scenario, registry)
  const { ticksPerRound } = scenario.params
  const round = (): number => run.frame.tick / ticksPerRound
  return {
    get scenario() {
      return structuredClone(scenario)
    },
    step: (rounds = 1) => run.advance(orThrow(readInteger('rounds', rounds, 0, MAX_ROUNDS))),
    act(action) {
      const now = run.frame.tick
      const clean = orThrow(readActionInput(action, scenario, registry))
      const next = orThrow(withEdits(scenario, [{ old: null, next: clean }], now, registry)).scenario
      if ((divergence(scenario, next, registry.faults) ?? now) >= now) run.engine.follow(next)
      else {
        // The action changes the past or adds a node, so the engine cannot continue from its state.
        const rerun = startRun(next, registry)
        rerun.advance(round())
        run = rerun
      }
      scenario = next
    },
    frame: () => ({
      round: round(),
      nodes: Array.from({ length: scenario.nodes }, (_, id) => ({ id, truth: truthOf(run.frame, id) })),
      ...toPlainFrame(run.frame, tableOf(scenarioDeclaration(scenario, registry))),
    }),
    report: () => withScriptErrors(run.reporter.report(round()), run.engine.crashes, scenario),
  }
}

/** Reads a scenario, and prints the warnings that the command would. */
function readInput(input: unknown, registry: EngineRegistry): Scenario {
  const { scenario, warnings } = orThrow(readScenarioFile(input, registry))
  for (const warning of warnings) warn(describeError(warning))
  return scenario
}

function warn(message: string): void {
  console.warn(`gossip-playground: ${message}`)
}

function startRun(scenario: Scenario, registry: EngineRegistry) {
  const engine = createLocalEngine({ scenario, registry })
  const reporter = createReporter(scenario)
  const frame = emptyFrame(scenario.nodes, 0, absentNodes(scenario.actions, registry.faults))
  const advance = (rounds: number): void => {
    for (let i = 0; i < rounds; i++) {
      const until = frame.tick + scenario.params.ticksPerRound
      const chunks = engine.run(until)
      reporter.read(chunks)
      for (const { words } of chunks) foldFrame(frame, words, until)
    }
  }
  return { engine, reporter, frame, advance }
}
