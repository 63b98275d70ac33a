import type { SweepPlan } from '../../lab/sweep/plan.ts'
import { useMessages } from '../../ui/words.ts'
import type { TheoryName } from './expected.ts'
import type { LogFit } from './growth.ts'
import { SeriesMarker, seriesClass } from './series.tsx'
import { axisLabel, axisValueLabel } from './value-words.ts'

interface SweepLegendProps {
  readonly plan: SweepPlan
  /** The theory drawn next to the measurements, or null. */
  readonly theory: TheoryName | null
  /** The logarithmic fit of each series, drawn where there is no theory. */
  readonly growth: readonly (LogFit | null)[]
}

/** The chart's legend. */
export function SweepLegend({ plan, theory, growth }: SweepLegendProps) {
  const words = useMessages()
  const { lines } = plan
  const [grows] = growth.filter((one) => one !== null)
  const dotted = theory
    ? words.measure.theoryLine[theory]
    : grows && words.measure.growth(lines === null ? grows : null)
  if (lines === null && !dotted) return null
  return (
    <ul className="measure-lines" aria-label={lines ? axisLabel(lines.name, words) : words.measure.key}>
      {lines && <li>{axisLabel(lines.name, words)}:</li>}
      {(lines?.values ?? [null]).map((value, at) => (
        <li key={String(value)} className={seriesClass(at)}>
          <svg width="34" height="16" aria-hidden="true">
            <path className="series-line" d="M1 8h32" />
            <SeriesMarker series={at} x={17} y={8} />
          </svg>
          {lines && value !== null ? axisValueLabel(lines.name, value, plan, words) : words.measure.measured}
        </li>
      ))}
      {dotted && (
        <li>
          <svg width="34" height="16" aria-hidden="true">
            <path className="series-theory" d="M2 8h32" />
          </svg>
          {dotted}
        </li>
      )}
    </ul>
  )
}
