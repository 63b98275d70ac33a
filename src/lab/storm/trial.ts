import { declarationIn } from '../../core/own-protocol.ts'
import { createLocalFleet } from '../../fleet/local.ts'
import type { FleetRegistry } from '../../fleet/registry.ts'
import { BrokenLaw, type FinishedRun, type Law } from '../laws/law.ts'
import type { Schedule } from './draw.ts'

/** The invariant that a run violated. */
export interface Breach {
  /** The invariant's name, or "exception" if the run threw. */
  readonly law: string
  readonly message: string
  /** The tick of the violation, or 0 if unknown. */
  readonly tick: number
}

/** The name of the implicit invariant that no run throws. */
export const EXCEPTION = 'exception'

/** Runs a fuzz case. */
export function playSchedule({ scenario, rounds }: Schedule, registry: FleetRegistry): FinishedRun {
  const fleet = createLocalFleet({ scenario, registry })
  const chunks = fleet.run(rounds * scenario.params.ticksPerRound)
  return { scenario, rounds, chunks, faults: registry.faults, protocol: declarationIn(scenario, registry) }
}

/** A function that runs a fuzz case. Tests replace it to plant bugs. */
export type Play = typeof playSchedule

/** Runs a fuzz case and checks the invariants. Returns the run, or the first violation. */
export function tryOut(
  schedule: Schedule,
  registry: FleetRegistry,
  laws: readonly Law[],
  play: Play = playSchedule,
):
  | { readonly played: FinishedRun; readonly breach: null }
  | { readonly played: null; readonly breach: Breach } {
  let law = EXCEPTION
  try {
    const played = play(schedule, registry)
    for (const { name, protocols, check } of laws) {
      if (protocols && !protocols.includes(schedule.scenario.protocol)) continue
      law = name
      check(played)
    }
    return { played, breach: null }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    return { played: null, breach: { law, message, tick: error instanceof BrokenLaw ? error.tick : 0 } }
  }
}

/** Removes actions from a case for as long as it still violates the same invariant. */
export function shrink(
  schedule: Schedule,
  registry: FleetRegistry,
  laws: readonly Law[],
  law: string,
  play: Play = playSchedule,
): Schedule {
  const breaks = (candidate: Schedule): boolean => tryOut(candidate, registry, laws, play).breach?.law === law
  let smallest = schedule
  for (let size = Math.max(1, schedule.scenario.actions.length >> 1); size >= 1; ) {
    const smaller = withoutChunks(smallest, size).find(breaks)
    if (smaller) smallest = smaller
    else size = size === 1 ? 0 : size >> 1
  }
  return smallest
}

/** Returns the variants of a case that each omit one chunk of `size` actions. */
function withoutChunks({ scenario, rounds }: Schedule, size: number): Schedule[] {
  const { actions } = scenario
  const all: Schedule[] = []
  for (let at = 0; at < actions.length; at += size)
    all.push({
      rounds,
      scenario: { ...scenario, actions: [...actions.slice(0, at), ...actions.slice(at + size)] },
    })
  return all
}
