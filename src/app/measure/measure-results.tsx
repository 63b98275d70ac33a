import { useMemo, useState } from 'react'
import { SUSPECT } from '../../core/belief.ts'
import type { Registry } from '../../core/scenario.ts'
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import { sweepRows } from '../../lab/sweep/table.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { useWidth } from '../../ui/use-width.ts'
import { useMessages } from '../../ui/words.ts'
import { trialDotsOf } from './dots.ts'
import { expectedValuesOf } from './expected.ts'
import { fittedValues, logFitsOf } from './growth.ts'
import { SweepChart, type TrialDot } from './measure-chart.tsx'
import { ResultDownloads } from './measure-files.tsx'
import { LabelledSelect } from './measure-form.tsx'
import { SweepLegend } from './measure-legend.tsx'
import { ExperimentProgress } from './measure-progress.tsx'
import { SweepTable } from './measure-table.tsx'
import type { MeasurementProgress } from './measurement.ts'
import { isLogarithmic } from './places.ts'
import { trialUrl } from './trial-link.ts'
import { axisLabel, describeSweepCluster } from './value-words.ts'

interface Props {
  readonly progress: MeasurementProgress
  readonly registry: Registry
}

/** More dots than this overlap and are slow to draw. */
const MAX_DOTS = 3000

/** Shows the results so far. */
export function SweepResults({ progress, registry }: Props) {
  const words = useMessages()
  const { measure } = words
  const { plan, found, state } = progress
  const outcomes = Object.keys(plan.measure.outcomes)
  const [selected, setSelected] = useState('')
  const [showsDots, setShowsDots] = useState(false)
  const [ref, width] = useWidth<HTMLDivElement>()
  const outcome = outcomes.includes(selected) ? selected : defaultOutcome(plan)
  const rows = useMemo(() => sweepRows(plan, found, [outcome]), [plan, found, outcome])
  const dots = useMemo(() => trialDotsOf(plan, found, outcome), [plan, found, outcome])
  const expected = useMemo(() => expectedValuesOf(plan, outcome), [plan, outcome])
  const growth = expected.theory ? [] : logFitsOf(plan, rows)
  const addressOf = ({ cell, trial }: TrialDot): string => trialUrl(plan, cell, trial, registry)
  const worst = useMemo(() => dots.toSorted((one, other) => other.value - one.value)[0], [dots])
  const unit = rows[0] ? measure.units[rows[0].unit] : ''
  const heading = [measure.outcomes[outcome], unit && `(${unit})`].filter(Boolean).join(' ')
  return (
    <section className="measure-results" ref={ref} aria-label={heading}>
      <ExperimentProgress progress={progress} />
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
        {worst && (
          <a href={addressOf(worst)} target="_blank" rel="noreferrer">
            {measure.worst}
          </a>
        )}
      </div>
      <h3>{heading}</h3>
      <p className="note">{describeSweepCluster(plan, words)}</p>
      {width > 0 && rows.some(({ happened }) => happened > 0) && (
        <SweepChart
          plan={plan}
          rows={rows}
          width={width}
          addressOf={addressOf}
          expected={expected.theory ? expected.values : fittedValues(growth, rows)}
          dots={showsDots ? dots.slice(0, MAX_DOTS) : []}
          label={`${heading}. ${axisLabel(plan.across.name, words)}`}
        />
      )}
      {progress.state === 'done' && rows.every(({ happened }) => happened === 0) && (
        <p className="note">{measure.never}</p>
      )}
      <p className="measure-axis">
        {axisLabel(plan.across.name, words)}
        {isLogarithmic(plan.across.values) && `, ${measure.logarithmic}`}
      </p>
      <SweepLegend plan={plan} theory={expected.theory} growth={growth} />
      <p className="note">
        {rows[0]?.unit === 'ms' ? measure.legend : measure.legendOfCounts}{' '}
        {expected.theory && measure.theories[expected.theory]}
        {expected.lack && words.spread.lacks[expected.lack]}{' '}
        {showsDots && dots.length > MAX_DOTS && measure.someDots(MAX_DOTS)}
      </p>
      <details>
        <summary>{measure.table.heading}</summary>
        <SweepTable plan={plan} rows={rows} dots={dots} addressOf={addressOf} />
      </details>
      {state !== 'running' && found.length > 0 && <ResultDownloads progress={progress} />}
    </section>
  )
}

/**
 * Returns the default outcome: all nodes know of the failure. In protocols with suspicion, that is later than all
 * suspecting it.
 */
function defaultOutcome({ measure, cells }: SweepPlan): string {
  const protocols = new Set(cells.map(({ scenario }) => scenario.protocol))
  const saysDead = DECLARATIONS.some(({ name, beliefs }) => protocols.has(name) && beliefs.includes(SUSPECT))
  const first = saysDead ? 'allDead' : 'allSuspicion'
  return first in measure.outcomes ? first : (Object.keys(measure.outcomes)[0] ?? '')
}
