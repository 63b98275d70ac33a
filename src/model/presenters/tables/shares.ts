/** Presents push-sum's table: a node's sum, weight and estimate, and the totals. */
import { ABSENT } from '../../../sim/core/belief.ts'
import { type Share, shareIn, startingValue } from '../../../sim/core/node-table.ts'
import type { Frame } from '../../../sim/trace/frame.ts'
import {
  cellsOf,
  estimateOf,
  estimateRange,
  sharesAtNodes,
  sharesInFlight,
  startingShares,
  totalOf,
} from '../../../sim/trace/queries/node-tables.ts'
import { clamp } from '../../../ui/draw/geometry.ts'
import type { TablePresenter, TableSource } from './presenter.ts'

const NONE = '–'
/** The relative error within which an estimate of the mean counts as converged. */
const CLOSE = 0.01

function trueMean(frame: Frame): number {
  const { sum, weight } = startingShares(frame)
  return sum / weight
}

export function presentShares({ run, frame, t }: TableSource): TablePresenter {
  const { format } = t
  const { shares } = t.tables
  const rowNames = [shares.sum, shares.weight, shares.estimate]
  /**
   * Formats a value. Small ones, such as a weight halved many times, keep two significant digits so that the
   * user can still check sum / weight.
   */
  const text = (value: number | null): string => {
    if (value === null || value === ABSENT) return NONE
    if (value === 0 || Math.abs(value) >= 0.1) return format.hundredths(value)
    return Math.abs(value) >= 0.001 ? value.toPrecision(2) : value.toExponential(1)
  }
  const values = (node: number): string[] => {
    const { sum, weight } = shareIn(cellsOf(frame, node))
    return [sum, weight, estimateOf(frame, node)].map(text)
  }
  const both = (share: Share | null): string => (share ? `${text(share.sum)} / ${text(share.weight)}` : NONE)
  const totals = () => {
    const [atNodes, inFlight] = [sharesAtNodes(frame), sharesInFlight(run.trace, frame, run.schedule)]
    return { atNodes, inFlight, total: inFlight && totalOf([atNodes, inFlight]) }
  }
  let mean: number | undefined
  const relativeError = (node: number): number => {
    mean ??= trueMean(frame)
    return Math.abs((estimateOf(frame, node) ?? Number.POSITIVE_INFINITY) - mean) / mean
  }
  return {
    about: shares.about,
    rowNames,
    widths: [70, 96, 0],
    headings: (node) => [shares.ownValue(startingValue(node)), ''],
    row(node, row) {
      const value = values(node)[row] as string
      return { value, detail: '', inWords: value }
    },
    lines(node) {
      const [sum, weight, estimate] = values(node)
      return [[`${sum} / ${weight}`], [`≈ ${estimate}`]]
    },
    brief: (node) => text(estimateOf(frame, node)),
    isSettled: (node) => relativeError(node) <= CLOSE,
    // The error falls exponentially, so on a logarithmic scale the nodes darken evenly.
    progress: (node) => clamp(Math.log(relativeError(node)) / Math.log(CLOSE), 0, 1) || 0,
    shading: t.picture.shades.shares,
    settled: shares.settled(format.percent(CLOSE)),
    messageRows: (_receiver, cells) =>
      [shares.sum, shares.weight].flatMap((name, member) =>
        cells[member] === ABSENT
          ? []
          : [{ member, name, text: text(cells[member] as number), isNew: true, isAdded: true }],
      ),
    describeMerge: ({ flight: { from, to } }) =>
      shares.added(from, to, text(estimateOf(frame, to)), text(trueMean(frame))),
    status() {
      const range = estimateRange(frame)
      if (range === null) return shares.noEstimates
      return shares.status(text(range[0]), text(range[1]), text(trueMean(frame)))
    },
    figures() {
      const { atNodes, inFlight, total } = totals()
      const withRatio = (share: Share | null): string =>
        share && share.weight > 0 ? `${both(share)} ≈ ${text(share.sum / share.weight)}` : both(share)
      return [
        [shares.atNodes, both(atNodes)],
        [shares.inFlight, both(inFlight)],
        [shares.total, withRatio(total)],
        [shares.atStart, withRatio(startingShares(frame))],
      ]
    },
    chart: {
      heading: shares.chart,
      columns: [shares.lowest, shares.highest, shares.mean],
      sample(past) {
        const range = estimateRange(past)
        return range && [...range, trueMean(past)]
      },
      series: (samples) => [
        {
          name: shares.range,
          mark: 'band',
          color: 'follow',
          points: samples.map(({ round, values: [y = 0, high = 0] }) => ({ x: round, y, high })),
        },
        // Also draw the band's two edges as lines, because the band itself vanishes once the estimates agree.
        ...[0, 1].map((edge) => ({
          mark: 'line' as const,
          color: 'follow',
          points: samples.map(({ round, values }) => ({ x: round, y: values[edge] as number })),
        })),
        {
          name: shares.mean,
          mark: 'step',
          color: 'ink',
          dash: 'dotted',
          points: samples.map(({ round, values: [, , y = 0] }) => ({ x: round, y })),
        },
      ],
    },
  }
}
