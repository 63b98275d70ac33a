/** Converts between ticks, which scenarios store, and rounds, which the user types. */

import type { NumberSpec } from '../sim/core/input/number-text.ts'
import { TICKS_PER_ROUND } from '../sim/core/parameters/cluster-parameters.ts'
import type { NumberParameter, Parameter } from '../sim/core/parameters/parameter.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'

/** Declared in ticks, but ratios: the resolution of a round, and the slowdown of a slow node. */
const RATIOS: readonly string[] = [TICKS_PER_ROUND.name, 'every']

/** Whether a parameter is a length of time that is stored in ticks. */
export function isTickDuration(
  parameter: Parameter | undefined,
): parameter is NumberParameter & { unit: 'ticks' } {
  return parameter?.kind === 'number' && parameter.unit === 'ticks' && !RATIOS.includes(parameter.name)
}

/** The nearest whole number of ticks. Only 0 gives 0, because 0 can mean "forever". */
export function nearestTick(rounds: number, ticksPerRound: number): number {
  return Math.sign(rounds) * Math.max(1, Math.round(Math.abs(rounds) * ticksPerRound))
}

/** The text for an input. Four decimals are enough to get the same ticks back at any resolution. */
export function formatRounds(rounds: number): string {
  return String(Number(rounds.toFixed(4)))
}

/** The spec of a field in which a duration in ticks is typed in rounds. */
export function roundsSpec(
  { minimum, maximum }: Pick<NumberParameter, 'minimum' | 'maximum'>,
  timeBase: TimeBase,
): NumberSpec {
  const { ticksPerRound } = timeBase
  return {
    unit: 'rounds',
    fractional: true,
    timeBase,
    minimum: minimum / ticksPerRound,
    maximum: maximum / ticksPerRound,
  }
}
