/** The event marks above the timeline, and the goal line of a challenge. */
import { memo, useMemo } from 'react'
import type { Run } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import type { Action } from '../../sim/core/fault.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { labelWidth } from '../../ui/draw/label-width.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { NARROW, NO_LANES, useMedia } from '../../ui/use-media.ts'
import { useStore } from '../../ui/use-store.ts'
import { runTimeBase } from '../actual-state.ts'
import { useSeenEvents } from '../events/seen-events.ts'
import { useSchedule, useViewState } from '../use-run.ts'
import { extraMarks, layoutMarks, type PlacedMark, timelineMarks } from './marks.ts'
import './timeline-marks.css'

export interface TrackProps {
  readonly run: Run
  readonly spanRounds: number
  readonly width: number
}

/** Half a mark's width. On a phone, half a touch target's. */
const REACH_PX = 9
const THUMB_REACH_PX = 20

/** Returns a filter that drops events caused by scheduled actions, which the lanes already show. */
function isUnplanned(actions: readonly Action[]): (item: ClusterEvent) => boolean {
  const planned = new Set(actions.map(({ at, node }) => `${at} ${node}`))
  return (item) => !('node' in item && isAction(item) && planned.has(`${item.tick} ${item.node}`))
}

function isAction({ kind }: ClusterEvent): boolean {
  return kind === 'down' || kind === 'up' || kind === 'froze' || kind === 'goes-on'
}

/** Renders the event marks above the timeline. */
export function TimelineMarks({ run, spanRounds, width }: TrackProps) {
  const t = useMessages()
  const { scenario } = useSchedule(run)
  const hasLanes = !useMedia(NO_LANES)
  const { events } = useSeenEvents(run)
  const { ticksPerRound } = run.trace
  const halfWidth = useMedia(NARROW) ? THUMB_REACH_PX : REACH_PX
  const eventCount = events.length
  const others = useStore(extraMarks, ({ marks }) => marks)
  // biome-ignore lint/correctness/useExhaustiveDependencies: events are only appended, so their count tracks changes.
  const marks = useMemo(
    () =>
      width === 0
        ? []
        : layoutMarks(
            [
              ...others,
              ...timelineMarks(hasLanes ? events.filter(isUnplanned(scenario.actions)) : events, t),
            ],
            {
              width,
              spanTicks: spanRounds * ticksPerRound,
              halfWidth,
              measure: labelWidth,
            },
          ),
    [
      eventCount,
      events.at(-1)?.tick,
      spanRounds,
      ticksPerRound,
      width,
      halfWidth,
      t,
      hasLanes,
      scenario,
      others,
    ],
  )
  return (
    <>
      <PlacedMarks run={run} marks={marks} />
      <GoalLine run={run} spanRounds={spanRounds} width={width} />
    </>
  )
}

interface PlacedProps {
  readonly run: Run
  readonly marks: readonly PlacedMark[]
}

/** Clicking a mark moves the cursor to just after its event. */
const PlacedMarks = memo(function PlacedMarks({ run, marks }: PlacedProps) {
  const { eventLog, transport } = useMessages()
  const timeBase = runTimeBase(run)
  return (
    <div className="marks">
      {marks.map(({ key, tick, x, look, icon, label, hidden, text, more = [] }) => {
        const others = [...more, ...(hidden > 0 ? [eventLog.more(hidden)] : [])]
        return (
          <button
            key={key}
            type="button"
            className={`timeline-mark ${look}`}
            style={{ transform: `translateX(${x}px)` }}
            title={[
              text,
              transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase)),
              ...others,
            ].join(', ')}
            aria-label={[text, ...others].join(', ')}
            onClick={() => void run.player.seek(tick + 1)}
          >
            <Icon name={icon} />
            {label !== '' && <span>{label}</span>}
          </button>
        )
      })}
    </div>
  )
})

/** Marks the tick at which a challenge's goal is reached, or will be if nothing changes. */
function GoalLine({ run, spanRounds, width }: TrackProps) {
  const { goal, goalAt } = useMessages().lessons
  const tick = useViewState(run, (viewState) => viewState.goal)
  if (tick === null) return null
  const round = tick / run.trace.ticksPerRound
  if (round > spanRounds) return null
  return (
    <span
      className="goal-line"
      role="img"
      aria-label={goalAt(Math.ceil(round))}
      style={{ transform: `translateX(${(round / spanRounds) * width}px)` }}
    >
      <span>{goal(Math.ceil(round))}</span>
    </span>
  )
}
