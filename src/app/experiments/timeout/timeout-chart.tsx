/** The chart of detection time against false positives. */
import { Chart } from '../../../ui/chart/chart.tsx'
import { logAxisFromZero } from '../../../ui/chart/layout.ts'
import { seriesStyle } from '../../../ui/chart/series.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { axisLabel } from '../axis-labels.ts'
import type { SettingResult } from './advice.ts'
import { SYSTEMS } from './systems.ts'

interface Props {
  readonly settings: readonly SettingResult[]
  /** The cell of the selected setting. */
  readonly selected: number
  readonly width: number
  open(cell: number): void
}

const HEIGHT_PX = 380
/** The margin beyond the outermost points, as a factor. */
const MARGIN_FACTOR = 1.25

/** Plots one marker per setting, and labels each system's default. */
export function TimeoutChart({ settings, selected, width, open }: Props) {
  const messages = useMessages()
  const { timeout, format } = messages
  const times = settings.map(({ noticedMs }) => noticedMs)
  const rates = settings.flatMap(({ falseDeaths, high }) => [falseDeaths, high])
  const systems = SYSTEMS.filter((system) => settings.some((one) => one.system === system))
  return (
    <Chart
      className="timeout-chart"
      width={width}
      height={HEIGHT_PX}
      label={timeout.chart}
      x={{
        domain: [Math.max(1, Math.min(...times) / MARGIN_FACTOR), Math.max(1, ...times) * MARGIN_FACTOR],
        log: true,
        unit: 'ms',
        title: timeout.across,
      }}
      y={logAxisFromZero([1, ...rates], format.brief)}
      series={systems.map((system, index) => ({
        ...seriesStyle(index),
        mark: 'line',
        className: 'series',
        points: settings
          .filter((one) => one.system === system)
          .map(({ cell, value, noticedMs, falseDeaths, low, high }) => ({
            x: noticedMs,
            y: falseDeaths,
            low,
            high,
            selected: cell === selected,
            ...(value === system.shipped && { size: 1.6, text: system.name }),
            label: timeout.point(
              `${system.name}, ${axisLabel(system.knob, messages)} ${format.number(value)}`,
              format.roughly(noticedMs),
              format.brief(falseDeaths),
            ),
            onSelect: () => open(cell),
          })),
      }))}
    />
  )
}
