import { scenarioDeclaration } from '../../core/own-protocol.ts'
import { createLocalEngine } from '../../fleet/local.ts'
import type { EngineRegistry } from '../../fleet/registry.ts'
import { type FinishedRun, type Invariant, InvariantViolation } from '../laws/law.ts'
import type { FuzzCase } from './draw.ts'

/** The invariant that a run violated. */
export interface Violation {
  /** The invariant's name, or "exception" if the run threw. */
  readonly law: string
  readonly message: string
  /** The tick of the violation, or 0 if unknown. */
  readonly tick: number
}

/** The name of the implicit invariant that no run throws. */
export const EXCEPTION = 'exception'

/** Runs a fuzz case. */
export function runFuzzCase({ scenario, rounds }: FuzzCase, registry: EngineRegistry): FinishedRun {
  const engine = createLocalEngine({ scenario, registry })
  const chunks = engine.run(rounds * scenario.params.ticksPerRound)
  return {
    scenario,
    rounds,
    chunks,
    faults: registry.faults,
    protocol: scenarioDeclaration(scenario, registry),
  }
}

/** A function that runs a fuzz case. Tests replace it to plant bugs. */
export type FuzzCaseRunner = typeof runFuzzCase

/** Runs a fuzz case and checks the invariants. Returns the run, or the first violation. */
export function checkFuzzCase(
  schedule: FuzzCase,
  registry: EngineRegistry,
  invariants: readonly Invariant[],
  play: FuzzCaseRunner = runFuzzCase,
):
  | { readonly played: FinishedRun; readonly breach: null }
  | { readonly played: null; readonly breach: Violation } {
  let law = EXCEPTION
  try {
    const played = play(schedule, registry)
    for (const { name, protocols, check } of invariants) {
      if (protocols && !protocols.includes(schedule.scenario.protocol)) continue
      law = name
      check(played)
    }
    return { played, breach: null }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    return {
      played: null,
      breach: { law, message, tick: error instanceof InvariantViolation ? error.tick : 0 },
    }
  }
}

/** Removes actions from a case for as long as it still violates the same invariant. */
export function shrink(
  schedule: FuzzCase,
  registry: EngineRegistry,
  invariants: readonly Invariant[],
  invariant: string,
  play: FuzzCaseRunner = runFuzzCase,
): FuzzCase {
  const breaks = (candidate: FuzzCase): boolean =>
    checkFuzzCase(candidate, registry, invariants, play).breach?.law === invariant
  let smallest = schedule
  for (let size = Math.max(1, schedule.scenario.actions.length >> 1); size >= 1; ) {
    const smaller = withoutChunks(smallest, size).find(breaks)
    if (smaller) smallest = smaller
    else size = size === 1 ? 0 : size >> 1
  }
  return smallest
}

/** Returns the variants of a case that each omit one chunk of `size` actions. */
function withoutChunks({ scenario, rounds }: FuzzCase, size: number): FuzzCase[] {
  const { actions } = scenario
  const all: FuzzCase[] = []
  for (let at = 0; at < actions.length; at += size)
    all.push({
      rounds,
      scenario: { ...scenario, actions: [...actions.slice(0, at), ...actions.slice(at + size)] },
    })
  return all
}
