/** The chart of one member's age against the timeout. It follows one observer, and keeps the others faint. */
import './age-chart.css'
import { greatest, line, sort, ticks } from 'd3'
import { useEffect } from 'react'
import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import { type AgePoint, type Ages, ageMeasureOf, readAges } from '../../model/simulated/ages.ts'
import { observerInStep } from '../../model/simulated/current-step.ts'
import { ringedNodeOf } from '../../model/simulated/ringed-node.ts'
import type { NodeProps } from '../../model/use-run.ts'
import type { LiveProps } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import type { ChartLayout } from '../../ui/chart/layout.ts'
import type { Series } from '../../ui/chart/series.tsx'
import { fontScale, widthInEms } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { TimeoutHandle } from '../timeout/timeout-handle.tsx'
import { useEased } from '../timeout/use-eased.ts'
import { type Timeout, useTimeout } from '../timeout/use-timeout.ts'

/** The axes take 36 px of this. */
const HEIGHT_PX = 188
/** In a short window or a presentation's larger type, the sentences and the detection time must fit beside it. */
const LOW_HEIGHT_PX = 132
/** The handle's knob stands this far beside the plot, because the newest verdict's mark is at the end of its line. */
const KNOB_OUTSET_PX = 20
/** What the knob needs besides the chart's own margin. */
const KNOB_MARGIN_PX = 15
/** The line's label and the marks need the rest of the plot's height. */
const MAX_LINE_SHARE = 0.94
const FONT_PX = 12
const LABEL_GAP_PX = 6

const VERDICT_STYLES = [
  { kind: 'false-positive', color: 'alarm-text', marker: 'wrong' },
  { kind: 'out-of-date', color: 'removed-text', marker: 'diamond' },
  { kind: 'detection', color: 'ok', marker: 'right' },
] as const

/** Only for the key: `AgeLines` draws the lines. */
const OTHERS_STYLE = { mark: 'line', color: 'body-edge', points: [] } as const

interface Size {
  /** Whether the chart must leave room for the rest of the panel. It is then lower, and has no key. */
  readonly isLow: boolean
}

/** Shows nothing if the protocol or the recording has no age to plot. */
export function AgeChart({ run, node, isLow }: NodeProps & Size) {
  const source = { run, frame: run.frame, t: useMessages() }
  const measure = ageMeasureOf(source)
  const name = measure?.kind === 'phi' ? 'threshold' : 'tFailMs'
  const timeout = useTimeout(measure ? { name, value: measure.limit } : undefined)
  const ages = readAges(source, node, observerInStep(run, node), timeout.isHeld)
  return ages && <AgeSection run={run} ages={ages} timeout={timeout} isLow={isLow} />
}

interface SectionProps extends LiveProps, Size {
  readonly ages: Ages
  readonly timeout: Timeout
}

