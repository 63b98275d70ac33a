/** The chart component: axes, series, a legend, and points that pointer and keyboard can reach. */
import './chart.css'
import {
  createContext,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useContext,
  useState,
} from 'react'
import { useHeight } from '../hooks/use-width.ts'
import { useMessages } from '../messages.ts'
import { oneDecimal } from '../round-off.ts'
import { type ChartLayout, type ChartSpec, layoutChart } from './layout.ts'
import { type Target, targetAfterKey, targetAt } from './navigation.ts'
import { Legend, positionOf, type Series, SeriesMarks } from './series.tsx'

/** A vertical line across the plot area. */
interface Rule {
  readonly x: number
  readonly label?: string
}

interface Props extends ChartSpec {
  /** The text alternative. */
  readonly label: string
  /** Later series are drawn on top. */
  readonly series: readonly Series[]
  readonly rules?: readonly Rule[]
  readonly legendTitle?: string | undefined
  readonly className?: string
  /** Draws behind the series. */
  background?(layout: ChartLayout): ReactNode
  /** Draws what series cannot express. */
  children?(layout: ChartLayout): ReactNode
  /** Lays HTML over the chart, such as a handle. */
  overlay?(layout: ChartLayout): ReactNode
}

/** Whether charts take the height that a flex column leaves them, instead of their own. */
export const ChartFillsContext = createContext(false)

/** Draws series on two axes. */
export function Chart(props: Props) {
  const { width, x, y, label, series, rules = [], legendTitle, className = '', children } = props
  const fills = useContext(ChartFillsContext)
  const [room, roomHeight] = useHeight<HTMLDivElement>()
  const height = roomHeight || props.height
  const layout = layoutChart({ width, height, x, y }, useMessages().format)
  const targets = series.flatMap((one, at) =>
    one.points.flatMap((point, index) => {
      if (!point.label) return []
      const [px, py] = positionOf(one, point, layout)
      return [{ series: at, index, x: px, y: py, point }]
    }),
  )
  const surface = (
    <Surface width={width} height={height} label={label} targets={targets}>
      <Axes layout={layout} xTitle={x.title} yTitle={y.title} height={height} />
      {props.background?.(layout)}
      {rules.map((rule, row) => (
        <RuleMark key={rule.label ?? row} rule={rule} row={row} layout={layout} />
      ))}
      {series.map((one, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a series is identified by its index.
        <SeriesMarks key={at} series={one} layout={layout} />
      ))}
      {children?.(layout)}
    </Surface>
  )
  return (
    <div className={`chart-figure ${className}`.trim()} data-fills={fills || undefined}>
      {fills ? (
        <div className="chart-room" style={{ width }} ref={room}>
          {surface}
        </div>
      ) : (
        surface
      )}
      {props.overlay?.(layout)}
      <Legend series={series} title={legendTitle} />
    </div>
  )
}

interface AxesProps {
  readonly layout: ChartLayout
  readonly xTitle: string | undefined
  readonly yTitle: string | undefined
  readonly height: number
}

function Axes({ layout, xTitle, yTitle, height }: AxesProps) {
  const { left, right, bottom, linePx, x, y, xTicks, yTicks } = layout
  return (
    <>
      {yTicks.map(({ value, text }) => (
        <g key={value} transform={`translate(0 ${oneDecimal(y(value))})`}>
          <line className="grid" x1={left} x2={right} />
          <text className="tick y" x={left - 6} y={linePx / 4}>
            {text}
          </text>
        </g>
      ))}
      {xTicks.map(({ value, text, row }) => (
        <text key={value} className="tick x" x={oneDecimal(x(value))} y={bottom + 2 + (row + 1) * linePx}>
          {text}
        </text>
      ))}
      {yTitle && <text y={linePx * 0.8}>{yTitle}</text>}
      {xTitle && (
        <text className="axis-label" x={right} y={height - 4}>
          {xTitle}
        </text>
      )}
    </>
  )
}

interface RuleProps {
  readonly rule: Rule
  /** Each label has its own row, so that none overlap. */
  readonly row: number
  readonly layout: ChartLayout
}

function RuleMark({ rule, row, layout: { x, left, right, top, bottom, linePx } }: RuleProps) {
  const at = oneDecimal(x(rule.x))
  const isRight = at > (left + right) / 2
  return (
    <g className={rule.label ? 'rule labelled' : 'rule'}>
      <line x1={at} x2={at} y1={top} y2={bottom} />
      {rule.label && (
        <text x={at + (isRight ? -6 : 6)} y={top + (row + 1) * linePx} textAnchor={isRight ? 'end' : 'start'}>
          {rule.label}
        </text>
      )}
    </g>
  )
}

interface SurfaceProps {
  readonly width: number
  readonly height: number
  readonly label: string
  readonly targets: readonly Target[]
  readonly children: ReactNode
}

/** The SVG element, with one tab stop for all points. It holds the active point, so hovering redraws no series. */
function Surface({ width, height, label, targets, children }: SurfaceProps) {
  const { chart } = useMessages()
  const [last, setLast] = useState<Target>()
  // The data may have changed since the point became active.
  const active = last && targets.find(({ series, index }) => series === last.series && index === last.index)
  const current = active ?? targets[0]
  const targetOf = ({ currentTarget, clientX, clientY }: MouseEvent): Target | undefined => {
    const box = currentTarget.getBoundingClientRect()
    return targetAt(targets, clientX - box.left, clientY - box.top)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = current && (event.key === 'Enter' ? active : targetAfterKey(targets, current, event.key))
    if (!to || event.altKey) return
    event.preventDefault()
    setLast(to)
    if (event.key === 'Enter') to.point.onSelect?.()
  }
  const interactive = current && {
    // Orca enters and leaves an `application` without a word.
    role: 'slider',
    'aria-valuemin': 0,
    'aria-valuemax': targets.length - 1,
    'aria-valuenow': targets.indexOf(current),
    'aria-valuetext': current.point.label,
    tabIndex: 0,
    'aria-description': targets.some(({ point }) => point.onSelect) ? chart.keysToOpen : chart.keys,
    onKeyDown,
    onFocus: () => setLast(current),
    onBlur: () => setLast(undefined),
    onPointerMove: (event: MouseEvent) => setLast(targetOf(event)),
    onPointerLeave: ({ pointerType }: { pointerType: string }) =>
      pointerType === 'mouse' && setLast(undefined),
    onClick(event: MouseEvent) {
      const target = targetOf(event)
      setLast(target)
      target?.point.onSelect?.()
    },
  }
  return (
    <>
      <svg
        className={active?.point.onSelect ? 'chart selectable' : 'chart'}
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={label}
        {...interactive}
      >
        {children}
        {active && <circle className="ring active" cx={active.x} cy={active.y} r={9} />}
      </svg>
      {active && (
        // Shifting by the same share of its own width keeps the tip inside the chart.
        <p
          className="chart-tip"
          aria-hidden="true"
          style={{ left: active.x, top: active.y, translate: `${(-100 * active.x) / width}% -100%` }}
        >
          {active.point.label}
        </p>
      )}
    </>
  )
}
