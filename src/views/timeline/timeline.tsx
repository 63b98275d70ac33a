/** The timeline: the scrubber, the axis, event marks and the lanes of scheduled actions. */
import './timeline.css'
import { memo } from 'react'
import { withoutOverlaps } from '../../model/time-scale.ts'
import { type TrackProps, useTrack } from '../../model/track.ts'
import type { SessionProps } from '../../session/session.ts'
import { labelWidth } from '../../ui/draw/text-width.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { Lanes } from './lanes.tsx'
import { Scrubber } from './scrubber.tsx'
import { TimelineMarks } from './timeline-marks.tsx'

/** Shows how far the recording reaches, what happened, and where the cursor is. */
export function Timeline({ run }: SessionProps) {
  const track = useTrack(run)
  const [ref, width] = useWidth<HTMLDivElement>()
  return (
    <div className="timeline-place" ref={ref}>
      <div className="timeline">
        <TimelineMarks run={run} track={track} width={width} />
        <Scrubber controls={run.controls} track={track} width={width} />
        <TimelineAxis track={track} width={width} />
      </div>
      {track.hasActions && run.simulation && <Lanes run={run.simulation} track={track} width={width} />}
    </div>
  )
}

export const TimelineAxis = memo(function TimelineAxis({ track, width }: TrackProps) {
  if (width === 0) return null
  return (
    <div className="axis" aria-hidden="true">
      {withoutOverlaps(track.axis(width), labelWidth).map(({ x, text, edge }) => (
        <span key={x} className={edge} style={{ transform: `translateX(${x}px)` }}>
          {text}
        </span>
      ))}
    </div>
  )
})
