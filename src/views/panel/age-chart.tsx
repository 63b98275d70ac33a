/** The chart of one member's age at every observer, against the timeout. */
import './age-chart.css'
import { line, ticks } from 'd3'
import { type AgePoint, type Ages, ageMeasureOf, readAges } from '../../model/simulated/ages.ts'
import { observerInStep } from '../../model/simulated/current-step.ts'
import type { NodeProps } from '../../model/use-run.ts'
import type { LiveProps } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { ChartLayout } from '../../ui/chart/layout.ts'
import type { Series } from '../../ui/chart/series.tsx'
import { fontScale } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { TimeoutHandle } from '../timeout/timeout-handle.tsx'
import { type Timeout, useTimeout } from '../timeout/use-timeout.ts'

const HEIGHT_PX = 164
/** A presentation has larger type, and shares its column with a node's actions. */
const PRESENTED_HEIGHT_PX = 132
/** The handle's knob is mostly in the margin, where it covers no line. */
const KNOB_OUTSET_PX = 5

const VERDICT_STYLES = [
  { kind: 'false-positive', color: 'alarm-text', marker: 'wrong' },
  { kind: 'out-of-date', color: 'removed-text', marker: 'diamond' },
  { kind: 'detection', color: 'ok', marker: 'right' },
] as const

/** Shows nothing if the protocol or the recording has no age to plot. */
export function AgeChart({ run, node }: NodeProps) {
  const source = { run, frame: run.frame, t: useMessages() }
  const measure = ageMeasureOf(source)
  const name = measure?.kind === 'phi' ? 'threshold' : 'tFailMs'
  const timeout = useTimeout(measure ? { name, value: measure.limit } : undefined)
  const ages = readAges(source, node, observerInStep(run, node), timeout.axis)
  return ages && <AgeSection run={run} ages={ages} timeout={timeout} />
}

function AgeSection({ run, ages, timeout }: LiveProps & { readonly ages: Ages; readonly timeout: Timeout }) {
  const { ages: t, format } = useMessages()
  const [ref, width] = useWidth<HTMLElement>()
  const { kind, member, limit, emphasised, lines, observers, headStartMs } = ages
  const { params } = run.schedule.scenario
  const limitName = kind === 'phi' ? t.threshold : t.timeout
  const highTicks = ticks(0, ages.top, 2).filter((value) => value > timeout.line + 0.35 * ages.top)
  const describe = kind === 'phi' ? format.number : format.exactSeconds
  // Marks on every line would pile up.
  const series = VERDICT_STYLES.map(
    (style): Series => ({
      ...style,
      mark: 'dots',
      name: t.verdicts[style.kind],
      points: ages.verdicts
        .filter((verdict) => verdict.kind === style.kind && verdict.observer === emphasised)
        .map(({ tick, observer, to }) => ({
          x: tick,
          // Just above the line, so that a low peak is not hidden by its own mark.
          y: limit + 0.09 * ages.top,
          label: t.verdict(t.verdicts[style.kind], observer, format.seconds(clockAt(tick, params))),
          onSelect: () => void run.player.revisit({ tick, node: member, observer, to }),
        })),
    }),
  ).filter(({ points }) => points.length > 0)
  return (
    <section className="age-chart" data-holds-still ref={ref}>
      <h2>
        <Names>{t.heading[kind](member)}</Names>
      </h2>
      <p className="note">
        <Names>{t.lines(emphasised, lines.size, observers)}</Names>
      </p>
      <Chart
        width={width}
        height={(run.viewState.get().present ? PRESENTED_HEIGHT_PX : HEIGHT_PX) * fontScale()}
        label={t.heading[kind](member)}
        x={{ domain: ages.domain, unit: 'ms', factor: params.roundMs / params.ticksPerRound }}
        y={{
          domain: [0, ages.top],
          ticks: [0, timeout.line, ...highTicks],
          format: (value) => describe(value === timeout.line ? timeout.value : value),
          marginFor: limitName,
        }}
        series={series}
        background={(layout) => <AgeLines ages={ages} limit={timeout.line} layout={layout} />}
        overlay={({ left, right, y }) => (
          <TimeoutHandle
            timeout={timeout}
            direction="vertical"
            path={`M${left},${y(timeout.line)}H${right}`}
            knob={{ x: right + KNOB_OUTSET_PX, y: y(timeout.line) }}
            valueAt={(point) => y.copy().clamp(false).invert(point.y)}
          />
        )}
      >
        {({ left, y, linePx }) => (
          // In the margin, above its value, no line or mark can cover it.
          <text className="limit-label" x={left - 6} y={y(timeout.line) - 0.65 * linePx} textAnchor="end">
            {limitName}
          </text>
        )}
      </Chart>
      {headStartMs !== null && headStartMs !== 0 && (
        <p className="note">
          <Names>
            {headStartMs > 0
              ? t.headStart(emphasised, member, format.seconds(headStartMs))
              : t.lateStart(emphasised, member, format.seconds(-headStartMs))}
          </Names>
        </p>
      )}
    </section>
  )
}

/** The lines have gaps and run off the top of the chart, so they are not series. */
function AgeLines({
  ages,
  limit,
  layout,
}: {
  readonly ages: Ages
  readonly limit: number
  readonly layout: ChartLayout
}) {
  const t = useMessages().ages
  const { left, right, top, bottom, x, y } = layout
  const unclampedY = y.copy().clamp(false)
  const path = line<AgePoint>()
    .defined(([, value]) => value !== null)
    .x(([tick]) => x(tick) - left)
    .y(([, value]) => unclampedY(value ?? 0) - top)
  const outage = ages.outages.at(-1)
  const isOnRight = outage && x(outage.tick) > left + 0.6 * (right - left)
  return (
    <>
      {ages.outages.map(({ tick, endTick }) => (
        <path
          key={tick}
          className="outage"
          d={`M${x(tick)},${top}H${x(endTick ?? ages.nowTick)}V${bottom}H${x(tick)}z`}
        />
      ))}
      {outage && outage.kind !== 'absence' && (
        <text
          className="outage-label"
          x={x(outage.tick)}
          y={top - 2}
          textAnchor={isOnRight ? 'end' : 'start'}
        >
          {t.outages[outage.kind](ages.member)}
        </text>
      )}
      {/* A nested svg clips its content. */}
      <svg x={left} y={top} width={right - left} height={bottom - top} aria-hidden="true">
        {[...ages.lines].map(([observer, points]) => (
          <path
            key={observer}
            className={observer === ages.emphasised ? 'age emphasised' : 'age'}
            d={path(points) ?? ''}
          />
        ))}
      </svg>
      <path className="limit" d={`M${left},${y(limit)}H${right}`} />
    </>
  )
}
