/** The chart of what the other nodes have believed about a member. */
import './crash-chart.css'
import { area, curveStepAfter, greatest, sum } from 'd3'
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
import { fontScale, widthInEms } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

/** From the bottom of a band to its top. The order tells them apart where there is no room for their names. */
const BELIEFS = ['dead', 'suspect', 'alive'] as const
type Belief = (typeof BELIEFS)[number]

const NAME_PX = 17
const BAND_PX = 24
/** A single run has room for a scale. */
const SINGLE_BAND_PX = 72
/** The chart's top margin and its axis. */
const MARGINS_PX = 36
const FONT_PX = 12
/** Without a pointer, a name beside the band is taken for the name of the empty future. */
const POINTER_PX = 8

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
  const rowPx = (names ? NAME_PX + BAND_PX : SINGLE_BAND_PX) * zoom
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
              <g transform={`translate(0 ${names ? NAME_PX * zoom : 0})`}>
                <Beliefs band={band} data={data} layout={layout} isSingle={!names} />
              </g>
            </g>
          ))
        }
      </Chart>
    </section>
  )
}

/** The chart for a single run. It goes with the panel's figure, so it begins at the crash if that is a detection time. */
export function RunBeliefChart({ run, node }: NodeProps) {
  const isAboutCrash = topicOf(run).kind !== 'network' && latestDetection(run, node) !== null
  const data = isAboutCrash ? readCrashChart([run], 'detect', node) : readRecentBeliefs(run, node)
  return data && <CrashChart node={node} data={data} />
}

interface BandProps {
  readonly band: CrashBand
  readonly data: CrashData
  readonly layout: ChartLayout
}

function Beliefs({
  band: { beliefs, observers },
  data: { endMs },
  layout: { x, left, right },
  isSingle,
}: BandProps & { readonly isSingle: boolean }) {
  const { race, format } = useMessages()
  const { chart } = race
  const zoom = fontScale()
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
  const baseline = height / 2 + 4 * zoom
  return (
    <>
      {BELIEFS.map((belief, index) => (
        <path key={belief} className={`layer ${belief}`} d={layerOf(index)(points) ?? ''} />
      ))}
      <rect className="frame" x={left} width={Math.max(0, right - left)} height={height} />
      <text className="tick y" x={left - 4} y={isSingle ? 8 * zoom : baseline}>
        {chart.all(observers)}
      </text>
      {isSingle && (
        <text className="tick y" x={left - 4} y={height}>
          {format.number(0)}
        </text>
      )}
      {BELIEFS.map((belief, index) => {
        const [from = 0, to = 0] = longestMajority(points, belief, observers)?.map(x) ?? []
        const name = chart.beliefNames[belief]
        const room = widthInEms(name, true) * FONT_PX * zoom + 4
        if (to - from >= room)
          return (
            <text key={belief} className={`belief ${belief}`} x={(from + to) / 2} y={baseline}>
              {name}
            </text>
          )
        // The latest belief is too new to hold its name, which stands beside it until then.
        // A single run has a line there for each belief.
        const isLatest =
          last[belief] > (isSingle ? 0 : observers / 2) && x(endMs) + room + POINTER_PX * zoom <= right
        const line = isSingle ? (1 - index) * (height / 3) : 0
        return (
          isLatest && (
            <text key={belief} className="belief beside" x={x(endMs) + 2} y={baseline + line}>
              {`‹ ${name}`}
            </text>
          )
        )
      })}
    </>
  )
}

/** The longest stretch of time in which most observers held a belief. */
function longestMajority(
  points: readonly BeliefPoint[],
  belief: Belief,
  observers: number,
): readonly [fromMs: number, toMs: number] | undefined {
  const stretches: [number, number][] = []
  points.slice(0, -1).forEach((point, index) => {
    if (point[belief] <= observers / 2) return
    const toMs = (points[index + 1] as BeliefPoint).ms
    const previous = stretches.at(-1)
    if (previous?.[1] === point.ms) previous[1] = toMs
    else stretches.push([point.ms, toMs])
  })
  return greatest(stretches, ([fromMs, toMs]) => toMs - fromMs)
}
