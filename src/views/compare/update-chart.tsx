/** The chart of a race for an update: how many nodes of each run had it after each round. */
import { type Both, mapBoth } from '../../model/race/race.ts'
import type { UpdateCurves } from '../../model/race/update-curves.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { Series } from '../../ui/chart/series.tsx'
import { fontScale } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'

const HEIGHT_PX = 128
/** Beyond this many rounds, markers would touch. */
const MAX_MARKED_ROUNDS = 16

const STYLES = [
  { color: 'follow', marker: 'circle' },
  { color: 'ink', marker: 'square', dash: 'short' },
] as const

interface Props {
  readonly curves: UpdateCurves
  readonly names: Both<string>
}

export function UpdateChart({ curves: { points, span, isInRounds, nodes }, names }: Props) {
  const { race, spread } = useMessages()
  const [ref, width] = useWidth<HTMLElement>()
  const series = mapBoth(points, (own, side): Series => {
    const { marker, ...style } = STYLES[side]
    return {
      ...style,
      ...(own.length <= MAX_MARKED_ROUNDS + 1 && { marker }),
      mark: 'line',
      name: names[side],
      points: own.map((point, round) => ({
        ...point,
        size: side === 0 ? 1 : 0.7,
        label: race.chart.point(names[side], spread.point(round, point.y, nodes)),
      })),
    }
  })
  return (
    <section className="update-chart" ref={ref}>
      <h3>{race.chart.holders}</h3>
      <Chart
        width={width}
        height={HEIGHT_PX * fontScale()}
        label={race.chart.holders}
        x={
          isInRounds
            ? {
                domain: [0, span],
                integer: true,
                format: (round) => (round === 0 ? race.chart.round0 : String(round)),
              }
            : { domain: [0, span], unit: 'ms' }
        }
        y={{ domain: [0, nodes], ticks: [0, nodes] }}
        series={series}
      />
    </section>
  )
}
