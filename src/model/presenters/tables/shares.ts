/** Presents push-sum's table: a node's sum, weight and estimate, and the totals. */
import { cumsum } from 'd3'
import { ABSENT } from '../../../sim/core/members/belief.ts'
import { MAX_CELLS, type Share, shareIn, startingValue } from '../../../sim/core/members/node-table.ts'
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
import type { Series } from '../../../ui/chart/series.tsx'
import { clamp } from '../../../ui/draw/geometry.ts'
import type { ProtocolChart, SampleRounds } from '../chart.ts'
import type { TablePresenter, TableSource } from './presenter.ts'

const NONE = '–'
/** The relative error within which an estimate of the mean counts as converged. */
const CLOSE = 0.01

function trueMean(frame: Frame): number {
  const { sum, weight } = startingShares(frame)
  return sum / weight
}

/** The nodes start and halve their shares in the same tick, so no frame holds what they start with. */
export function frameWithShares({ frame, schedule }: TableSource['run']): Frame {
  if (frame.tick > 0 || schedule.scenario.code) return frame
  const cells = frame.cells.slice()
  for (const [node, isUp] of frame.up.entries())
    if (isUp) cells.set([startingValue(node), 1], node * MAX_CELLS)
  return { ...frame, cells }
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
  const withRatio = (share: Share | null): string =>
    share && share.weight > 0 ? `${both(share)} ≈ ${text(share.sum / share.weight)}` : both(share)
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
      return [
        [shares.atNodes, both(atNodes)],
        [shares.inFlight, both(inFlight)],
        [shares.total, withRatio(total)],
        [shares.atStart, withRatio(startingShares(frame))],
      ]
    },
    charts(sample) {
      const { total } = totals()
      const start = startingShares(frame)
      const ratios = total ? shares.totals(withRatio(total), withRatio(start)) : ''
      const weights = total ? shares.totalWeight(text(total.weight), text(start.weight)) : ''
      return [
        { name: 'table', heading: shares.chart, summary: ratios, ...estimateSeries(sample, shares) },
        {
          name: 'weights',
          heading: shares.weights,
          summary: weights,
          ...weightSeries(sample, frame.nodes, shares),
        },
      ]
    },
  }
}

type ShareMessages = TableSource['t']['tables']['shares']
type ChartData = Pick<ProtocolChart, 'series' | 'columns'>

function estimateSeries(sample: SampleRounds, t: ShareMessages): ChartData {
  const rounds = sample((past) => ({ range: estimateRange(past), mean: trueMean(past) }))
  const band = rounds.flatMap(({ round, value: { range } }) =>
    range ? { x: round, y: range[0], high: range[1] } : [],
  )
  const lowest = { name: t.lowest, points: band.map(({ x, y }) => ({ x, y })) }
  const highest = { name: t.highest, points: band.map(({ x, high }) => ({ x, y: high })) }
  const mean = {
    name: t.mean,
    points: rounds.flatMap(({ round, value }) => (value.range ? { x: round, y: value.mean } : [])),
  }
  return {
    columns: [lowest, highest, mean],
    series: [
      { name: t.range, mark: 'band', color: 'follow', points: band },
      // Also draw the band's two edges as lines, because the band itself vanishes once the estimates agree.
      { mark: 'line', color: 'follow', points: lowest.points },
      { mark: 'line', color: 'follow', points: highest.points },
      { ...mean, mark: 'step', color: 'ink', dash: 'dotted' },
    ],
  }
}

/** With more nodes, the layers would be too thin to follow. */
const MAX_LAYERS = 16

/** Stacks the nodes' weights, which shows that one gains what another gives away. */
function weightSeries(sample: SampleRounds, nodes: number, t: ShareMessages): ChartData {
  const weightOf = (past: Frame, node: number): number =>
    past.up[node] === 1 ? Math.max(0, shareIn(cellsOf(past, node)).weight) : 0
  // Round 0 is sampled just after the first halves have left.
  const rounds = sample((past) => cumsum(past.up.keys(), (node: number) => weightOf(past, node))).filter(
    ({ round }) => round > 0,
  )
  const layers = Array.from(
    { length: nodes <= MAX_LAYERS ? nodes : 0 },
    (_, node): Series => ({
      name: node === 0 ? t.layer : undefined,
      mark: 'band',
      color: 'follow',
      points: rounds.map(({ round, value }) => ({
        x: round,
        y: value[node - 1] ?? 0,
        high: value[node] ?? 0,
      })),
    }),
  )
  const total = {
    name: t.allWeights,
    points: rounds.map(({ round, value }) => ({ x: round, y: value.at(-1) ?? 0 })),
  }
  const edges = layers.map(
    ({ points }): Series => ({ mark: 'line', color: 'follow', points: points.map(({ x, y }) => ({ x, y })) }),
  )
  return { columns: [total], series: [...layers, ...edges, { ...total, mark: 'line', color: 'ink' }] }
}
