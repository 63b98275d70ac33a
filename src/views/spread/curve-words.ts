/** Describes the followed stamp's spread, compared with theory. */
import type { Messages } from '../../locales/index.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { describeReach } from '../follow/followed-words.ts'
import { roundsToReach, type SpreadCurve } from './curve.ts'
import type { TheoryApplicability } from './premise.ts'

/** Compares the curve with the theory. Without a theory, says how many running nodes have the stamp. */
export function describeCurve(
  curve: SpreadCurve,
  up: number,
  tick: number,
  ticksPerRound: number,
  { theory }: TheoryApplicability,
  words: Messages,
): string {
  const { spread, format } = words
  if (theory === null) return describeReach(curve, up, tick, ticksPerRound, words)
  const full = roundsToReach(curve, theory.nodes)
  const round = curve.counts.length - 1
  const percent = format.percent(theory.band.coverage)
  const { from, to } = theory.band
  if (full !== null) return spread.took(theory.nodes, full, oneDecimal(theory.mean), from, to, percent)
  const expected = oneDecimal(theory.expected[round] ?? theory.nodes)
  const low = theory.low[round] ?? theory.nodes
  const high = theory.high[round] ?? theory.nodes
  return spread.soFar(curve.counts[round] as number, theory.nodes, round, expected, low, high)
}

/** Describes the model behind the expected curve, or why none applies. */
export function describeApplicability({ theory, lack }: TheoryApplicability, { spread }: Messages): string {
  if (theory) return spread.source(theory.nodes, spread.manners[theory.exchange], theory.fanout)
  return lack === null ? '' : spread.lacks[lack]
}
