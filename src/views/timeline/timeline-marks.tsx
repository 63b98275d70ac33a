/** The event marks above the timeline, and the goal of a challenge. */

import { memo, useContext, useMemo } from 'react'
import { lookOf } from '../../model/belief-look.ts'
import { useCapabilities } from '../../model/capabilities.ts'
import type { TimelineMark } from '../../model/event-marks.ts'
import type { Events, StrokeKind } from '../../model/events.ts'
import { useEvents } from '../../model/read-events.ts'
import type { TrackProps } from '../../model/track.ts'
import { useLiveValue, useViewState } from '../../model/use-run.ts'
import type { SessionProps } from '../../session/session.ts'
import { COMPARE } from '../../session/view-state.ts'
import { DEAD, LIVE, REMOVED, SUSPECT } from '../../sim/core/members/belief.ts'
import type { LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { THEME_INKS } from '../../ui/draw/palette.ts'
import { labelWidth } from '../../ui/draw/text-width.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { Icon } from '../../ui/icon.tsx'
import { MAX_WIDTH_MD, PHONE_SMALL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { LinkedViewContext } from '../compare/linked-views.ts'
import { useShell } from '../shell.ts'
import { layoutMarks } from './mark-layout.ts'
import './timeline-marks.css'

/** Half a mark's width. On a phone, half a touch target's. */
const REACH_PX = 9
const THUMB_REACH_PX = 20

/** A challenge's goal is placed before any event. */
const GOAL = { key: 'goal', look: 'target', icon: 'target', rank: -1 } as const

/** Clicking a mark shows the step in which its event happened. */
export function TimelineMarks({ run, track, width }: SessionProps & TrackProps) {
  const { eventLog, lessons } = useMessages()
  const events = useEvents(run)
  const others = useStore(useShell().timeline, ({ marks }) => marks)
  // The page's timeline belongs to both runs of a comparison, so it leaves out what only the first one concluded.
  const isInPicture = useContext(LinkedViewContext) !== null
  const isShared = useViewState(run, ({ view, twin }) => view === COMPARE && twin !== null) && !isInPicture
  const isPresented = useViewState(run, ({ present }) => present)
  // Where there are lanes, they show the scheduled actions.
  const withScheduled = useMedia(PHONE_SMALL) || isPresented || !track.hasActions
  const { showsTruth } = useCapabilities(run)
  const halfWidth = useMedia(MAX_WIDTH_MD) ? THUMB_REACH_PX : REACH_PX
  const { span, goal } = track
  const ticksPerRound = useLiveValue(run, ({ simulation }) => simulation?.trace.ticksPerRound)
  const marks = useMemo(() => {
    if (width === 0 || !events.marks || !showsTruth) return []
    const room = { width, spanTicks: span, halfWidth, measure: labelWidth }
    const own = events.marks(withScheduled).filter(({ event }) => !isShared || !event || isFault(event))
    const all: TimelineMark[] = [...others, ...own]
    if (goal !== null && goal <= span && ticksPerRound)
      all.push({ ...GOAL, tick: goal, text: lessons.goal(Math.floor(goal / ticksPerRound)) })
    return layoutMarks(all, room)
  }, [
    events,
    showsTruth,
    others,
    isShared,
    withScheduled,
    span,
    width,
    halfWidth,
    goal,
    ticksPerRound,
    lessons,
  ])
  return (
    <>
      <div className="marks" data-hold>
        {marks.map(({ key, tick, event, x, look, icon, label, hidden, text, more = [] }) => {
          const notes = hidden > 0 ? [...more, eventLog.more(hidden)] : more
          return (
            <button
              key={key}
              type="button"
              className={`timeline-mark ${look}`}
              data-kind={event?.kind}
              style={{ transform: `translateX(${x}px)` }}
              title={[text, track.describe(tick), ...notes].join(', ')}
              aria-label={[text, ...notes].join(', ')}
              onClick={() =>
                void (event && run.simulation
                  ? run.simulation.player.revisit(event)
                  : run.controls.seek(key === GOAL.key ? tick : tick + 1))
              }
            >
              <Icon name={icon} />
              {label !== '' && (
                <span>
                  <Names>{label}</Names>
                </span>
              )}
            </button>
          )
        })}
      </div>
      {width > 0 && <Strokes events={events} width={width} />}
    </>
  )
}

function isFault(event: LogEvent): boolean {
  return 'activeFault' in event || ['down', 'up', 'froze', 'resumed'].includes(event.kind)
}

const inkOf = (belief: number): string => THEME_INKS[lookOf(belief).fill]

/** A stroke's height tells its kind, as its colour does. The tallest is painted first. */
const STROKES: readonly (readonly [kind: StrokeKind, colour: string, path: string, width?: number])[] = [
  ['dead', inkOf(DEAD), 'm0-8v-26'],
  ['removed', inkOf(REMOVED), 'm0-8v-22'],
  ['suspect', inkOf(SUSPECT), 'm0-8v-18'],
  ['live', inkOf(LIVE), 'm0-8v-13'],
  ['signal', 'var(--soft)', 'm0-8v-8'],
  ['skipped', 'var(--soft)', 'm-4 7l4-14m0 14l4-14', 1.25],
]

const Strokes = memo(function Strokes({
  events,
  width,
}: {
  readonly events: Events
  readonly width: number
}) {
  const pixels = events.strokes?.(width)
  if (!pixels) return null
  return (
    <svg className="strokes" aria-hidden="true">
      {STROKES.map(([kind, stroke, path, strokeWidth]) => (
        <path
          key={kind}
          style={{ stroke, strokeWidth }}
          d={Array.from(pixels.get(kind) ?? [], (x) => `M${x} 0${path}`).join('')}
        />
      ))}
    </svg>
  )
})
