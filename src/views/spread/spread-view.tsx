/** The spread view: how an update spreads, and the network load. */
import '../../ui/table.css'
import './spread.css'
import { sort } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { readWholeCluster, useCluster } from '../../model/read.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { ageDistribution } from '../../model/simulated/age-distribution.ts'
import { useLive, useViewState } from '../../model/use-run.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { ChartFillsContext } from '../../ui/chart/chart.tsx'
import { fontScale } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { AgesSection } from './ages-section.tsx'
import { CurveSection } from './curve-section.tsx'
import { protocolSections, type Sections } from './protocol-sections.tsx'
import { useOtherRoundMs } from './round-axis.ts'
import { TrafficSection } from './traffic-section.tsx'

/** The number of recent rounds that fit in a chart. */
const MAX_ROUNDS = 80

/** The charts stand side by side if each gets this width. */
const MIN_COLUMN_PX = 300
const COLUMN_GAP_PX = 32

export function SpreadView({ run: handle }: RunProps) {
  const run = useLive(handle)
  const cluster = useCluster(run, readWholeCluster)
  const [ref, width] = useWidth<HTMLDivElement>()
  const t = useMessages()
  const leadName = useViewState(run, ({ chart }) => chart)
  const { roundMs } = runTimeBase(run)
  // Both runs of a comparison show the same stretch of time.
  const rounds = Math.ceil(MAX_ROUNDS * Math.min(1, useOtherRoundMs(roundMs) / roundMs))
  const sections: Sections = {
    ...(cluster?.hasStamps && { curve: (width) => <CurveSection run={run} width={width} /> }),
    ...(width > 0 && cluster?.hasTrace && traceSections(run, rounds, leadName, t)),
  }
  const shown = sort(Object.entries(sections), ([name]) => name !== leadName)
  const hasLead = shown[0]?.[0] === leadName
  const isRow = !hasLead && width >= shown.length * MIN_COLUMN_PX * fontScale()
  const chartWidth = isRow ? Math.floor((width + COLUMN_GAP_PX) / shown.length) - COLUMN_GAP_PX : width
  const layout = isRow ? 'in-row' : 'stacked'
  return (
    <div className={`spread ${hasLead ? 'has-lead' : layout}`} style={{ columnGap: COLUMN_GAP_PX }} ref={ref}>
      {shown.map(([name, render]) => (
        <ChartFillsContext key={`${name} ${leadName}`} value={!hasLead || name === leadName}>
          {render(chartWidth)}
        </ChartFillsContext>
      ))}
    </div>
  )
}

/** Returns the charts that need every change and every message. `rounds` is how many recent rounds they show. */
function traceSections(run: Run, rounds: number, leadName: string | null, t: Messages): Sections {
  const { trace, frame } = run
  const { roundMs } = runTimeBase(run)
  const recent = roundStatsBefore(trace, Math.floor(frame.tick / trace.ticksPerRound)).slice(-rounds)
  // The ages are about detection, so they appear only where a lesson or a link asks for them.
  const ages = leadName === 'timestamps' && ageDistribution({ run, frame, t })
  return {
    ...(ages && {
      timestamps: (width) => <AgesSection distribution={ages} roundMs={roundMs} width={width} />,
    }),
    ...protocolSections(run, rounds, t),
    traffic: (width) => <TrafficSection run={run} rounds={recent} roundMs={roundMs} width={width} />,
  }
}
