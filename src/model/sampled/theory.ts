/** Applies the epidemic model to a large cluster's samples. */

import { CONVERGED_FRACTION, type RoundSamples } from '../../session/samples/round-samples.ts'
import type { RoundSample } from '../../sim/core/round-sample.ts'
import type { FaultSchedule } from '../../sim/core/schedule.ts'
import {
  gossipModeMismatch,
  gossipModeOf,
  isDisturbed,
  type TheoryApplicability,
} from '../simulated/spread-theory.ts'

/**
 * Returns the epidemic model for the `rounds` rounds after the sample `start`, or the reason why it does not
 * apply. While the model is still being computed, both `theory` and `mismatch` are null.
 */
export function theoryForSamples(
  { scenario, activeFaults, timeBase }: FaultSchedule,
  samples: Pick<RoundSamples, 'theory'>,
  start: RoundSample,
  rounds: number,
): TheoryApplicability {
  const madeTick = start.round * timeBase.ticksPerRound
  const tick = madeTick + rounds * timeBase.ticksPerRound
  const isFaulty = start.up.includes(0) || isDisturbed({ activeFaults, events: [], madeTick, tick })
  const mismatch = gossipModeMismatch(scenario) ?? (isFaulty ? 'disturbed' : null)
  if (mismatch !== null) return { theory: null, mismatch }
  if (start.live <= CONVERGED_FRACTION) return { theory: null, mismatch: 'notConverged' }
  return { theory: samples.theory(gossipModeOf(scenario, scenario.nodes)), mismatch: null }
}
