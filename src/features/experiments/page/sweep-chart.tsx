/** The chart of a sweep's results. */

import type { Messages } from '../../../locales/index.ts'
import { Chart } from '../../../ui/chart/chart.tsx'
import { type Axis, logAxisFromZero } from '../../../ui/chart/layout.ts'
import { type Point, type Series, seriesStyle } from '../../../ui/chart/series.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { measureIn } from '../messages/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import type { Row } from '../sweep/table.ts'
import { axisTitle, axisValueLabel, cellLabel, describeOutcome, plottedValue } from './axis-labels.ts'
import { type TrialDot, worstOf } from './trial-dots.ts'

interface Props {
  readonly plan: SweepPlan
  /** One outcome's statistics, by cell. */
  readonly rows: readonly Row[]
  readonly dots: readonly TrialDot[]
  /** How many of the dots to draw. */
  readonly shownDots: number
  /** The theoretical or fitted value by cell, null where there is none, and its legend entry. */
  readonly expected: { readonly values: readonly (number | null)[]; readonly name: string | undefined }
  /** The statistic that the lines show. */
  readonly centre: 'mean' | 'p50'
  readonly width: number
  /** What the chart measures. */
  readonly heading: string
  open(dot: TrialDot): void
}

const HEIGHT_PX = 270
/** From these ratios of largest to smallest value, an axis is logarithmic. */
const LOG_RATIO = { x: 8, y: 100 }

/** Unfinished runs are marked above the highest value, by this factor. */
const UNFINISHED_FACTOR = 1.2

/** Whether a plan has a single value across, so that each cell is drawn as the distribution of its runs. */
export function showsDistributions({ across }: SweepPlan): boolean {
  return across.values.length === 1
}

/**
 * Spreads a distribution's runs sideways, by multiples of the golden ratio, so that equal values stay apart. They
 * keep clear of the mean and its interval.
 */
function jitterOf(trial: number): number {
  const offset = ((trial * 0.618) % 1) - 0.5
  return Math.sign(offset) * 0.08 + offset * 0.35
}

function ratioOf(values: readonly number[]): number {
  return Math.max(...values) / Math.min(...values)
}

/** Returns the x axis and each cell's position on it. Values that are not numbers are spaced evenly. */
export function acrossAxis(plan: SweepPlan, messages: Messages): { axis: Axis; xs: readonly number[] } {
  const { name, values } = (showsDistributions(plan) && plan.lines) || plan.across
  const title = axisTitle(name, messages)
  if (!showsDistributions(plan) && values.every((value) => typeof value === 'number')) {
    const plotted = plan.cells.map(({ across, scenario }) => plottedValue(name, Number(across), scenario))
    const xs = plotted.map(({ value }) => value)
    const ticks = [...new Set(xs)].sort((a, b) => a - b)
    const log = Math.min(...xs) > 0 && ratioOf(xs) >= LOG_RATIO.x
    const axis: Axis = {
      domain: [Math.min(...xs), Math.max(...xs)],
      ticks,
      log,
      inset: 24,
      title: log ? `${title}, ${measureIn(messages).logarithmic}` : title,
      format: plotted[0]?.unit === 'ms' ? messages.format.exactSeconds : messages.format.number,
    }
    return { axis, xs }
  }
  const xs = plan.cells.map((_, cell) => cell % values.length)
  const format = (index: number): string => axisValueLabel(name, values[index] ?? '', plan, messages)
  return { axis: { domain: [-0.5, values.length - 0.5], ticks: [...values.keys()], title, format }, xs }
}

function outcomeAxis(values: readonly number[], isTime: boolean, t: Messages): Axis {
  const { format } = t
  const measure = measureIn(t)
  const positive = values.filter((value) => value > 0)
  if (ratioOf(positive) >= LOG_RATIO.y) {
    const label = isTime ? format.duration : format.brief
    const axis: Axis = values.includes(0)
      ? logAxisFromZero(positive, label)
      : { domain: [Math.min(...values), Math.max(...values)], log: true, nice: true, format: label }
    return { ...axis, title: measure.logarithmic }
  }
  // Until a run is in, the axis shows one second. The ticks of one millisecond would all read the same.
  const empty = isTime ? 1000 : 1
  return { domain: [0, Math.max(0, ...positive) || empty], nice: true, unit: isTime ? 'ms' : undefined }
}

/**
 * Plots each series' central value and the band that holds 90 % of the runs. With a single value across, it plots the
 * mean and its confidence interval instead. Every point opens a run.
 */
