/** The chart of what the other nodes have believed about a member. */
import './crash-chart.css'
import { area, curveStepAfter, greatest, pairs, sum } from 'd3'
import {
  type BeliefPoint,
  type CrashBand,
  type CrashChart as CrashData,
  readCrashChart,
  readRecentBeliefs,
} from '../../model/crash-chart.ts'
import { latestDetection } from '../../model/trade-off.ts'
import type { NodeProps } from '../../model/use-run.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { ChartLayout } from '../../ui/chart/layout.ts'
import type { Point } from '../../ui/draw/geometry.ts'
import { fontScale, widthInEms } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

/** From the bottom of a band to its top. The order tells them apart where there is no room for their names. */
const BELIEFS = ['dead', 'suspect', 'alive'] as const
type Belief = (typeof BELIEFS)[number]

const NAME_PX = 17
const BAND_PX = 24
const SINGLE_BAND_PX = 66
/** With the chart's top margin, this is room for a line of names above a single band. */
const HEADROOM_PX = 6
/** The chart's top margin and its axis. */
const MARGINS_PX = 36
const FONT_PX = 12
/** Where a name may stand, as shares of the band's height from its top, best first. */
const NAME_LINES = [0.5, 0.3, 0.7, 0.1, 0.9]
const SWATCH_PX = 9
const GAP_PX = 4

interface Props {
  readonly node: number
  /** Null while it is not known. The chart keeps its room. */
  readonly data: CrashData | null
  /** The names of the runs in a comparison. */
  readonly names?: readonly string[]
}

export function CrashChart({ node, data, names }: Props) {
  const t = useMessages()
  const { chart } = t.race
  const [ref, width] = useWidth<HTMLElement>()
  const zoom = fontScale()
  const rowPx = (names ? NAME_PX + BAND_PX : HEADROOM_PX + SINGLE_BAND_PX) * zoom
  const fromMs = data?.fromMs ?? 0
  const heading = chart.beliefs(node)
  const summaries = (data?.bands ?? []).flatMap(({ beliefs }, row) => {
    const last = beliefs.at(-1)
    return last ? chart.summary(names?.[row] ?? null, last.alive, last.suspect, last.dead) : []
  })
  return (
    <section className={names ? 'crash-chart' : 'crash-chart single'} ref={ref}>
      <h3>
        <Names>{heading}</Names>
      </h3>
      <Chart
        width={width}
        height={(names?.length ?? 1) * rowPx + MARGINS_PX * zoom}
        label={[heading, ...summaries].join('. ')}
        x={{
          domain: [fromMs, fromMs + (data?.spanMs ?? 0)],
          format: (ms) => (ms === 0 && data?.fromMs === undefined ? chart.crash : t.format.exactSeconds(ms)),
        }}
        y={{ domain: [0, 1], ticks: [] }}
        series={[]}
      >
        {(layout) =>
          data?.bands.map((band, row) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a run is identified by its index.
            <g key={row} transform={`translate(0 ${layout.top + row * rowPx})`}>
              {names && (
                <text className="run-name" x={layout.left} y={(NAME_PX - 4) * zoom}>
                  {names[row]}
                </text>
              )}
              <g transform={`translate(0 ${(names ? NAME_PX : HEADROOM_PX) * zoom})`}>
                <Beliefs band={band} data={data} layout={layout} runName={names?.[row]} />
              </g>
            </g>
          ))
        }
      </Chart>
    </section>
  )
}

/** The chart for a single run. It begins at the crash while the member is down, and otherwise shows the last few rounds. */
export function RunBeliefChart({ run, node }: NodeProps) {
  const isDown = run.frame.up[node] !== 1
  const isAboutCrash = isDown && topicOf(run).kind !== 'network' && latestDetection(run, node) !== null
  const data = isAboutCrash ? readCrashChart([run], 'detect', node) : readRecentBeliefs(run, node)
  return data && <CrashChart node={node} data={data} />
}

interface BandProps {
  readonly band: CrashBand
  readonly data: CrashData
  readonly layout: ChartLayout
  /** The run's name in a comparison. It stands above the band. */
  readonly runName: string | undefined
}

