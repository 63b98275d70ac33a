/** A sweep's results: the outcome selector, the chart, and the table with links to single runs. */
import { useMemo, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { RouteLink } from '../../../app/route-link.tsx'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { DataTable } from '../../../ui/data-table.tsx'
import { useWidth } from '../../../ui/hooks/use-width.ts'
import { useMessages } from '../../../ui/messages.ts'
import { findingsIn } from '../messages/findings.ts'
import { measureIn } from '../messages/measure.ts'
import type { BlockResult } from '../sweep/block.ts'
import { MAX_TRIAL_ROUNDS } from '../sweep/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import { comparedCells } from '../sweep/sign-test.ts'
import type { Row } from '../sweep/table.ts'
import { axisTitle, axisValueLabel, describeConditions, formatOutcome, outcomeTitle } from './axis-labels.ts'
import { describeUnsuited } from './describe-unsuited.ts'
import { Answer, ExperimentProgress, OlderResultsNotice, type ResultsProps } from './experiment-progress.tsx'
import { LabelledSelect } from './form-fields.tsx'
import { runRoute, trialUrl } from './links.ts'
import { FORMER_QUESTIONS, findReadyMadeQuestion, type Question, readyMadeAnswer } from './questions.ts'
import { racedAnswerOf } from './raced-answer.ts'
import { RacedDetails } from './raced-details.tsx'
import type { RacedPlan } from './raced-plan.ts'
import {
  describeIntervals,
  isSameCell,
  rowsOf,
  runsWithEvents,
  summarizeResults,
  wrongEntriesWhereAccused,
} from './result-summary.ts'
import { shownOutcomes } from './shown-outcomes.ts'
import { suitedResults } from './suited-results.ts'
import { SweepChart, showsDistributions } from './sweep-chart.tsx'
import { expectedValuesOf, fittedValues, logFitsOf } from './theory.ts'
import { type TrialDot, trialDotsOf, worstOf } from './trial-dots.ts'

interface Props extends ResultsProps {
  /** The outcome to show, if the results have it. */
  readonly wanted?: string | undefined
  /** The ready-made question that has this plan. */
  readonly question?: Question | undefined
  /** The race that the plan repeats. */
  readonly raced?: RacedPlan | null
}

/** More dots than this overlap and are slow to draw. */
const MAX_DOTS = 3000

/** Shows the results so far. */
export function SweepResults(props: Props) {
  const t = useMessages()
  const { progress, registry } = props
  const { plan } = progress
  const protocols = useMemo(
    () => plan.cells.map(({ scenario }) => scenarioDeclaration(scenario, registry)),
    [plan, registry],
  )
  const found = useMemo(
    () => suitedResults({ plan, found: progress.found }, registry),
    [progress.found, plan, registry],
  )
  const unsuited = describeUnsuited(plan.measure, protocols, t)
  return (
    <>
      {unsuited && (
        <p className="refused" role="alert">
          {unsuited}
        </p>
      )}
      {protocols.some(plan.measure.appliesTo) ? (
        <Findings {...props} found={found} />
      ) : (
        <ExperimentProgress progress={progress} />
      )}
    </>
  )
}

function Findings({
  progress,
  found,
  registry,
  wanted,
  question,
  raced,
}: Props & Pick<SweepTableProps, 'found'>) {
  const page = usePage()
  const t = useMessages()
  const measure = measureIn(t)
  const { plan, state } = progress
  const outcomes = shownOutcomes(plan, found)
  const [wantsDots, setShowsDots] = useState<boolean | null>(null)
  const showsDots = wantsDots ?? showsDistributions(plan)
  const [ref, width] = useWidth<HTMLDivElement>()
  const first = wanted ?? findReadyMadeQuestion(progress.text, FORMER_QUESTIONS)?.outcome
  const outcome = outcomes.find((name) => name === first) ?? defaultOutcome(outcomes)
  const rows = useMemo(() => rowsOf({ plan, found }, outcome), [plan, found, outcome])
  const dots = useMemo(() => trialDotsOf(plan, found, rows), [plan, found, rows])
  const expected = useMemo(() => expectedValuesOf(plan, outcome, found), [plan, outcome, found])
  const growth = expected.theory ? [] : logFitsOf(plan, rows)
  const fit = growth.find((one) => one !== null)
  const addressOf = ({ cell, trial }: TrialDot): string => trialUrl(plan, cell, trial, registry, found)
  const conditions = useMemo(() => describeConditions(plan, registry, t), [plan, registry, t])
  const worst = useMemo(() => worstOf(dots), [dots])
  // Theories and confidence intervals are about means. Counts are often 0 or a few integers, so their median would
  // hide the trend.
  const needsMean = expected.theory || showsDistributions(plan) || comparedCells(plan).length > 0
  const centre = rows[0]?.unit === 'ms' && !needsMean ? 'p50' : 'mean'
  const racedAnswer = useMemo(
    () => (raced && state === 'done' ? racedAnswerOf({ plan, found }, raced, registry, t) : null),
    [raced, state, plan, found, registry, t],
  )
  const summary = useMemo(() => {
    if (state !== 'done') return []
    if (racedAnswer) return [[racedAnswer.gain, racedAnswer.price].filter(Boolean).join(t.steps.space)]
    const answer = question?.outcome === outcome ? readyMadeAnswer(question, rows, t) : undefined
    return summarizeResults({ plan, found, outcome, centre }, t, answer)
  }, [state, question, racedAnswer, plan, found, outcome, rows, centre, t])
  const accused = useMemo(() => wrongEntriesWhereAccused({ plan, found, outcome }), [plan, found, outcome])
  const unfinished = dots.filter(({ value }) => !Number.isFinite(value)).length
  const growsWithSize =
    expected.theory === 'spread' && plan.across.name === 'nodes' && !showsDistributions(plan)
  // The chart of every run has the name of its bars. A rumour's differs, because it has the runs that died out too.
  const barTitle =
    outcome === 'lastHeard' ? undefined : racedAnswer?.charts[racedAnswer.outcomes.indexOf(outcome)]?.title
  const heading = barTitle ?? outcomeTitle(outcome, rows[0]?.unit, t)
  return (
    <section className="measure-results" ref={ref} aria-label={heading}>
      <OlderResultsNotice progress={progress} />
      <Answer progress={progress}>
        {summary.map((paragraph) => (
          <span key={paragraph} className="measure-finding">{`${paragraph} `}</span>
        ))}
      </Answer>
      {raced && racedAnswer && (
        <RacedDetails answer={racedAnswer} raced={raced} progress={progress} outcome={outcome} />
      )}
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
          heading={heading}
        />
      )}
      <p className="note">
        {showsDistributions(plan)
          ? measure.intervalLegend(describeIntervals(plan, rows, t))
          : measure.legend(measure.centres[centre], unfinished > 0)}{' '}
        {measure.counts[outcome]} {expected.theory && measure.theories[expected.theory]}
        {expected.mismatch && t.spread.mismatches[expected.mismatch]}{' '}
        {expected.omitsStale && findingsIn(t).noTheoryIfStale}{' '}
        {showsDots && dots.length > MAX_DOTS && measure.someDots(MAX_DOTS)}
      </p>
      <div className="measure-choices">
        <LabelledSelect
          label={measure.outcome}
          options={outcomes}
          value={outcome}
          labelOf={(name) => outcomeTitle(name, undefined, t)}
          change={(at) => page.route.update({ at })}
        />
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
        <SweepTable
          plan={plan}
          found={found}
          rows={rows}
          dots={dots}
          accused={accused}
          addressOf={addressOf}
        />
      </details>
    </section>
  )
}