export function SweepChart({ plan, rows, dots, shownDots, expected, centre, width, heading, open }: Props) {
  const messages = useMessages()
  const measure = measureIn(messages)
  const { across, lines } = plan
  const { axis, xs } = acrossAxis(plan, messages)
  const unit = rows[0]?.unit ?? 'times'
  const drawn = dots.slice(0, shownDots).filter(({ value }) => Number.isFinite(value))
  const isDistribution = showsDistributions(plan)
  const nameOf = (row: Row): string | undefined =>
    lines && row.line !== null ? axisValueLabel(lines.name, row.line, plan, messages) : undefined
  const places = rows.map((row) => cellLabel(plan, row, messages))
  /** Opens the cell's run whose value is nearest. */
  const openNearest = (cell: number, value: number): void => {
    const distance = (dot: TrialDot): number => Math.abs(dot.value - value)
    const [nearest] = dots.filter((dot) => dot.cell === cell).sort((a, b) => distance(a) - distance(b))
    if (nearest) open(nearest)
  }

  const series = (lines?.values ?? [null]).map((_, line) => {
    const style = seriesStyle(line)
    const cells = across.values
      .map((_, index) => line * across.values.length + index)
      .sort((a, b) => (xs[a] ?? 0) - (xs[b] ?? 0))
    const intervals = cells.flatMap((cell): Point[] => {
      const row = rows[cell]
      const y = row?.[centre] ?? null
      if (!row || y === null) return []
      const label = measure.point(places[cell] ?? '', describeOutcome(unit, y, messages))
      const onSelect = (): void => openNearest(cell, y)
      return [
        {
          x: xs[cell] ?? 0,
          y,
          low: (isDistribution ? row.low : row.p05) ?? y,
          high: (isDistribution ? row.high : row.p95) ?? y,
          size: isDistribution ? 1.3 : 1,
          label,
          onSelect,
        },
      ]
    })
    const runs = drawn
      .filter(({ cell }) => cells.includes(cell))
      .sort((a, b) => a.cell - b.cell || a.value - b.value)
      .map((dot) => ({
        x: (xs[dot.cell] ?? 0) + (isDistribution ? jitterOf(dot.trial) : 0),
        y: dot.value,
        size: 0.8,
        label: measure.dot(places[dot.cell] ?? '', dot.trial + 1, describeOutcome(unit, dot.value, messages)),
        onSelect: () => open(dot),
      }))
    const theory = cells.flatMap((cell) => {
      const y = expected.values[cell] ?? null
      return y === null
        ? []
        : (isDistribution ? [-0.3, 0.3] : [0]).map((dx) => ({ x: (xs[cell] ?? 0) + dx, y }))
    })
    const first = rows[cells[0] ?? 0]
    const name = (first && nameOf(first)) ?? (expected.name && measure.measured)
    // A single point cannot have a band, so it keeps its interval as a whisker.
    const points = intervals.length > 1 ? intervals.map(({ low, high, ...point }) => point) : intervals
    return {
      band: { mark: 'band', color: style.color, points: intervals.map(({ label, ...point }) => point) },
      line: { ...style, name: isDistribution ? undefined : name, mark: 'line', className: 'series', points },
      theory: {
        name: line === 0 ? expected.name : undefined,
        mark: 'line',
        color: 'ink',
        dash: 'dotted',
        points: theory,
      },
      runs: { ...style, mark: 'dots', className: 'runs faint', points: runs },
    } satisfies Record<string, Series>
  })
  const values = [
    ...rows.flatMap((row) =>
      [row.p05, row.p95, row[centre], isDistribution ? row.high : null].filter((value) => value !== null),
    ),
    ...drawn.map(({ value }) => value),
    // A theoretical bound may leave the chart, but a baseline is what the values are read against.
    ...(plan.measure.baselines ? expected.values.filter((value) => value !== null) : []),
  ]
  const top = Math.max(1, ...values) * UNFINISHED_FACTOR
  const unfinished = [...new Set(xs)].flatMap((x): Point[] => {
    const runs = dots.filter(({ cell }) => xs[cell] === x)
    const worst = worstOf(runs)
    if (!worst || Number.isFinite(worst.value)) return []
    const counts = rows.flatMap(({ trials, happened }, cell) =>
      xs[cell] === x && happened < trials ? [{ cell, count: trials - happened, trials }] : [],
    )
    const text = counts.map(({ count, trials }) => `${count}/${trials}`).join(' · ')
    const named = counts.map(({ cell, count, trials }) =>
      measure.valueAt(measure.someRuns(count, trials), places[cell] ?? ''),
    )
    const label = `${measure.unfinishedMark}: ${messages.format.list(named)}`
    return [{ x, y: top, text, label, onSelect: () => open(worst) }]
  })
  const marks: Series[] = (['band', 'line', 'theory', 'runs'] as const).flatMap((part) =>
    series.map((one) => one[part]),
  )
  if (unfinished.length > 0) {
    marks.push({
      name: measure.unfinishedMark,
      mark: 'dots',
      marker: 'cross',
      color: 'ink',
      points: unfinished,
    })
    // Leaves room for the counts above the marks.
    values.push(top * UNFINISHED_FACTOR)
  }
  return (
    <Chart
      className="measure-chart"
      width={width}
      height={HEIGHT_PX}
      label={`${heading}. ${axis.title}`}
      x={axis}
      y={outcomeAxis(values, unit === 'ms', messages)}
      legendTitle={lines && !isDistribution ? axisTitle(lines.name, messages) : undefined}
      series={marks}
    />
  )
}
