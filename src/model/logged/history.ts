/**
 * Adapts real logs for the space–time view. Each lane shows the others' beliefs about a member. While a member is
 * selected, each lane is a host's log instead, with its lines about that member. There are no arrows.
 */
import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { LIVE, UNKNOWN } from '../../sim/core/members/belief.ts'
import type { History, HistoryWindow, Lane } from '../history.ts'
import { lastValue } from '../last-value.ts'
import { axisLabels, gapPlaces } from './axis.ts'
import { type LoggedLane, lanesAbout, lanesOf } from './lanes.ts'
import { clusterNotes, memberNotes } from './notes.ts'

/** The shortest range that the user can zoom in to. Axis labels are at least a second apart. */
const MIN_SPAN_MS = 2000

export function loggedHistory(replay: Replay, t: Messages): History {
  const { length } = replay.axis
  const lanes = lanesOf(replay.incident)
  const cached = lastValue<Picture>()
  const picture = (): Picture => {
    const { selected } = replay.store.get()
    return cached([selected], () =>
      selected === null
        ? clusterPicture(replay, lanes, t)
        : memberPicture(replay, selected, lanes[selected] as LoggedLane, t),
    )
  }
  return {
    label: t.replay.lanes.label,
    key: () => picture().key,
    cursor: () => replay.position,
    seek: replay.seek,
    horizon: () => null,
    msPerTick: () => 1,
    limits: () => ({ minSpan: Math.min(MIN_SPAN_MS, length), maxSpan: length, endTick: length }),
    following() {
      const fromTick = Math.min(picture().fromTick, replay.position)
      return { fromTick, spanTicks: Math.max(picture().toTick, replay.position) - fromTick }
    },
    window: () => picture().window,
    axis: ({ fromTick, spanTicks }, width, textScale) => ({
      labels: axisLabels(replay, width / textScale, fromTick, spanTicks).map(({ x, text }) => ({
        x: x * textScale,
        text,
      })),
      gaps: gapPlaces(replay, width, fromTick, spanTicks),
    }),
  }
}

/** What the diagram shows, and the ticks that it opens with. */
interface Picture {
  readonly key: string
  readonly window: HistoryWindow
  readonly fromTick: number
  readonly toTick: number
}

function clusterPicture(replay: Replay, lanes: readonly LoggedLane[], t: Messages): Picture {
  const window = { ...windowOf(replay, lanes), logged: clusterNotes(replay, lanes, t) }
  return { key: t.replay.lanes.lead, window, fromTick: 0, toTick: replay.axis.length }
}

/** It opens at the first sign of trouble, because logs start with joins. */
function memberPicture(replay: Replay, member: number, lane: LoggedLane, t: Messages): Picture {
  const { incident, axis, shortNames } = replay
  const logged = memberNotes(replay, member, lane, t)
  const trouble = logged.lines.find(({ belief }) => belief !== LIVE)
  const first = trouble?.tick ?? 0
  const last = (trouble && logged.lines.at(-1)?.tick) ?? axis.length
  const margin = Math.max(MIN_SPAN_MS / 2, (last - first) / 20)
  return {
    key: t.replay.lanes.about(shortNames[member] ?? ''),
    window: { ...windowOf(replay, lanesAbout(incident, member)), logged },
    fromTick: Math.max(0, first - margin),
    toTick: Math.min(axis.length, last + margin),
  }
}

function windowOf({ axis }: Replay, logged: readonly LoggedLane[]): HistoryWindow {
  const tickOf = (event: number): number => axis.positions[event] as number
  const lanes = logged.map(({ changes, signals }): Lane => {
    const starts = [
      { state: UNKNOWN, fromTick: 0 },
      ...changes.map(({ belief, event }) => ({ state: belief, fromTick: tickOf(event) })),
    ]
    const spans = starts.map((start, at) => ({ ...start, toTick: starts[at + 1]?.fromTick ?? axis.length }))
    return { spans, signals: signals.map(tickOf) }
  })
  return { lanes, arrows: [], notes: [] }
}
