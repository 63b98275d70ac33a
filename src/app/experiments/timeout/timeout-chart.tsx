/** The chart of detection time against false positives. */
import { useMessages } from '../../../ui/messages.ts'
import { chartLayout } from '../../../views/spread/chart.tsx'
import { logChartScale, logTicks } from '../scales.ts'
import { SeriesMarker, seriesClass } from '../series.tsx'
import type { SettingResult } from './advice.ts'
import { SYSTEMS } from './systems.ts'

interface Props {
  readonly settings: readonly SettingResult[]
  readonly chosen: number
  readonly width: number
  choose(cell: number): void
}

const HEIGHT_PX = 360
/** The margin beyond the outermost points, as a factor. */
const MARGIN_FACTOR = 1.25

/**
 * Plots detection time against false positives. Each setting is a marker, and each system's default is
 * labelled.
 */
export function TimeoutChart({ settings, chosen, width, choose }: Props) {
  const { timeout, format } = useMessages()
  const seconds = settings.map(({ noticedMs }) => noticedMs / 1000)
  const [from, to] = [Math.min(...seconds) / MARGIN_FACTOR, Math.max(...seconds) * MARGIN_FACTOR]
  const rates = logChartScale([1, ...settings.flatMap(({ falseDeaths, high }) => [falseDeaths, high])])
  const field = chartLayout(width, HEIGHT_PX, Math.log10(from), Math.log10(to), 1)
  const x = (ms: number): number => field.x(Math.log10(ms / 1000))
  const y = (rate: number): number => field.y(rates.at(rate))
  const systems = SYSTEMS.filter((system) => settings.some((one) => one.system === system))
  return (
    <svg
      className="chart timeout-chart"
      width={width}
      height={HEIGHT_PX}
      role="img"
      aria-label={timeout.chart}
    >
      {rates.steps.map((rate) => (
        <g key={rate}>
          <line className="grid" x1={field.left} x2={field.right} y1={y(rate)} y2={y(rate)} />
          <text className="tick y" x={field.left - 6} y={y(rate) + 4}>
            {format.brief(rate)}
          </text>
        </g>
      ))}
      {logTicks(from, to).map((value) => (
        <text key={value} className="tick x" x={x(1000 * value)} y={field.bottom + 20}>
          {format.number(value)}
        </text>
      ))}
      {systems.map((system, series) => {
        const own = settings.filter((one) => one.system === system)
        return (
          <g key={system.name} className={`series ${seriesClass(series)}`}>
            <polyline
              className="series-line"
              points={own.map((one) => `${x(one.noticedMs)},${y(one.falseDeaths)}`).join(' ')}
            />
            {own.map((one) => {
              const point = { x: x(one.noticedMs), y: y(one.falseDeaths) }
              const isShipped = one.value === system.shipped
              return (
                // biome-ignore lint/a11y/noStaticElementInteractions: the table offers the same by keyboard.
                <g
                  key={one.cell}
                  className={one.cell === chosen ? 'setting chosen' : 'setting'}
                  onClick={() => choose(one.cell)}
                >
                  <line className="reach" x1={point.x} x2={point.x} y1={y(one.high)} y2={y(one.low)} />
                  <circle className="target" cx={point.x} cy={point.y} r="14" />
                  <SeriesMarker series={series} {...point} scale={isShipped ? 1.5 : 1} />
                  {isShipped && (
                    <text className="shipped" x={point.x} y={point.y - 20}>
                      {system.name}
                    </text>
                  )}
                </g>
              )
            })}
          </g>
        )
      })}
    </svg>
  )
}
