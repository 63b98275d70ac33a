/** The `theory` command: the predicted spread of one new timestamp, for comparison with `spread`. */
import { type Exchange, spreadTheory } from '../core/theory.ts'
import type { SpreadReport } from './spread.ts'
import { rounded } from './statistics.ts'

export interface TheoryReport
  extends Pick<SpreadReport, 'nodes' | 'exchange' | 'fanout' | 'mean' | 'sd' | 'quantiles'> {
  /** The range of rounds that comes closest to containing 90 % of the completion times. */
  readonly band: { readonly from: number; readonly to: number; readonly coverage: number }
  /** By round: the expected number of informed nodes, with its 5 % and 95 % quantiles. */
  readonly curve: readonly {
    readonly expected: number
    readonly p05: number
    readonly p95: number
    readonly done: number
  }[]
}

/** Returns the Markov chain's predictions, rounded. */
export function reportTheory(nodes: number, exchange: Exchange, fanout: number): TheoryReport {
  const { mean, sd, quantiles, band, expected, low, high, done } = spreadTheory(nodes, exchange, fanout)
  const curve = expected.map((have, round) => ({
    expected: rounded(have),
    p05: low[round] as number,
    p95: high[round] as number,
    done: rounded(done[round] as number),
  }))
  return {
    nodes,
    exchange,
    fanout,
    mean: rounded(mean),
    sd: rounded(sd),
    quantiles,
    band: { ...band, coverage: rounded(band.coverage) },
    curve,
  }
}
