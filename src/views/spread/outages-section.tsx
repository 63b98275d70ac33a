/** The spread view's failure detection section: how long each observer took to detect each outage. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { DetectionDelays } from '../../locales/types.ts'
import { clockAt, roundOf, type TimeBase } from '../../sim/core/clock.ts'
import type { Outage } from '../../sim/trace/queries/outages.ts'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent } from '../linked-views.ts'
import { Chart, type ChartLayout, chartLayout } from './chart.tsx'

interface Props {
  readonly outages: readonly Outage[]
  readonly timeBase: TimeBase
  /** The cursor's tick. */
  readonly tick: number
  readonly width: number
  /** Whether the protocol suspects a node before declaring it dead, so that there are two times to show. */
  readonly suspects: boolean
}

/** Only the latest outages are shown. */
const MAX_OUTAGES = 8
const ROW_PX = 34
const FRAME_PX = 48

/** Charts, for each outage, when each observer detected it. */
export function OutagesSection({ outages, timeBase, tick, width, suspects }: Props) {
  const words = useMessages()
  const { spread, format, time, transport } = words
  const shown = outages.slice(-MAX_OUTAGES)
  const describe = (outage: Outage): string =>
    [describeOutage(outage, tick, timeBase, words), suspects && describeDeclaration(outage, timeBase, words)]
      .filter(Boolean)
      .join(' ')
  const longest = Math.max(
    10,
    // For an undetected outage, the axis covers its whole duration.
    ...shown.map((outage) => {
      const { noticed, givenUp, endTick } = outage
      const detections = [...noticed.values(), ...(suspects ? givenUp.values() : [])]
      const times = detections.length > 0 ? detections : [endTick ?? tick]
      return Math.max(...times.map((at) => (at - outage.tick) / timeBase.ticksPerRound))
    }),
  )
  const extent = useSharedExtent('rounds of an outage', longest)
  const field = chartLayout(width, FRAME_PX + ROW_PX * shown.length, 0, Math.ceil(extent * 1.05), 0)
  return (
    <section className="spread-part">
      <h2>{spread.outagesHeading}</h2>
      {shown.length === 0 ? (
        <p className="note">{spread.noOutages}</p>
      ) : (
        <>
          <Chart
            field={field}
            label={shown.map((outage) => describe(outage)).join(' ')}
            xLabel={time.axisTitle(spread.sinceOutage, timeBase.roundMs)}
            number={format.number}
          >
            {shown.map((outage, row) => (
              <Strip
                key={`${outage.node} ${outage.tick}`}
                outage={outage}
                row={row}
                field={field}
                timeBase={timeBase}
                suspects={suspects}
              />
            ))}
          </Chart>
          {suspects && <p className="note">{spread.strokes}</p>}
          <table className="twin">
            <caption className="unseen">{spread.outagesHeading}</caption>
            <tbody>
              {shown.map((outage) => (
                <tr key={`${outage.node} ${outage.tick}`}>
                  <th scope="row">
                    {transport.positionOf(roundOf(outage.tick, timeBase), clockAt(outage.tick, timeBase))}
                  </th>
                  <td>{describe(outage)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </>
      )}
    </section>
  )
}

/** Describes how many running nodes detected the outage, and when. */
export function describeOutage(outage: Outage, nowTick: number, timeBase: TimeBase, words: Messages): string {
  const { node, endTick, noticed, notice } = outage
  const { observers, unaware } = notice
  const over = { isOver: endTick !== null, unaware }
  const delays = delaysOf(outage, noticed, timeBase, words)
  return delays === null
    ? words.spread.unnoticed(
        nodeName(node),
        observers,
        delayTo(outage, endTick ?? nowTick, timeBase, words),
        over,
      )
    : words.spread.noticed(nodeName(node), notice.detected, observers, delays, over)
}

/** Describes how many declared the node dead, and when. Null if none has. */
function describeDeclaration(outage: Outage, timeBase: TimeBase, words: Messages): string | null {
  const delays = delaysOf(outage, outage.givenUp, timeBase, words)
  return delays && words.spread.declared(outage.givenUp.size, delays)
}

/** `times` holds a tick per observer, in ascending order. */
function delaysOf(
  outage: Outage,
  times: ReadonlyMap<number, number>,
  timeBase: TimeBase,
  words: Messages,
): DetectionDelays | null {
  const ticks = [...times.values()]
  const [first] = ticks
  if (first === undefined) return null
  const delayAt = (index: number): string => delayTo(outage, ticks.at(index) ?? first, timeBase, words)
  return {
    first: delayAt(0),
    median: delayAt(Math.ceil(ticks.length / 2) - 1),
    last: delayAt(-1),
    tied: ticks.lastIndexOf(first) + 1,
  }
}

function delayTo(outage: Outage, tick: number, timeBase: TimeBase, { time }: Messages): string {
  return time.duration((tick - outage.tick) / timeBase.ticksPerRound, timeBase.roundMs)
}

interface StripProps extends Pick<Props, 'timeBase' | 'suspects'> {
  readonly outage: Outage
  readonly row: number
  readonly field: ChartLayout
}

const TALL_PX = 12
const LOW_PX = 7

/**
 * Draws a tick mark per observer, taller for the first and last. With suspicion, suspicions are above the
 * line and declarations below.
 */
function Strip({ outage, row, field, timeBase, suspects }: StripProps) {
  const { spread, time } = useMessages()
  const y = field.top + ROW_PX * (row + 0.5)
  const strokes = (
    times: ReadonlyMap<number, number>,
    [up, down]: readonly [number, number],
    describe: (name: string, delay: string) => string,
  ) =>
    [...times].map(([observer, at], i) => {
      const rounds = (at - outage.tick) / timeBase.ticksPerRound
      const [x, length] = [field.x(rounds), i === 0 || i === times.size - 1 ? TALL_PX : LOW_PX]
      return (
        <line key={`${observer} ${down}`} x1={x} x2={x} y1={y - up * length} y2={y + down * length}>
          <title>{describe(nodeName(observer), time.duration(rounds, timeBase.roundMs))}</title>
        </line>
      )
    })
  return (
    <g className="strip">
      <text className="tick y" x={field.left - 6} y={y + 4}>
        {nodeName(outage.node)}
      </text>
      <line className="grid" x1={field.left} x2={field.right} y1={y} y2={y} />
      {strokes(outage.noticed, suspects ? [1, 0] : [1, 1], spread.noticedBy)}
      {suspects && strokes(outage.givenUp, [0, 1], spread.declaredBy)}
    </g>
  )
}
