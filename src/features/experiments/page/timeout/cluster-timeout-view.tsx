/** The question for the timeout of the playground's cluster, and its answer. */
import { useMemo } from 'react'
import { usePage } from '../../../../app/page.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import type { Registry } from '../../../../sim/core/scenario.ts'
import { Chart } from '../../../../ui/chart/chart.tsx'
import { logAxisFromZero } from '../../../../ui/chart/layout.ts'
import { seriesStyle } from '../../../../ui/chart/series.tsx'
import { DataTable } from '../../../../ui/data-table.tsx'
import { useWidth } from '../../../../ui/hooks/use-width.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { measureIn } from '../../messages/measure.ts'
import { type TimeoutMessages, withTimeoutText } from '../../messages/timeout.ts'
import { HEALTHY_ROUNDS, MAX_TRIAL_ROUNDS } from '../../sweep/measure.ts'
import { planText, readPlan, type SweepPlan } from '../../sweep/plan.ts'
import { axisTitle, axisValueLabel, describeConditions, formatOutcome } from '../axis-labels.ts'
import { Answer, ExperimentProgress, OlderResultsNotice, type ResultsProps } from '../experiment-progress.tsx'
import { acrossAxis } from '../sweep-chart.tsx'
import type { PlanFormProps } from '../sweep-form.tsx'
import {
  clusterTimeoutPlan,
  type TimeoutResult,
  timeoutSliderOf,
  tryFragment,
  weighTimeouts,
} from './cluster-timeout.ts'

/** States where the measured cluster may differ from the playground's: its size and its T_cleanup. */
function describeLimits(
  { cells, across }: SweepPlan,
  { maximumNodes }: Registry,
  t: TimeoutMessages,
): string {
  const { own } = t.timeout
  const longest = Math.max(...across.values.map(Number))
  const notes: string[] = []
  if (cells.every(({ scenario }) => scenario.nodes === maximumNodes)) notes.push(own.nodeLimit(maximumNodes))
  if (across.name === 'tFailMs' && cells.every(({ scenario }) => scenario.params.tCleanupMs === longest))
    notes.push(own.cleanup(t.format.exactSeconds(longest)))
  return notes.join(' ')
}

export function ClusterTimeoutForm({ cluster, start }: PlanFormProps) {
  const t = withTimeoutText(useMessages())
  const { own } = t.timeout
  const raw = useMemo(() => clusterTimeoutPlan(cluster), [cluster])
  const plan = useMemo(() => readPlan(raw, cluster.registry), [raw, cluster])
  const about = plan.ok
    ? describeConditions(plan.value, cluster.registry, t)
    : t.errors[plan.error.code](plan.error.values)
  const limits = plan.ok && describeLimits(plan.value, cluster.registry, t)
  return (
    <section className="measure-cluster">
      <h3>{own.heading}</h3>
      <p className="hint">{raw ? about : own.noTimeout}</p>
      {limits && <p className="hint">{limits}</p>}
      {raw && plan.ok && (
        <button type="button" className="prime" onClick={() => start(planText(raw), plan.value)}>
          {own.find}
        </button>
      )}
    </section>
  )
}

const HEIGHT_PX = 270
/** In a narrower chart, the points' texts would overlap. */
const LABELLED_WIDTH_PX = 600

export function ClusterTimeoutResults({ progress, registry }: ResultsProps) {
  const page = usePage()
  const t = withTimeoutText(useMessages())
  const { format } = t
  const measure = measureIn(t)
  const { own } = t.timeout
  const { plan, found, state } = progress
  const [ref, width] = useWidth<HTMLDivElement>()
  const { results, best } = useMemo(() => weighTimeouts(plan, found), [plan, found])
  const name = axisTitle(plan.across.name, t)
  const settingOf = ({ value }: TimeoutResult): string => axisValueLabel(plan.across.name, value, plan, t)
  /** The playground's slider shows a multiplier as the time that it gives. */
  const withTime = (one: TimeoutResult): string => {
    const scenario = plan.cells[one.cell]?.scenario
    const unitMs = scenario && timeoutSliderOf({ scenario, registry })?.unitMs
    return unitMs ? measure.valueAt(settingOf(one), format.roughly(one.value * unitMs)) : settingOf(one)
  }
  const timeOf = ({ detection: { p50 } }: TimeoutResult): string => (p50 === null ? '–' : format.roughly(p50))
  const countOf = (one: TimeoutResult): string => formatOutcome('verdicts/run', one.falsePositives, t)
  const missedBy = ({ detection }: TimeoutResult): number => detection.trials - detection.happened
  const routeOf = (one: TimeoutResult) => ({ fragment: tryFragment(plan, one, registry) })
  const adviceFor = (one: TimeoutResult): string => {
    const longest = results.at(-1) ?? one
    if (longest.falsePositives === 0) return own.answer(name, withTime(one), plan.trials, HEALTHY_ROUNDS)
    const noneSafe = own.noneSafe(name, withTime(longest), countOf(longest), HEALTHY_ROUNDS)
    return one === longest ? noneSafe : `${noneSafe} ${own.noHelp(withTime(one), countOf(one))}`
  }
  const heading = `${measure.outcomes.falsePositives} (${measure.units['verdicts/run']})`
  const points = results.map((one) => ({
    x: one.value,
    y: one.falsePositives,
    text: width >= LABELLED_WIDTH_PX || one === best ? timeOf(one) : undefined,
    size: state === 'done' && one === best && one.falsePositives === 0 ? 1.8 : 1,
    label: own.point(settingOf(one), countOf(one), timeOf(one)),
    onSelect: () => page.route.navigate(routeOf(one)),
  }))
  return (
    <section className="measure-results" ref={ref} aria-label={t.timeout.advice}>
      <OlderResultsNotice progress={progress} />
      <Answer progress={progress}>
        {best && (
          <>
            {adviceFor(best)} {best.detection.happened > 0 && own.detects(timeOf(best))}{' '}
            {missedBy(best) > 0 && own.missed(missedBy(best), plan.trials)}{' '}
            {results.every(({ falsePositives }) => falsePositives === 0) && own.allSafe}{' '}
            {describeLimits(plan, registry, t)} <RouteLink to={routeOf(best)}>{own.tryIt}</RouteLink>
          </>
        )}
      </Answer>
      <h3>{heading}</h3>
      <p className="note">{describeConditions(plan, registry, t)}</p>
      {width > 0 && (
        <Chart
          className="measure-chart"
          width={width}
          height={HEIGHT_PX}
          label={heading}
          x={{ ...acrossAxis(plan, t).axis, log: false, title: name }}
          // The extra value leaves room for the text above the highest point.
          y={{
            ...logAxisFromZero([1, ...points.flatMap(({ y }) => [y, 4 * y])], format.brief),
            title: measure.logarithmic,
          }}
          series={[{ ...seriesStyle(0), mark: 'line', className: 'series', points }]}
        />
      )}
      <p className="note">{own.legend}</p>
      <details>
        <summary>{measure.table.heading}</summary>
        <DataTable
          rows={results}
          columns={[
            [
              name,
              (one) => (
                <RouteLink key={one.cell} to={routeOf(one)}>
                  {settingOf(one)}
                </RouteLink>
              ),
            ],
            [heading, countOf],
            [t.timeout.figures.detection, timeOf],
            [
              measure.table.never(MAX_TRIAL_ROUNDS),
              (one) => measure.someRuns(missedBy(one), one.detection.trials),
            ],
          ]}
        />
      </details>
      <ExperimentProgress progress={progress} />
    </section>
  )
}