function Beliefs({
  band: { beliefs, observers },
  data: { endMs },
  layout: { x, left, right },
  runName,
}: BandProps) {
  const { race, format } = useMessages()
  const { chart } = race
  const zoom = fontScale()
  const isSingle = runName === undefined
  const height = (isSingle ? SINGLE_BAND_PX : BAND_PX) * zoom
  const last = beliefs.at(-1)
  if (last === undefined) return null
  const points = [...beliefs, { ...last, ms: Math.max(last.ms, endMs) }]
  const y = (point: BeliefPoint, layers: number): number =>
    height * (1 - sum(BELIEFS.slice(0, layers), (belief) => point[belief]) / Math.max(1, observers))
  const layerOf = (index: number) =>
    area<BeliefPoint>(
      ({ ms }) => x(ms),
      (point) => y(point, index),
      (point) => y(point, index + 1),
    ).curve(curveStepAfter)
  const fontPx = FONT_PX * zoom
  const widthOf = (text: string): number => widthInEms(text, true) * fontPx + GAP_PX * zoom
  const placeInside = (belief: Belief, index: number): Point | undefined =>
    NAME_LINES.flatMap((share) => {
      const middle = share * height
      const holdsLine = (point: BeliefPoint): boolean =>
        y(point, index + 1) <= middle - fontPx / 2 && middle + fontPx / 2 <= y(point, index)
      const [from = 0, to = 0] = longestStretch(points, holdsLine)?.map(x) ?? []
      return to - from >= widthOf(chart.beliefNames[belief]) ? { x: (from + to) / 2, y: middle } : []
    })[0]
  const places = BELIEFS.map(placeInside)

  // A current belief whose area is too small for its name is named above the band, with its colour.
  const above = BELIEFS.filter(
    (belief, index) => !places[index] && last[belief] > (isSingle ? 0 : observers / 2),
  )
  const keyWidth = (beliefs: readonly Belief[]): number =>
    sum(beliefs, (belief) => (SWATCH_PX + 2 * GAP_PX) * zoom + widthOf(chart.beliefNames[belief]))
  const keyEnd = Math.max(x(endMs), left + (runName ? widthOf(runName) : 0) + keyWidth(above))
  return (
    <>
      {BELIEFS.map((belief, index) => (
        <path key={belief} className={`layer ${belief}`} d={layerOf(index)(points) ?? ''} />
      ))}
      <rect className="frame" x={left} width={Math.max(0, right - left)} height={height} />
      <text className="tick y" x={left - 4} y={8 * zoom}>
        {format.number(observers)}
      </text>
      <text className="tick y" x={left - 4} y={height}>
        {format.number(0)}
      </text>
      {BELIEFS.map((belief, index) => {
        const place = places[index]
        return (
          place && (
            <text key={belief} className={`belief ${belief}`} x={place.x} y={place.y + 4 * zoom}>
              {chart.beliefNames[belief]}
            </text>
          )
        )
      })}
      {keyEnd <= right &&
        above.map((belief, at) => (
          <g
            key={belief}
            transform={`translate(${keyEnd - keyWidth(above.slice(at)) + GAP_PX * zoom} ${-GAP_PX * zoom})`}
          >
            <rect
              className={`layer ${belief}`}
              y={-SWATCH_PX * zoom}
              width={SWATCH_PX * zoom}
              height={SWATCH_PX * zoom}
            />
            <text className="belief above" x={(SWATCH_PX + GAP_PX) * zoom}>
              {chart.beliefNames[belief]}
            </text>
          </g>
        ))}
    </>
  )
}

/** The longest stretch of time in which all points pass a test. */
function longestStretch(
  points: readonly BeliefPoint[],
  passes: (point: BeliefPoint) => boolean,
): readonly [fromMs: number, toMs: number] | undefined {
  const stretches: [number, number][] = []
  for (const [point, next] of pairs(points)) {
    if (!passes(point)) continue
    const previous = stretches.at(-1)
    if (previous?.[1] === point.ms) previous[1] = next.ms
    else stretches.push([point.ms, next.ms])
  }
  return greatest(stretches, ([fromMs, toMs]) => toMs - fromMs)
}
