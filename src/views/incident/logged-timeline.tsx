/** An incident's timeline: a mark for each event, the slider, and wall-clock times. */
import './views.css'
import { memo } from 'react'
import { isLoggedBelief, type LoggedEvent } from '../../sim/trace/incident.ts'
import { useMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { Scrubber } from '../timeline/scrubber.tsx'
import { axisLabels, gapPlaces } from './axis-labels.ts'
import { involves, loggedClock } from './describe.ts'
import { type ReplayProps, useReplay } from './use-replay.ts'

interface TrackProps extends ReplayProps {
  readonly width: number
}

export function LoggedTimeline({ replay }: ReplayProps) {
  const [ref, width] = useWidth<HTMLDivElement>()
  const { transport } = useMessages().replay
  const { count } = useReplay(replay, (state) => state)
  const { date, time } = loggedClock(replay, replay.timeMs)
  const text = transport.positionOf(`${date} ${time}`, count, replay.incident.events.length)
  return (
    <div className="timeline-place" ref={ref}>
      <div className="timeline">
        <Scrubber controls={replay} span={replay.end} width={width} label={transport.position} text={text} />
        {width > 0 && <Marks replay={replay} width={width} />}
      </div>
    </div>
  )
}

/** A mark's height tells its kind, as its colour does. The tallest is painted first. */
const HEIGHTS = { dead: 26, removed: 22, suspect: 18, live: 13, signal: 8 } as const
type MarkKind = keyof typeof HEIGHTS

function markOf({ kind }: LoggedEvent): MarkKind {
  if (!isLoggedBelief(kind)) return 'signal'
  return kind === 'left' ? 'removed' : kind
}

/** The events, or only the selected member's, with the shortened gaps and the axis. */
const Marks = memo(function Marks({ replay, width }: TrackProps) {
  const selected = useReplay(replay, (state) => state.selected)
  const { axis, incident } = replay
  const kinds = Object.keys(HEIGHTS) as MarkKind[]
  const pixels = new Map(kinds.map((kind) => [kind, new Set<number>()]))
  incident.events.forEach((event, index) => {
    if (selected === null || involves(event, selected))
      pixels.get(markOf(event))?.add(Math.round(((axis.positions[index] as number) / axis.length) * width))
  })
  const path = (xs: Iterable<number>, stroke: string): string =>
    [...xs].map((x) => `M${x} 0${stroke}`).join('')
  return (
    <>
      <svg className="logged-marks" aria-hidden="true">
        {kinds.map((kind) => (
          <path key={kind} className={kind} d={path(pixels.get(kind) ?? [], `m0-8v-${HEIGHTS[kind]}`)} />
        ))}
        <path className="skipped" d={path(gapPlaces(replay, width), 'm-4 7l4-14m0 14l4-14')} />
      </svg>
      <div className="axis" aria-hidden="true">
        {axisLabels(replay, width).map(({ x, text }) => (
          <span key={x} style={{ transform: `translateX(${x}px)` }}>
            {text}
          </span>
        ))}
      </div>
    </>
  )
})
