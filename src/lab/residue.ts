/** Runs one rumour until no node spreads it any more. */
import type { Scenario } from '../core/scenario.ts'
import type { FastEngine } from '../fleet/lean/lean.ts'
import { INFECTIVE, type RumourState, SUSCEPTIBLE } from '../protocols/rumour.ts'
import { createUntracedEngine } from './cluster.ts'

/** The outcome of one rumour. */
export interface RumourEnd {
  /** The number of nodes that never received it. */
  readonly missed: number
  /** How often it was sent. */
  readonly told: number
  /** The last round in which a node received it for the first time. */
  readonly lastRound: number
}

/** Runs a cluster until its rumour dies out. Returns null if it is still spreading after `rounds`. */
export function watchRumour(scenario: Scenario, rounds = Number.POSITIVE_INFINITY): RumourEnd | null {
  const engine = createUntracedEngine({ scenario })
  let lastRound = 0
  for (let round = 1, heard = 1; round <= rounds; round++) {
    engine.run(round * scenario.params.ticksPerRound)
    const now = countPhases(engine)
    if (now.heard > heard) lastRound = round
    heard = now.heard
    if (now.telling === 0) return { missed: scenario.nodes - heard, told: now.told, lastRound }
  }
  return null
}

/** Counts the nodes that have the rumour, the nodes still spreading it, and the times it was sent. */
function countPhases({ hosts }: FastEngine): { heard: number; telling: number; told: number } {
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
