import type { Scenario } from '../../core/scenario.ts'
import { useLaterWords } from '../../ui/words.ts'
import { Chart, fieldOf } from '../../views/spread/chart.tsx'
import { Expected } from '../../views/spread/curve-chart.tsx'
import type { CrowdSummary } from './account/account.ts'

interface Props {
  readonly account: CrowdSummary
  readonly scenario: Scenario
  readonly width: number
}

const HEIGHT_PX = 240
const LEAST_ROUNDS = 12
const MOST_CORNERS = 250

/** How many have the news of the member, and how many doubt it, beside what arithmetic expects. */
export function CrowdChart({ account, scenario, width }: Props) {
  const { crowd, spread, format } = useLaterWords()
  const { points, theory, telling, patience } = account
  const having = account.condition === 'up' ? crowd.having : crowd.havingLast
  const last = Math.max(
    LEAST_ROUNDS,
    theory ? theory.band.to + 1 : 0,
    patience === null ? 0 : Math.ceil(patience) + 3,
    points.at(-1)?.rounds ?? 0,
  )
  const field = fieldOf(width, HEIGHT_PX, 0, last, scenario.nodes)
  // A line has no more corners than one could see.
  const every = Math.ceil(points.length / MOST_CORNERS)
  const drawn = points.filter((_, i) => i % every === 0 || i === points.length - 1)
  const pathOf = (what: 'having' | 'doubts'): string =>
    points.length === 0
      ? ''
      : `M${drawn.map((point) => [field.x(point.rounds), field.y(point[what])]).join('L')}`
  return (
    <figure>
      <Chart field={field} label={crowd.curve} xLabel={crowd.rounds} number={format.number}>
        {theory && <Expected theory={theory} last={last} x={field.x} y={field.y} />}
        {patience !== null && (
          <g className="patience">
            <line x1={field.x(patience)} x2={field.x(patience)} y1={field.top} y2={field.bottom} />
            <text x={field.x(patience) - 6 * field.scale} y={field.top + 14 * field.scale}>
              {crowd.patience}
            </text>
          </g>
        )}
        {telling !== 'beliefs' && <path className="measured" d={pathOf('having')} />}
        {telling !== 'rumour' && <path className="doubting" d={pathOf('doubts')} />}
      </Chart>
      <figcaption className="crowd-key">
        {telling !== 'beliefs' && (
          <span className="having">{telling === 'rumour' ? crowd.hearing : having}</span>
        )}
        {telling !== 'rumour' && <span className="doubting">{crowd.doubting}</span>}
        {theory && (
          <>
            <span className="expected">{crowd.expected}</span>
            <span className="ends">{spread.endsSign}</span>
          </>
        )}
      </figcaption>
    </figure>
  )
}
