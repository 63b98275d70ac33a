/** A sweep's results: the outcome selector, the chart, and the table with links to single runs. */
import { useMemo, useState } from 'react'
import { measuredOutcomes } from '../../experiments/sweep/block.ts'
import { isFigure, MAX_TRIAL_ROUNDS } from '../../experiments/sweep/measure.ts'
import type { SweepPlan } from '../../experiments/sweep/plan.ts'
import { comparableRow, type Row, sweepRows } from '../../experiments/sweep/table.ts'
import type { Messages } from '../../locales/index.ts'
import { DataTable } from '../../ui/data-table.tsx'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePage } from '../page.ts'
import { RouteLink } from '../route-link.tsx'
import { axisTitle, axisValueLabel, cellLabel, describeConditions, formatOutcome } from './axis-labels.ts'
import { Answer, ExperimentProgress, OlderResultsNotice, type ResultsProps } from './experiment-progress.tsx'
import { runRoute, trialUrl } from './links.ts'
import { FORMER_QUESTIONS, questionOf } from './questions.ts'
import { SweepChart, showsDistributions } from './sweep-chart.tsx'
import { LabelledSelect } from './sweep-form.tsx'
import { expectedValuesOf, fittedValues, logFitsOf } from './theory.ts'
import { type TrialDot, trialDotsOf, worstOf } from './trial-dots.ts'

interface Props extends ResultsProps {
  /** The outcome to show first. */
  readonly first?: string
  /** The answer to a ready-made question. By default, the chart is summarised. */
  readonly answer?: string | undefined
}

/** More dots than this overlap and are slow to draw. */
const MAX_DOTS = 3000

/** Shows the results so far. */
export function SweepResults({ progress, registry, first = '', answer }: Props) {
  const page = usePage()
  const t = useMessages()
  const { measure } = t
  const { plan, found } = progress
  const baselines = Object.values(plan.measure.baselines ?? {})
  const outcomes = measuredOutcomes(plan, found)
    .filter((name) => !baselines.includes(name))
    .sort((a, b) => Number(isFigure(b)) - Number(isFigure(a)))
  const [selected, setSelected] = useState(first)
  const [wantsDots, setShowsDots] = useState<boolean | null>(null)
  const showsDots = wantsDots ?? showsDistributions(plan)
  const [ref, width] = useWidth<HTMLDivElement>()
  const wanted = selected || questionOf(progress.text, FORMER_QUESTIONS)?.outcome
  const outcome = outcomes.find((name) => name === wanted) ?? defaultOutcome(outcomes)
  const rows = useMemo(() => sweepRows(plan, found, [outcome]).map(comparableRow), [plan, found, outcome])
  const dots = useMemo(() => trialDotsOf(plan, found, rows), [plan, found, rows])
  const expected = useMemo(() => expectedValuesOf(plan, outcome, found), [plan, outcome, found])
  const growth = expected.theory ? [] : logFitsOf(plan, rows)
  const fit = growth.find((one) => one !== null)
  const addressOf = ({ cell, trial }: TrialDot): string => trialUrl(plan, cell, trial, registry)
  const conditions = useMemo(() => describeConditions(plan, registry, t), [plan, registry, t])
  const worst = useMemo(() => worstOf(dots), [dots])
  // The theories give means. Counts are often 0 or a few integers, so their median would hide the trend.
  const centre = rows[0]?.unit === 'ms' && !expected.theory ? 'p50' : 'mean'
  const unfinished = dots.filter(({ value }) => !Number.isFinite(value)).length
  const growsWithSize =
    expected.theory === 'spread' && plan.across.name === 'nodes' && !showsDistributions(plan)
  const unit = rows[0] ? measure.units[rows[0].unit] : ''
  const heading = [measure.outcomes[outcome], unit && `(${unit})`].filter(Boolean).join(' ')
  return (
    <section className="measure-results" ref={ref} aria-label={heading}>
      <OlderResultsNotice progress={progress} />
      <Answer progress={progress}>
        {(outcome === first && answer) || summaryOf(plan, rows, centre, t)}
        {unfinished > 0 &&
          unfinished < dots.length &&
          ` ${measure.unfinished(unfinished, dots.length, MAX_TRIAL_ROUNDS)}`}
      </Answer>
      <h3>{heading}</h3>
      <p className="note">{conditions}</p>
      {width > 0 && (
        <SweepChart
          plan={plan}
          rows={rows}
          centre={centre}
          width={width}
          open={(dot) => page.route.navigate(runRoute(addressOf(dot)))}
          expected={
            expected.theory
              ? {
                  // The axis is scaled to the measurements, so the theory waits for the first.
                  values: expected.values.map((value, cell) =>
                    dots.length > 0 ? value && value * (rows[cell]?.roundMs ?? 1) : null,
                  ),
                  name: growsWithSize ? measure.theoryGrows : measure.theoryLine[expected.theory],
                }
              : { values: fittedValues(growth, rows), name: fit && measure.growth(plan.lines ? null : fit) }
          }
          dots={dots}
          shownDots={showsDots ? MAX_DOTS : 0}
          label={`${heading}. ${axisTitle(plan.across.name, t)}`}
        />
      )}
      <p className="note">
        {measure.legend(measure.centres[centre], showsDistributions(plan), unfinished > 0)}{' '}
        {expected.theory && measure.theories[expected.theory]}
        {expected.mismatch && t.spread.mismatches[expected.mismatch]}{' '}
        {showsDots && dots.length > MAX_DOTS && measure.someDots(MAX_DOTS)}
      </p>
      <div className="measure-choices">
        <LabelledSelect label={measure.outcome} value={outcome} change={setSelected}>
          {outcomes.map((name) => (
            <option key={name} value={name}>
              {measure.outcomes[name]}
            </option>
          ))}
        </LabelledSelect>
        <label className="toggle">
          <input
            type="checkbox"
            checked={showsDots}
            onChange={(event) => setShowsDots(event.target.checked)}
          />
          {measure.dots}
        </label>
        <span className="measure-worst">
          {worst && <RouteLink to={runRoute(addressOf(worst))}>{measure.worst}</RouteLink>}
        </span>
      </div>
      <ExperimentProgress progress={progress} />
      <details>
        <summary>{measure.table.heading}</summary>
        <SweepTable plan={plan} rows={rows} dots={dots} addressOf={addressOf} />
      </details>
    </section>
  )
}

