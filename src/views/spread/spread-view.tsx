/** The spread view: charts of dissemination, failure detection and traffic. */
import '../../ui/table.css'
import './spread.css'
import { Fragment, type ReactNode } from 'react'
import type { Messages } from '../../locales/index.ts'
import type { Cluster } from '../../model/cluster.ts'
import { useCluster } from '../../model/read.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { ageDistribution } from '../../model/simulated/age-distribution.ts'
import { useViewState } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { SUSPECT } from '../../sim/core/belief.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { believedIn, roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { ChartFillsContext } from '../../ui/chart/chart.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { AgesSection } from './ages-section.tsx'
import { CurveSection } from './curve-section.tsx'
import { FocusSection } from './focus-section.tsx'
import { BelievedSection, TrafficSection } from './history-sections.tsx'
import { OutagesSection } from './outages-section.tsx'
import { protocolSections } from './protocol-sections.tsx'
import { useOtherRoundMs } from './round-axis.ts'

/** The number of recent rounds that fit in a chart. */
const MAX_ROUNDS = 80

/** Shows how a stamp spreads compared with theory, when outages were detected, and the traffic. */
export function SpreadView({ run }: RunProps) {
  const cluster = useCluster(run)
  const [ref, width] = useWidth<HTMLDivElement>()
  const t = useMessages()
  const leadName = useViewState(run, ({ chart }) => chart)
  const { roundMs } = runTimeBase(run)
  // Both runs of a comparison show the same stretch of time.
  const rounds = Math.ceil(MAX_ROUNDS * Math.min(1, useOtherRoundMs(roundMs) / roundMs))
  const overview = cluster?.detectsFailures && cluster.overview
  const sections = Object.entries({
    curve: cluster?.hasStamps && <CurveSection run={run} width={width} />,
    focus: width > 0 && overview && (
      <FocusSection overview={overview} nodes={cluster.size} roundMs={roundMs} width={width} />
    ),
    ...(width > 0 && cluster?.hasTrace && traceSections({ run, cluster, width, rounds, t })),
  })
  const lead = sections.find(([name]) => name === leadName)?.[1]
  return (
    <div className={lead ? 'spread has-lead' : 'spread'} ref={ref}>
      <ChartFillsContext value={true}>{lead}</ChartFillsContext>
      {sections.map(([name, section]) => name !== leadName && <Fragment key={name}>{section}</Fragment>)}
    </div>
  )
}

interface TraceInput extends RunProps {
  readonly cluster: Cluster
  readonly width: number
  /** How many recent rounds to show. */
  readonly rounds: number
  readonly t: Messages
}

/** Returns the charts that need every change and every message, by the names that links use. */
function traceSections({ run, cluster, width, rounds, t }: TraceInput): Record<string, ReactNode> {
  const { trace, frame } = run
  const timeBase = runTimeBase(run)
  const { roundMs } = timeBase
  const recent = roundStatsBefore(trace, Math.floor(frame.tick / trace.ticksPerRound)).slice(-rounds)
  const ages = ageDistribution({ run, frame, t })
  return {
    outages: cluster.detectsFailures && (
      <OutagesSection
        outages={outagesAt(trace, frame.tick)}
        timeBase={timeBase}
        tick={frame.tick}
        width={width}
        suspects={cluster.beliefs.includes(SUSPECT)}
      />
    ),
    believed: cluster.hasMemberLists && (
      <BelievedSection
        rounds={recent}
        now={believedIn(frame)}
        roundMs={roundMs}
        nodes={cluster.size}
        width={width}
      />
    ),
    timestamps: ages && <AgesSection distribution={ages} roundMs={roundMs} width={width} />,
    ...protocolSections(run, rounds, width, t),
    traffic: <TrafficSection run={run} rounds={recent} roundMs={roundMs} width={width} />,
  }
}
