/** The Spread view's charts of what a protocol's nodes hold, such as their tables or partial views. */

import { max, range, sort } from 'd3'
import type { ReactNode } from 'react'
import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import type { ProtocolChart, SampleRounds } from '../../model/presenters/chart.ts'
import { presenterFor } from '../../model/presenters/registry.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import type { LiveProps, Run } from '../../session/session.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { type Column, DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { useRoundAxis } from './round-axis.ts'

const HEIGHT_PX = 260
const NARROW_PX = 560
const pastFrame = createFrameReader()

/** Functions that render a chart at a width, by the names that links use. */
export type Sections = Record<string, (width: number) => ReactNode>

/** Returns the protocol's own charts by name. `rounds` is how many recent rounds they show. */
export function protocolSections(run: Run, rounds: number, t: Messages): Sections {
  const { trace, frame } = run
  const last = Math.floor(frame.tick / trace.ticksPerRound)
  const first = Math.max(last - rounds, trace.heldFrom(last))
  // The nodes start in the first tick.
  const sample: SampleRounds = (read) =>
    range(first, frame.tick >= 1 ? last + 1 : first).map((round) => ({
      round,
      value: read(pastFrame(trace, Math.max(1, round * trace.ticksPerRound))),
    }))
  const charts = presenterFor(run.protocol).charts?.({ run, frame, t }, sample) ?? []
  return Object.fromEntries(
    charts.map((chart) => [
      chart.name,
      (width: number) => <ChartSection run={run} chart={chart} first={first} last={last} width={width} />,
    ]),
  )
}

interface ChartProps extends LiveProps {
  readonly chart: ProtocolChart
  /** The rounds to show. */
  readonly first: number
  readonly last: number
  readonly width: number
}

function ChartSection({ run, chart, first, last, width }: ChartProps) {
  const t = useMessages()
  const { name, heading, xTitle, yTitle, series, columns } = chart
  const { roundMs } = runTimeBase(run)
  const length = useSharedRounds(name, Math.max(last - first, 10), roundMs)
  const roundAxis = useRoundAxis([first, first + length], roundMs, 'roundAxis')
  const xs = sort(new Set(columns.flatMap(({ points }) => points.map(({ x }) => x))))
  const maxX = useSharedExtent(`${name} x`, xs.at(-1) ?? 1)
  const maxY = useSharedExtent(
    `${name} y`,
    max(
      series.flatMap(({ points }) => points),
      ({ y }) => y,
    ) || 1,
  )
  const rules = xTitle ? [] : faultRules(run, first, last, width < NARROW_PX, t)
  // Labels lie above the highest curve.
  const headroom = xTitle ? 1.05 : 1.3
  const summary = run.frame.tick > 0 ? chart.summary : t.narration.start
  return (
    <section className="spread-part">
      <h2>{heading}</h2>
      <p>{summary}</p>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={`${heading}. ${summary}`}
        x={xTitle ? { domain: [-0.5, maxX + 0.5], integer: true, title: xTitle } : roundAxis}
        y={{ domain: [0, headroom * maxY], integer: true, title: yTitle }}
        series={series}
        rules={rules}
      />
      <details>
        <summary>{t.spread.numbers}</summary>
        <DataTable
          rows={xs}
          columns={[
            [xTitle ?? t.spread.table.round, (x) => x],
            ...columns.map(
              ({ name, points }): Column<number> => [
                name,
                (x) => points.find((point) => point.x === x)?.y ?? 0,
              ],
            ),
          ]}
        />
      </details>
    </section>
  )
}

/** More labels would hide the curves. */
const MAX_RULES = 3

/** Marks where each fault began and ended. */
function faultRules(
  run: Run,
  first: number,
  last: number,
  isBrief: boolean,
  t: Messages,
): { x: number; label?: string }[] {
  const timeBase = runTimeBase(run)
  // A write has a curve of its own.
  const faults = run.schedule.activeFaults.filter(({ fault }) => !fault.table)
  const rules = faults.flatMap(({ action, from, until }) => {
    const start = { x: from / timeBase.ticksPerRound, label: actionLabel(t.faultMessages, action, timeBase) }
    if (action.forTicks === undefined) return [start]
    const name = t.faultMessages[action.kind]?.name ?? action.kind
    const end = { x: until / timeBase.ticksPerRound }
    return isBrief ? [{ ...start, label: name }, end] : [start, { ...end, label: t.tables.faultEnds(name) }]
  })
  const shown = rules.filter(({ x }) => x >= first && x < last)
  return shown.length > MAX_RULES ? [] : sort(shown, ({ x }) => x)
}
