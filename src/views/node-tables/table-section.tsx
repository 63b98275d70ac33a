/** The Spread view's chart for a protocol with node tables. */

import { presenterFor } from '../../model/presenters/registry.ts'
import type { RoundSample } from '../../model/presenters/tables/presenter.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import type { Run } from '../../session/session.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { type Column, DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useSharedExtent, useSharedRounds } from '../compare/linked-views.ts'
import { useRoundAxis } from '../spread/round-axis.ts'

interface Props {
  readonly run: Run
  /** How many recent rounds to show. */
  readonly rounds: number
  readonly width: number
}

const HEIGHT_PX = 260
const pastFrame = createFrameReader()

/** Charts the tables at the end of each recent round. */
export function TableSection({ run, rounds, width }: Props) {
  const t = useMessages()
  const { trace, frame } = run
  const { roundMs } = runTimeBase(run)
  const presenter = presenterFor(run.protocol).table?.({ run, frame, t })
  const last = Math.floor(frame.tick / trace.ticksPerRound)
  const first = Math.max(last - rounds, trace.heldFrom(last))
  const samples: RoundSample[] = []
  for (let round = first; presenter && round <= last && frame.tick >= 1; round++) {
    // The nodes start in the first tick.
    const values = presenter.chart.sample(pastFrame(trace, Math.max(1, round * trace.ticksPerRound)))
    if (values) samples.push({ round, values })
  }
  const length = useSharedRounds('tables', Math.max(last - first, 10), roundMs)
  const x = useRoundAxis([first, first + length], roundMs, 'roundAxis')
  const max = useSharedExtent('tables', Math.max(1, ...samples.flatMap(({ values }) => values)))
  if (!presenter) return null
  const { heading, columns, series } = presenter.chart
  const status = frame.tick > 0 ? presenter.status() : t.narration.start
  return (
    <section className="spread-part">
      <h2>{heading}</h2>
      <p>{status}</p>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={`${heading}. ${status}`}
        x={x}
        y={{ domain: [0, max], integer: true }}
        series={series(samples)}
      />
      <details>
        <summary>{t.spread.numbers}</summary>
        <DataTable
          rows={samples}
          columns={[
            [t.spread.table.round, ({ round }) => round],
            ...columns.map((name, at): Column<RoundSample> => [name, ({ values }) => values[at]]),
          ]}
        />
      </details>
    </section>
  )
}