/** Returns the playground's figure, which is listed first, or for older results another time until all nodes know. */
function defaultOutcome([first = '']: readonly string[]): string {
  return first === 'firstSuspicion' ? 'allSuspicion' : first
}

interface SweepTableProps {
  readonly plan: SweepPlan
  readonly found: readonly BlockResult[]
  readonly rows: readonly Row[]
  readonly dots: readonly TrialDot[]
  /** The cells in which members stay accused. */
  readonly accused: readonly Row[]
  addressOf(dot: TrialDot): string
}

/** The chart as a table, with links to each cell's median and highest run. */
function SweepTable({ plan, found, rows, dots, accused, addressOf }: SweepTableProps) {
  const t = useMessages()
  const measure = measureIn(t)
  const figureOf = (row: Row, value: number | null): string =>
    value === null ? '–' : formatOutcome(row.unit, value, t)
  const { inRuns, runs } = findingsIn(t)
  /** Events come with the number of runs that had any, and a constant outcome needs no interval. */
  const meanOf = (row: Row, cell: number): string => {
    const { mean, low, high } = row
    if (accused.some((one) => isSameCell(one, row)))
      return measure.valueAt(figureOf(row, mean), measure.table.accused)
    const interval = low === high ? '' : ` (${figureOf(row, low)} – ${figureOf(row, high)})`
    const count = runsWithEvents({ plan, found }, row.outcome, cell) ?? row.happened
    if (count === row.happened) return figureOf(row, mean) + interval
    const often = inRuns(runs(count, row.happened))
    return count === 0 ? often : `${figureOf(row, mean)}${interval} · ${often}`
  }
  const { lines, across } = plan
  const hasUnfinished = rows.some(({ happened, trials }) => happened < trials)
  const linksOf = (_: Row, cell: number) => {
    const own = dots.filter((dot) => dot.cell === cell)
    const finished = own.filter(({ value }) => Number.isFinite(value)).sort((a, b) => a.value - b.value)
    const links = {
      [measure.table.typical]: finished[Math.floor((finished.length - 1) / 2)],
      [measure.table.slowest]: finished.at(-1),
      [measure.table.unfinished]: own.find(({ value }) => !Number.isFinite(value)),
    }
    return Object.entries(links).map(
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
          ({ happened, trials }) => happened < trials && measure.someRuns(trials - happened, trials),
        ],
        [measure.table.look, linksOf],
      ]}
    />
  )
}
