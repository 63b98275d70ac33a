/** The spread view: charts of dissemination, failure detection and traffic. */
import '../../ui/table.css'
import './spread.css'
import type { Cluster } from '../../model/cluster.ts'
import { useCluster } from '../../model/read.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import type { RunProps } from '../../session/session.ts'
import { SUSPECT } from '../../sim/core/belief.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { believedIn, roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { useWidth } from '../../ui/use-width.ts'
import { TableSection } from '../node-tables/table-section.tsx'
import { CurveSection } from './curve-section.tsx'
import { FocusSection } from './focus-section.tsx'
import { BelievedSection, TrafficSection } from './history-sections.tsx'
import { OutagesSection } from './outages-section.tsx'
import { useOtherRoundMs } from './round-axis.ts'

/** The number of recent rounds that fit in a chart. */
const MAX_ROUNDS = 80

/** Shows how a stamp spreads compared with theory, when outages were detected, and the traffic. */
export function SpreadView({ run }: RunProps) {
  const cluster = useCluster(run)
  const [ref, width] = useWidth<HTMLDivElement>()
  const { roundMs } = runTimeBase(run)
  const overview = cluster?.detectsFailures && cluster.overview
  return (
    <div className="spread" ref={ref}>
      {cluster?.hasStamps && <CurveSection run={run} width={width} />}
      {width > 0 && overview && (
        <FocusSection overview={overview} nodes={cluster.size} roundMs={roundMs} width={width} />
      )}
      {width > 0 && cluster?.hasTrace && <TraceSections run={run} cluster={cluster} width={width} />}
    </div>
  )
}

interface TraceProps extends RunProps {
  readonly cluster: Cluster
  readonly width: number
}

/** The charts that need every change and every message. */
function TraceSections({ run, cluster, width }: TraceProps) {
  const { trace, frame } = run
  const timeBase = runTimeBase(run)
  // Both runs of a comparison show the same stretch of time.
  const shown = Math.ceil(MAX_ROUNDS * Math.min(1, useOtherRoundMs(timeBase.roundMs) / timeBase.roundMs))
  const recent = roundStatsBefore(trace, Math.floor(frame.tick / trace.ticksPerRound)).slice(-shown)
  return (
    <>
      {cluster.detectsFailures && (
        <OutagesSection
          outages={outagesAt(trace, frame.tick)}
          timeBase={timeBase}
          tick={frame.tick}
          width={width}
          suspects={cluster.beliefs.includes(SUSPECT)}
        />
      )}
      {cluster.hasMemberLists ? (
        <BelievedSection
          rounds={recent}
          now={believedIn(frame)}
          roundMs={timeBase.roundMs}
          nodes={cluster.size}
          width={width}
        />
      ) : (
        <TableSection run={run} rounds={shown} width={width} />
      )}
      <TrafficSection rounds={recent} roundMs={timeBase.roundMs} width={width} />
    </>
  )
}
