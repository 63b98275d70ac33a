/** One rumour, from the first who tells it until nobody does any more. */
import type { Scenario } from '../core/scenario.ts'
import type { LeanFleet } from '../fleet/lean/lean.ts'
import { INFECTIVE, type RumourState, SUSCEPTIBLE } from '../protocols/rumour.ts'
import { openCluster } from './cluster.ts'

/** What became of it. */
export interface RumourEnd {
  /** How many never heard it. */
  readonly missed: number
  /** How often it was told. */
  readonly told: number
  /** The round in which somebody heard it for the last time. */
  readonly lastRound: number
}

/** Runs a cluster until its rumour has ended; null when somebody still tells it after so many rounds. */
export function watchRumour(scenario: Scenario, rounds = Number.POSITIVE_INFINITY): RumourEnd | null {
  const fleet = openCluster({ scenario })
  let lastRound = 0
  for (let round = 1, heard = 1; round <= rounds; round++) {
    fleet.run(round * scenario.params.ticksPerRound)
    const now = look(fleet)
    if (now.heard > heard) lastRound = round
    heard = now.heard
    if (now.telling === 0) return { missed: scenario.nodes - heard, told: now.told, lastRound }
  }
  return null
}

/** How many nodes have heard the rumour, how many still tell it, and how often it was told. */
function look({ hosts }: LeanFleet): { heard: number; telling: number; told: number } {
  const found = { heard: 0, telling: 0, told: 0 }
  for (const host of hosts) {
    if (host === null) continue
    const { phase, told } = host.memory() as RumourState
    if (phase !== SUSCEPTIBLE) found.heard++
    if (phase === INFECTIVE) found.telling++
    found.told += told
  }
  return found
}