/** Returns the playground's figure, which is listed first, or for older results another time until all nodes know. */
function defaultOutcome([first = '']: readonly string[]): string {
  return first === 'firstSuspicion' ? 'allSuspicion' : first
}

/** States the lowest and the highest value of a chart, each with its cell. */
function summaryOf(plan: SweepPlan, rows: readonly Row[], centre: 'mean' | 'p50', t: Messages): string {
  const { measure } = t
  const sorted = rows
    .filter(({ happened }) => happened > 0)
    .sort((a, b) => Number(a[centre]) - Number(b[centre]))
  const [lowest, highest] = [sorted[0], sorted.at(-1)]
  if (!lowest || !highest) return measure.never
  const figureOf = (row: Row): string => formatOutcome(row.unit, Number(row[centre]), t)
  const ends = [lowest, highest].map((row) => measure.valueAt(figureOf(row), cellLabel(plan, row, t)))
  // A value without a name would also speak for the cells that never finished.
  const finished = t.format.list(sorted.map((row) => cellLabel(plan, row, t)))
  const shared = sorted.length < rows.length ? measure.valueAt(figureOf(lowest), finished) : figureOf(lowest)
  const [low = '', high] = figureOf(lowest) === figureOf(highest) ? [shared] : ends
  const unit = lowest.unit === 'ms' ? '' : measure.units[lowest.unit]
  return measure.summary(measure.outcomes[lowest.outcome] ?? '', measure.centres[centre], unit, low, high)
}

interface SweepTableProps {
  readonly plan: SweepPlan
  readonly rows: readonly Row[]
  readonly dots: readonly TrialDot[]
  addressOf(dot: TrialDot): string
}

/** The chart as a table, with links to each cell's median and highest run. */
function SweepTable({ plan, rows, dots, addressOf }: SweepTableProps) {
  const t = useMessages()
  const { measure } = t
  const figureOf = (row: Row, value: number | null): string =>
    value === null ? '–' : formatOutcome(row.unit, value, t)
  /** An outcome that never occurred is shown as an upper bound, and a constant one needs no interval. */
  const meanOf = (row: Row): string => {
    const { mean, low, high } = row
    if (low === null || high === null || low === high) return figureOf(row, mean)
    if (mean === 0) return measure.table.below(figureOf(row, high))
    return `${figureOf(row, mean)} (${figureOf(row, low)} – ${figureOf(row, high)})`
  }
  const { lines, across } = plan
  const hasUnfinished = rows.some(({ happened, trials }) => happened < trials)
  const linksOf = (_: Row, cell: number) => {
    const own = dots.filter((dot) => dot.cell === cell)
    const finished = own.filter(({ value }) => Number.isFinite(value)).sort((a, b) => a.value - b.value)
    const runs = {
      [measure.table.typical]: finished[Math.floor((finished.length - 1) / 2)],
      [measure.table.slowest]: finished.at(-1),
      [measure.table.unfinished]: own.find(({ value }) => !Number.isFinite(value)),
    }
    return Object.entries(runs).map(
      ([text, dot]) =>
        dot && (
          <RouteLink key={text} to={runRoute(addressOf(dot))} title={measure.openRun}>
            {text}
          </RouteLink>
        ),
    )
  }
  return (
    <DataTable
      rows={rows}
      headers={lines ? 2 : 1}
      columns={[
        lines && [axisTitle(lines.name, t), (row) => axisValueLabel(lines.name, row.line ?? '', plan, t)],
        [axisTitle(across.name, t), (row) => axisValueLabel(across.name, row.across, plan, t)],
        [measure.table.median, (row) => figureOf(row, row.p50)],
        [
          hasUnfinished ? measure.table.ninthOfFinished : measure.table.ninth,
          (row) => `${figureOf(row, row.p05)} – ${figureOf(row, row.p95)}`,
        ],
        [measure.table.mean, meanOf],
        hasUnfinished && [
          measure.table.never(MAX_TRIAL_ROUNDS),
          ({ happened, trials }) => happened < trials && measure.neverIn(trials - happened, trials),
        ],
        [measure.table.look, linksOf],
      ]}
    />
  )
}
