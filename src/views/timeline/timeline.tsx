/** The timeline: the scrubber, the axis, event marks and the lanes of scheduled actions. */
import './timeline.css'
import { useMemo } from 'react'
import type { RunProps } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import { lazy } from '../../ui/lazy.tsx'
import { useOpeningMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { runTimeBase } from '../actual-state.ts'
import { furthestTickShown } from '../events/seen-events.ts'
import { useRefresh } from '../use-refresh.ts'
import { useSchedule, useViewState } from '../use-run.ts'
import { Scrubber } from './scrubber.tsx'
import { timelineSpan } from './time-scale.ts'
import { TimelineAxis } from './timeline-axis.tsx'

const TimelineMarks = lazy(async () => (await import('./timeline-marks.tsx')).TimelineMarks)
const Lanes = lazy(async () => (await import('./lanes.tsx')).Lanes)

/** Actions scheduled within this many timeline lengths extend the timeline. */
const SCHEDULE_LOOKAHEAD = 3

/** Shows how far the run has been simulated, what happened, and where the cursor is. */
export function Timeline({ run }: RunProps) {
  useRefresh(run)
  const { transport } = useOpeningMessages()
  const timeBase = runTimeBase(run)
  const { tick } = run.frame
  const [ref, width] = useWidth<HTMLDivElement>()
  const { activeFaults } = useSchedule(run)
  const { ticksPerRound } = run.trace
  const horizon = Math.ceil(furthestTickShown(run) / ticksPerRound)
  const reach = timelineSpan(horizon) * SCHEDULE_LOOKAHEAD * ticksPerRound
  const goal = useViewState(run, (viewState) => viewState.goal) ?? 0
  const scheduled = useMemo(
    () => [goal, ...activeFaults.flatMap(({ from, until }) => [from, until])],
    [goal, activeFaults],
  )
    .filter((at) => at < reach)
    .map((at) => at / ticksPerRound)
  const spanRounds = timelineSpan(Math.max(horizon, ...scheduled))
  return (
    <div className="timeline-place" ref={ref}>
      <div className="timeline">
        <TimelineMarks run={run} spanRounds={spanRounds} width={width} />
        <Scrubber
          controls={run.player}
          span={spanRounds * ticksPerRound}
          width={width}
          label={transport.position}
          text={transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))}
        />
        <TimelineAxis spanRounds={spanRounds} roundMs={timeBase.roundMs} width={width} />
      </div>
      {activeFaults.length > 0 && <Lanes run={run} spanRounds={spanRounds} width={width} />}
    </div>
  )
}
