/**
 * Adapts real logs for the space–time view. Each lane shows the others' beliefs about a member. While a member is
 * selected, each lane is a host's log instead, with its lines about that member. There are no arrows.
 */
import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { DEAD, LIVE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { isLoggedBelief, type LoggedEvent } from '../../sim/trace/incident.ts'
import type { History, HistoryWindow, Lane, LineNote, LoggedNotes, Period } from '../history.ts'
import { lastValue } from '../last-value.ts'
import { axisLabels, gapPlaces } from './axis.ts'
import { type LoggedLane, lanesAbout, lanesOf } from './lanes.ts'
import { beliefWords, describeEvent, drawnBelief } from './text.ts'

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

function windowOf(replay: Replay, logged: readonly LoggedLane[]): HistoryWindow {
  const { length } = replay.axis
  const lanes = logged.map(({ changes, signals }): Lane => {
    const starts = [
      { state: UNKNOWN, fromTick: 0 },
      ...changes.map(({ belief, event }) => ({ state: belief, fromTick: tickOf(replay, event) })),
    ]
    const spans = starts.map((start, at) => ({ ...start, toTick: starts[at + 1]?.fromTick ?? length }))
    return { spans, signals: signals.map((event) => tickOf(replay, event)) }
  })
  return { lanes, arrows: [], notes: [] }
}

const tickOf = ({ axis }: Replay, event: number): number => axis.positions[event] as number
const eventAt = ({ incident }: Replay, event: number): LoggedEvent => incident.events[event] as LoggedEvent

/** Names the states in each member's lane, and times its suspicions. */
function clusterNotes(replay: Replay, lanes: readonly LoggedLane[], t: Messages): LoggedNotes {
  const words = beliefWords(t)
  return {
    // Every lane starts with a join, which needs no word.
    lines: lanes.flatMap(({ changes }, node) =>
      changes.flatMap(({ event, belief }, at) => {
        const word = words[belief]
        if (!word || (at === 0 && belief === LIVE)) return []
        return { node, tick: tickOf(replay, event), belief, texts: [word] }
      }),
    ),
    periods: lanes.flatMap((lane, member) =>
      suspicionsOf(replay, lane, t).map((period) => ({ ...period, node: member })),
    ),
  }
}

/** Tells one member's story. `lane` is its lane in the whole cluster's diagram. */
function memberNotes(replay: Replay, member: number, lane: LoggedLane, t: Messages): LoggedNotes {
  const { incident, frame, axis, order, shortNames } = replay
  const lines = incident.events.flatMap((event, index): LineNote[] => {
    const { kind, observer: node, subject } = event
    if (subject !== member && node !== member) return []
    const belief = isLoggedBelief(kind) ? drawnBelief(kind) : null
    return [{ node, tick: tickOf(replay, index), belief, texts: wordingsOf(replay, event, member, t) }]
  })
  const writers = new Set(lines.map(({ node }) => node))
  const silent = order
    .filter((node) => !writers.has(node))
    .map((node): Period => {
      const hasLog = frame.isObserver(node) || incident.members[node]?.quiet
      const text = hasLog ? t.replay.lanes.nothingAbout(shortNames[member] ?? '') : t.replay.legend.noLog
      return { kind: 'silence', node, fromTick: 0, toTick: axis.length, texts: [text] }
    })
  return {
    lines,
    periods: [...silent, ...ownSilences(replay, member, lane, t), ...suspicionsOf(replay, lane, t)],
  }
}

function wordingsOf(replay: Replay, event: LoggedEvent, member: number, t: Messages): string[] {
  const { kind, observer, subject } = event
  const { beliefs, lanes } = t.replay
  if (isLoggedBelief(kind) && subject !== null) {
    const named = lanes.belief(replay.shortNames[subject] ?? '', beliefs[kind])
    return subject === member ? [named, beliefs[kind]] : [named]
  }
  if (kind === 'probe-failed' && subject === member) return [lanes.noReply]
  if (kind === 'accused' && subject === observer) return [...lanes.hearsAccusation]
  return [describeEvent(replay, event, t)]
}

/** Returns each time from a first suspicion to the first verdict, on the lane of the host that suspected first. */
function suspicionsOf(replay: Replay, { changes }: LoggedLane, t: Messages): Period[] {
  return changes.flatMap((from, at) => {
    const to = changes[at + 1]
    if (from.belief !== SUSPECT || to?.belief !== DEAD) return []
    const first = eventAt(replay, from.event)
    const duration = t.format.duration(eventAt(replay, to.event).timeMs - first.timeMs)
    return {
      kind: 'suspicion',
      node: first.observer,
      fromTick: tickOf(replay, from.event),
      toTick: tickOf(replay, to.event),
      texts: [...t.replay.lanes.suspicion(duration), duration],
    }
  })
}

const ACCUSING: readonly LoggedEvent['kind'][] = ['suspect', 'dead', 'probe-failed', 'tcp-failed']

/** Returns the gaps in a member's own log during which the others accused it. */
function ownSilences(replay: Replay, member: number, { changes }: LoggedLane, t: Messages): Period[] {
  const { events } = replay.incident
  const accusations = new Set(
    changes.filter(({ belief }) => belief === SUSPECT || belief === DEAD).map(({ event }) => event),
  )
  const own = [...events.keys()].filter((index) => eventAt(replay, index).observer === member)
  return own.flatMap((from, at): Period[] => {
    const to = own[at + 1] ?? events.length
    const isAccused = events.slice(from, to).some((_, offset) => accusations.has(from + offset))
    const next = events[to]
    // A healthy log is quiet too. If it goes on by accusing others, the member may well have run all along.
    if (!isAccused || (next && ACCUSING.includes(next.kind))) return []
    const texts = next
      ? t.replay.lanes.silentFor(t.format.duration(next.timeMs - eventAt(replay, from).timeMs))
      : t.replay.lanes.silentToEnd
    const toTick = next ? tickOf(replay, to) : replay.axis.length
    return [{ kind: 'silence', node: member, fromTick: tickOf(replay, from), toTick, texts }]
  })
}
