/** The chart of detection time against false positives. */
import type { Advice } from '../../../experiments/advisor/advice.ts'
import { describeChange } from '../../../interop/config/describe.ts'
import { Chart } from '../../../ui/chart/chart.tsx'
import { logAxisFromZero } from '../../../ui/chart/layout.ts'
import { seriesStyle } from '../../../ui/chart/series.tsx'
import { useMessages } from '../../../ui/messages.ts'

interface Props {
  readonly advice: Advice
  readonly width: number
  open(cell: number): void
}

const HEIGHT_PX = 280
/** The margin beyond the outermost points, as a factor. */
const MARGIN_FACTOR = 1.25

/** Plots one marker per candidate, and labels the current and the recommended one. The tables have the intervals. */
export function TimeoutChart({ advice, width, open }: Props) {
  const messages = useMessages()
  const { timeout, format } = messages
  const { current, recommended } = advice
  const results = advice.results.flatMap((one) => (one.detectionMs ? [{ one, x: one.detectionMs.mean }] : []))
  if (results.length === 0) return null
  const times = results.map(({ x }) => x)
  const rates = results.map(({ one }) => one.falsePositives.mean)
  const systems = [...new Set(results.map(({ one }) => one.system))]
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
        ...(systems.length > 1 && { name: system.name }),
        mark: 'line',
        className: 'series',
        points: results
          .filter(({ one }) => one.system === system)
          .sort((a, b) => a.x - b.x)
          .map(({ one, x }) => ({
            x,
            y: one.falsePositives.mean,
            ...(one === recommended && { size: 1.6, text: timeout.recommended }),
            ...(one === current && { size: 1.6, text: timeout.current }),
            label: timeout.point(
              describeChange(one, advice, messages),
              format.roughly(x),
              format.brief(one.falsePositives.mean),
            ),
            onSelect: () => open(one.cell),
          })),
      }))}
    />
  )
}
