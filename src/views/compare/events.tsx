/** The events of one run in a comparison. */

import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { furthestTickShown } from '../../model/simulated/seen-events.ts'
import { timelineSpan } from '../../model/time-scale.ts'
import { simulatedTrack } from '../../model/track.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { EventLog } from '../events/event-log.tsx'
import { TimelineAxis } from '../timeline/timeline.tsx'
import { TimelineMarks } from '../timeline/timeline-marks.tsx'
import { useSharedRounds } from './linked-views.ts'

/** Shows one side's events, on a timeline and as a list. */
export function ComparedEvents({ run: handle }: RunProps) {
  const run = useLive(handle)
  const [ref, width] = useWidth<HTMLDivElement>()
  const { roundMs } = runTimeBase(run)
  const needed = timelineSpan(Math.ceil(furthestTickShown(run) / run.trace.ticksPerRound))
  const track = simulatedTrack(run, useMessages(), useSharedRounds('events', needed, roundMs))
  return (
    <div className="compared-events">
      <div className="timeline-place" ref={ref}>
        <div className="timeline">
          <TimelineMarks run={run} track={track} width={width} />
          <TimelineAxis track={track} width={width} />
        </div>
      </div>
      <div className="event-log">
        <EventLog run={run} />
      </div>
    </div>
  )
}
