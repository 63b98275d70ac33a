import './events.css'
import type { Run } from '../../run/run.ts'
import { useWidth } from '../../ui/use-width.ts'
import { useExtent } from '../common.ts'
import { paceOf } from '../moment.ts'
import { NewsList } from '../news/news-list.tsx'
import { horizonOf } from '../news/seen-news.ts'
import { spanFor } from '../timeline/time-scale.ts'
import { TimelineAxis } from '../timeline/timeline-axis.tsx'
import { TimelineMarks } from '../timeline/timeline-marks.tsx'
import { useRefresh } from '../use-refresh.ts'

interface Props {
  readonly run: Run
}

/** Shows one side's events, on a timeline and as a list. */
export function Events({ run }: Props) {
  useRefresh(run)
  const [ref, width] = useWidth<HTMLDivElement>()
  const spanRounds = useExtent('rounds', spanFor(Math.ceil(horizonOf(run) / run.trace.ticksPerRound)))
  return (
    <div className="compared-events">
      <div className="timeline-place" ref={ref}>
        <div className="timeline">
          <TimelineMarks run={run} spanRounds={spanRounds} width={width} />
          <TimelineAxis spanRounds={spanRounds} roundMs={paceOf(run).roundMs} width={width} />
        </div>
      </div>
      <div className="news-list">
        <NewsList run={run} />
      </div>
    </div>
  )
}