function AgeSection({ run, ages, timeout, isLow }: SectionProps) {
  const { ages: t, format } = useMessages()
  const [ref, width] = useWidth<HTMLElement>()
  const { kind, member, limit, emphasised, lines } = ages
  const ringed = ringedNodeOf(run.viewState)
  useEffect(() => {
    ringed.set({ charted: emphasised })
    return () => ringed.set({ charted: null })
  }, [ringed, emphasised])
  const heading = t.heading[kind](member, emphasised)
  const [before = '', after = ''] = heading.split(new RegExp(`\\b${nodeName(emphasised)}\\b`))
  const { params } = run.schedule.scenario
  const isPresented = run.viewState.get().present
  const limitName = kind === 'phi' ? t.threshold : t.timeout
  // A line that is taken beyond the held axis stretches it.
  const top = useEased(Math.max(ages.top, timeout.line / MAX_LINE_SHARE), timeout.isHeld)
  const fromTick = useEased(ages.domain[0], timeout.isHeld)
  const toTick = useEased(ages.domain[1], timeout.isHeld)
  const height = top - ages.bottom
  // The line's label takes two rows: its value, and its name above that.
  const isClear = (value: number): boolean =>
    value < timeout.line - 0.15 * height || value > timeout.line + 0.32 * height
  const describe = kind === 'phi' ? format.number : format.exactSeconds
  const series = VERDICT_STYLES.map(
    (style): Series => ({
      ...style,
      mark: 'dots',
      name: t.verdicts[style.kind](member),
      points: sort(ages.marks, ({ tick }) => tick)
        .filter((verdict) => verdict.kind === style.kind)
        .map(({ tick, observer, to }) => ({
          x: tick,
          // Just above the line, so that a low peak is not hidden by its own mark.
          y: limit + 0.06 * height,
          label: t.verdict(t.verdicts[style.kind](member), observer, format.seconds(clockAt(tick, params))),
          onSelect: () => void run.player.revisit({ tick, node: member, observer, to }),
        })),
    }),
  ).filter(({ points }) => points.length > 0)
  return (
    <section className="age-chart" data-low={isLow || undefined} ref={ref}>
      <h3>
        <Names>{before}</Names>
        <bdi className="charted" translate="no">
          {nodeName(emphasised)}
        </bdi>
        <Names>{after}</Names>
      </h3>
      <Chart
        width={Math.max(0, width - KNOB_MARGIN_PX * fontScale())}
        height={(isPresented || isLow ? LOW_HEIGHT_PX : HEIGHT_PX) * fontScale()}
        label={heading}
        x={{ domain: [fromTick, toTick], unit: 'ms', factor: params.roundMs / params.ticksPerRound }}
        y={{
          domain: [ages.bottom, top],
          ticks: [timeout.line, ...ticks(ages.bottom, top, 3).filter(isClear)],
          format: (value) => describe(value === timeout.line ? timeout.value : value),
          // The margin does not change with the value.
          marginFor:
            greatest([limitName, describe(kind === 'phi' ? 10.5 : 10_250)], (text) => widthInEms(text)) ?? '',
        }}
        series={lines.size > 1 && !isPresented ? [...series, { ...OTHERS_STYLE, name: t.others }] : series}
        background={(layout) => <AgeLines ages={ages} limit={timeout.line} layout={layout} />}
        overlay={({ left, right, y }) => (
          <TimeoutHandle
            timeout={timeout}
            direction="vertical"
            peak={ages.peak}
            path={`M${left},${y(timeout.line)}H${right}`}
            knob={{ x: right + KNOB_OUTSET_PX * fontScale(), y: y(timeout.line) }}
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
      {!lines.get(emphasised)?.length && (
        <p className="note">
          <Names>{t.noLine(emphasised, member)}</Names>
        </p>
      )}
    </section>
  )
}

/** These faults get a line where they begin, and the others a band. */
const isOnset = (kind: string): boolean => kind === 'loss' || kind === 'delay'

interface Label {
  readonly text: string
  readonly from: number
  readonly to: number
}

/**
 * Names the faults above the plot. Two that would overlap share a label if that fits. Otherwise the member's own fault
 * explains more than the network's, and a later one more than an earlier.
 */
function placeLabels(ages: Ages, { ages: t, format }: Messages, { left, right, x }: ChartLayout): Label[] {
  const named = [
    ...ages.networkFaults.map(({ kind, tick }) => ({ tick, text: t.faults[kind](ages.member) })),
    ...ages.wrongClocks.map(({ node, tick }) => ({ tick, text: t.wrongClock(node) })),
    ...ages.outages.flatMap(({ kind, tick }) =>
      kind === 'absence' ? [] : { tick, text: t.faults[kind](ages.member) },
    ),
  ]
  const labelAt = (start: number, text: string): Label => {
    const width = widthInEms(text) * FONT_PX * fontScale()
    const from = Math.min(start, right - width)
    return { text, from, to: from + width + LABEL_GAP_PX }
  }
  const overlap = (a: Label, b: Label): boolean => a.from < b.to && b.from < a.to
  let labels: Label[] = []
  for (const { text, tick } of named.toReversed()) {
    if (labels.some((other) => other.text.includes(text))) continue
    const own = labelAt(x(tick), text)
    const rival = labels.find((other) => overlap(own, other))
    const others = labels.filter((other) => other !== rival)
    const both = rival && sort([own, rival], ({ from }) => from)
    const label = both
      ? labelAt(Math.min(own.from, rival.from), format.list(both.map((one) => one.text)))
      : own
    const fits = (!rival || label.from >= left) && !others.some((other) => overlap(label, other))
    if (fits) labels = [...others, label]
  }
  return labels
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
  const t = useMessages()
  const { left, right, top, bottom, x, y } = layout
  const unclampedX = x.copy().clamp(false)
  const unclampedY = y.copy().clamp(false)
  const path = line<AgePoint>()
    .defined(([, value]) => value !== null)
    .x(([tick]) => unclampedX(tick) - left)
    .y(([, value]) => unclampedY(value ?? 0) - top)
  // A clock that is still wrong gets no band, which would hide that of a later crash.
  const clocks = ages.wrongClocks
    .map((clock) => ({ ...clock, isBand: clock.endTick < ages.nowTick }))
    .filter(({ tick, isBand }) => isBand || tick > ages.domain[0])
  const others = [...ages.networkFaults, ...ages.outages].map((one) => ({
    ...one,
    isBand: !isOnset(one.kind),
  }))
  const faults = sort([...clocks, ...others], ({ tick }) => tick)
  const labels = placeLabels(ages, t, layout)
  return (
    <>
      {faults.map(({ tick, endTick, isBand }, index) => (
        <path
          // biome-ignore lint/suspicious/noArrayIndexKey: two faults may begin together.
          key={index}
          className={isBand ? 'outage' : 'onset'}
          d={`M${x(tick)},${top}${isBand ? `H${x(endTick ?? ages.nowTick)}` : ''}V${bottom}H${x(tick)}z`}
        />
      ))}
      {labels.map(({ text, from }) => (
        <text key={text} className="outage-label" x={from} y={top - 2}>
          {text}
        </text>
      ))}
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
      <path className="limit" d={`M${left},${y(limit)}H${right + KNOB_OUTSET_PX * fontScale()}`} />
    </>
  )
}
