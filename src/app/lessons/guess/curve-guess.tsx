/** The guess input for a curve. The student draws it, and the run draws the actual curve on top. */
import './guess.css'
import type { Answer, CurveForm } from '../../../lessons/lesson.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { useMessages } from '../../../ui/words.ts'
import { Chart, type ChartLayout, chartLayout, fontScale } from '../../../views/spread/chart.tsx'
import { flatCurve } from './draw-curve.ts'
import type { GuessProps } from './guess.ts'
import { usePen } from './use-pen.ts'

const HEIGHT_PX = 250
/** The height once the run is over, which leaves room for the explanation. */
const HEIGHT_OVER_PX = 200

export function CurveGuess({ form, guess, truth, isOver, others, change }: GuessProps<CurveForm>) {
  const { lessons, format } = useMessages()
  const { curve: words } = lessons
  const [ref, width] = useWidth<HTMLDivElement>()
  const { rounds, nodes } = form
  // Presentation mode has larger text, so the chart grows by half as much as the text does.
  const height = (isOver ? HEIGHT_OVER_PX : HEIGHT_PX) * (0.5 + fontScale() / 2)
  const field = chartLayout(width, height, 0, rounds, nodes)
  const curve = guess ?? flatCurve(rounds)
  const { round, known, handlers } = usePen(form, field, curve, change)

  const pathOf = (heights: Answer): string =>
    heights.map((value, at) => `${at === 0 ? 'M' : 'L'}${field.x(at)},${field.y(value)}`).join('')
  const description =
    truth && isOver ? words.happened(roundsToRead(truth).map((at) => words.at(at, truth[at] ?? 0))) : ''
  const chart = (
    <Chart field={field} label={description || words.label} xLabel={words.rounds} number={format.number}>
      {others.map((other, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list is append-only.
        <path key={i} className="other-run" d={pathOf(clipCurve(other, rounds))} />
      ))}
      {(guess || change) && <path className={guess ? 'guess' : 'guess none'} d={pathOf(curve)} />}
      {truth && <path className="measured" d={pathOf(clipCurve(truth, rounds))} />}
      {truth && (
        <circle
          className="measured-point"
          cx={field.x(Math.min(truth.length - 1, rounds))}
          cy={field.y(truth.at(-1) ?? 1)}
          r={5}
        />
      )}
      {change && <circle className="pen" cx={field.x(round)} cy={field.y(known)} r={7} />}
      {!guess && change && (
        <text className="draw-here" x={field.x(rounds * 0.08)} y={field.y(1) - 14}>{`↗ ${words.hint}`}</text>
      )}
      {guess && !change && (
        <LineLabel field={field} at={rounds * 0.98} height={guess.at(-1) ?? 1} text={lessons.you} />
      )}
    </Chart>
  )
  return (
    <div className="curve-guess" ref={ref}>
      {width > 0 &&
        (change ? (
          <div
            className="drawing"
            role="slider"
            data-walked
            tabIndex={0}
            aria-label={words.label}
            aria-valuemin={1}
            aria-valuemax={nodes}
            aria-valuenow={known}
            aria-valuetext={words.at(round, known)}
            {...handlers}
          >
            {chart}
          </div>
        ) : (
          chart
        ))}
      {change && <p className="hint">{words.help}</p>}
    </div>
  )
}

interface LineLabelProps {
  readonly field: ChartLayout
  readonly at: number
  readonly height: number
  readonly text: string
}

/** Labels a line near its end. */
function LineLabel({ field, at, height, text }: LineLabelProps) {
  const y = field.y(height)
  return (
    <text className="line-sign" x={field.x(at)} y={y < field.top + 20 ? y + 18 : y - 8}>
      {text}
    </text>
  )
}

/** Clips a curve to the chart's last round. */
function clipCurve(curve: Answer, rounds: number): Answer {
  return curve.slice(0, rounds + 1)
}

/** Picks a few evenly spaced rounds for the screen reader's description. */
function roundsToRead(curve: Answer): readonly number[] {
  const last = curve.length - 1
  return [...new Set([0, Math.round(last / 3), Math.round((last * 2) / 3), last])]
}
