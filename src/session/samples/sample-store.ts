/** The stored samples of a large cluster, by round. */

import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import type { Scenario } from '../../sim/core/scenario.ts'

export interface SampleStore {
  /** The last round that has been computed. Its sample may have been evicted. */
  readonly rounds: number
  at(round: number): RoundSample | null
  /** Stores a sample. Evicts what is furthest from the `wanted` round, but never the `shown` one. */
  put(sample: RoundSample, wanted: number, shown: number): void
  /**
   * Discards the samples after `round`, where two scenarios diverge. Switching straight back, as undo does,
   * restores them.
   */
  fork(from: Scenario, to: Scenario, round: number): void
}

/** A sample of 10,000 nodes takes 80 kB. */
export const MAX_SAMPLES = 1200
/** A node's list and the matrix take twice as much again, so they are stored for fewer rounds. */
const DETAILED_ROUNDS = 32

export function createSampleStore(): SampleStore {
  let samples = new Map<number, RoundSample>()
  let rounds = 0
  let previous: { scenario: Scenario; samples: typeof samples; rounds: number } | null = null
  return {
    get rounds() {
      return rounds
    },
    at: (round) => samples.get(round) ?? null,
    put(sample, wanted, shown) {
      samples.set(sample.round, sample)
      rounds = Math.max(rounds, sample.round)
      let furthest = wanted
      for (const [round, stored] of samples) {
        if (round === shown) continue
        const distance = Math.abs(round - wanted)
        if (distance > Math.abs(furthest - wanted)) furthest = round
        if (distance > DETAILED_ROUNDS && (stored.close !== null || stored.blocks)) {
          const { blocks: _, listStamps: __, ...plain } = stored
          samples.set(round, { ...plain, close: null, list: null })
        }
      }
      if (samples.size > MAX_SAMPLES) samples.delete(furthest)
    },
    fork(from, to, round) {
      const restored = previous && sameScenario(previous.scenario, to) ? previous : null
      previous = { scenario: from, samples, rounds }
      samples = new Map([...(restored?.samples ?? []), ...[...samples].filter(([stored]) => stored <= round)])
      rounds = Math.max(restored?.rounds ?? 0, Math.min(rounds, round))
    },
  }
}
