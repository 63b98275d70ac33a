/** The chart of a race for an update: how many nodes of each run had it after each round. */
import { type Both, mapBoth, type Race } from '../../model/race/race.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { spreadCurve } from '../../model/simulated/spread-curve.ts'
import type { Run } from '../../session/session.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { Point, Series } from '../../ui/chart/series.tsx'
import { fontScale } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'

export interface UpdateCurves {
  /** `x` is in rounds or, if the runs' rounds differ in length, in ms. */
  readonly points: Both<readonly Point[]>
  /** The end of the x axis. */
  readonly span: number
  readonly isInRounds: boolean
  /** The top of the y axis. */
  readonly nodes: number
}

const HEIGHT_PX = 128
const MIN_ROUNDS = 4
/** Caps the x axis. A run that never finishes would otherwise squeeze the other curve to the left. */
const MAX_ROUNDS = 64
/** Beyond this many rounds, markers would touch. */
const MAX_MARKED_ROUNDS = 16

const STYLES = [
  { color: 'follow', marker: 'circle' },
  { color: 'ink', marker: 'square', dash: 'short' },
] as const

/** Returns how many nodes of each run had the update after each round. A curve ends where its run finished. */
export function readUpdateCurves(
  runs: Both<Run>,
  update: Followed,
  { results, roundMs }: Race,
): UpdateCurves {
  const unitOf = (run: Run): number => (roundMs === null ? runTimeBase(run).roundMs : 1)
  const points = mapBoth(runs, (run, side) => {
    const { counts = [] } = spreadCurve(run.trace, update, run.frame.tick) ?? {}
    const { ms = null, isAbandoned = false } = results[side].progress ?? {}
    const finalRound = isAbandoned ? counts.indexOf(counts.at(-1) ?? 0) + 1 : MAX_ROUNDS
    const rounds = Math.min(MAX_ROUNDS, ms === null ? finalRound : ms / runTimeBase(run).roundMs)
    return counts.slice(0, rounds + 1).map((y, round) => ({ x: round * unitOf(run), y }))
  })
  // Grow the axis by doubling, so that it rarely changes during playback.
  let span = MIN_ROUNDS * unitOf(runs[0])
  while (points.flat().some(({ x }) => x > span)) span *= 2
  const nodes = Math.max(
    1,
    ...results.map(({ progress }) => progress?.total ?? 0),
    ...points.flat().map(({ y }) => y),
  )
  return { points, span, isInRounds: roundMs !== null, nodes }
}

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
