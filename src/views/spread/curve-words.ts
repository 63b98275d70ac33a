/** Describes the followed stamp's spread, compared with theory. */
import type { Messages } from '../../locales/index.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { reachInWords } from '../follow/followed-words.ts'
import { type Curve, roundsTo } from './curve.ts'
import type { Premise } from './premise.ts'

/** Compares the curve with the theory. Without a theory, says how many running nodes have the stamp. */
export function curveInWords(
  curve: Curve,
  up: number,
  tick: number,
  ticksPerRound: number,
  { theory }: Premise,
  words: Messages,
): string {
  const { spread, format } = words
  if (theory === null) return reachInWords(curve, up, tick, ticksPerRound, words)
  const full = roundsTo(curve, theory.nodes)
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
export function premiseInWords({ theory, lack }: Premise, { spread }: Messages): string {
  if (theory) return spread.source(theory.nodes, spread.manners[theory.exchange], theory.fanout)
  return lack === null ? '' : spread.lacks[lack]
}
