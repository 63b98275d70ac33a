import '../../ui/table.css'
import type { ParameterValue } from '../../core/parameter.ts'
import { MAX_TRIAL_ROUNDS } from '../../lab/sweep/measure.ts'
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import type { Row } from '../../lab/sweep/table.ts'
import { useMessages } from '../../ui/words.ts'
import type { TrialDot } from './measure-chart.tsx'
import { axisLabel, axisValueLabel } from './value-words.ts'

interface SweepTableProps {
  readonly plan: SweepPlan
  readonly rows: readonly Row[]
  readonly dots: readonly TrialDot[]
  addressOf(dot: TrialDot): string
}

/** The chart as a table, with links to each cell's median and highest run. */
export function SweepTable({ plan, rows, dots, addressOf }: SweepTableProps) {
  const words = useMessages()
  const { measure, format } = words
  const figureOf = (row: Row, value: number | null): string =>
    value === null
      ? '–'
      : row.unit === 'ms'
        ? format.seconds(value)
        : format.number(value < 1 ? Number(value.toPrecision(2)) : Math.round(value * 10) / 10)
  /** An outcome that never occurred is shown as an upper bound, and a constant one needs no interval. */
  const meanOf = (row: Row): string => {
    const { mean, low, high } = row
    if (low === null || high === null || low === high) return figureOf(row, mean)
    if (mean === 0) return measure.table.below(figureOf(row, high))
    return `${figureOf(row, mean)} (${figureOf(row, low)} – ${figureOf(row, high)})`
  }
  const name = (axis: { readonly name: string } | null, value: ParameterValue | null): string =>
    axis === null || value === null ? '' : axisValueLabel(axis.name, value, plan, words)
  const isAllHappened = rows.every(({ happened, trials }) => happened === trials)
  return (
    <table className="twin">
      <thead>
        <tr>
          {plan.lines && <th scope="col">{axisLabel(plan.lines.name, words)}</th>}
          <th scope="col">{axisLabel(plan.across.name, words)}</th>
          <th scope="col">{measure.table.median}</th>
          <th scope="col">{measure.table.ninth}</th>
          <th scope="col">{measure.table.mean}</th>
          {!isAllHappened && <th scope="col">{measure.table.never(MAX_TRIAL_ROUNDS)}</th>}
          <th scope="col">{measure.table.look}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row, cell) => {
          const own = dots.filter((dot) => dot.cell === cell).sort((a, b) => a.value - b.value)
          const links = [
            { dot: own[Math.floor((own.length - 1) / 2)], word: measure.table.typical },
            { dot: own.at(-1), word: measure.table.slowest },
          ]
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a cell is identified by its index.
            <tr key={cell}>
              {plan.lines && <th scope="row">{name(plan.lines, row.line)}</th>}
              <th scope="row">{name(plan.across, row.across)}</th>
              <td>{figureOf(row, row.p50)}</td>
              <td>
                {figureOf(row, row.p05)} – {figureOf(row, row.p95)}
              </td>
              <td>{meanOf(row)}</td>
              {!isAllHappened && (
                <td>{row.happened < row.trials && measure.neverIn(row.trials - row.happened, row.trials)}</td>
              )}
              <td>
                {links.map(({ dot, word }) =>
                  dot ? (
                    <a
                      key={word}
                      href={addressOf(dot)}
                      target="_blank"
                      rel="noreferrer"
                      title={measure.openRun}
                    >
                      {word}
                    </a>
                  ) : null,
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
