/** Reads the words of an incident's space–time diagram: what each host logged about a member, and who logged nothing. */

import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { DEAD, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { isLoggedBelief, type LoggedEvent } from '../../sim/trace/incident.ts'
import type { LineNote, LoggedNotes, Period } from '../logged-notes.ts'
import type { LoggedLane } from './lanes.ts'
import { beliefWords, describeEvent, drawnBelief } from './text.ts'

const tickOf = ({ axis }: Replay, event: number): number => axis.positions[event] as number
const eventAt = ({ incident }: Replay, event: number): LoggedEvent => incident.events[event] as LoggedEvent

/** Names the states in each member's lane, and times its suspicions. */
export function clusterNotes(replay: Replay, lanes: readonly LoggedLane[], t: Messages): LoggedNotes {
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
export function memberNotes(replay: Replay, member: number, lane: LoggedLane, t: Messages): LoggedNotes {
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
