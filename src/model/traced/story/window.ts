/** Assembles one member's story over a range of ticks. */
import type { Messages } from '../../../locales/index.ts'
import { followedIn } from '../../../session/followed.ts'
import type { Run } from '../../../session/session.ts'
import { isSuspectedOrFailed, UNKNOWN } from '../../../sim/core/belief.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { changesBelief, type EntryChange, entryChangesOf } from '../../../sim/trace/queries/entry-changes.ts'
import { infectionIntervalsOf } from '../../../sim/trace/queries/infection.ts'
import type { Arrow, HistoryWindow, Lane, TickRange } from '../../history.ts'
import { allArrows, lifetimes, withFollowed } from '../window.ts'
import { arrowKey, arrowsAbout } from './arrows.ts'
import { entryNotes, processNotes } from './notes.ts'
import { storyMember } from './spotlight.ts'

/** Returns the round before which every message in a range has arrived. */
export function lastRound({ trace, schedule }: Run, { fromTick, spanTicks }: TickRange): number {
  return Math.min(
    trace.rounds,
    Math.ceil((fromTick + spanTicks) / trace.ticksPerRound) + schedule.flightRounds,
  )
}

export function storyWindow(run: Run, t: Messages, range: TickRange, showsAll: boolean): HistoryWindow {
  const { trace, protocol, schedule } = run
  const member = storyMember(run)
  const lanes = lifetimes(trace.firstFrame().up, run.events)
  const facts = processNotes(run, t)
  const all =
    showsAll || member === null ? allArrows(trace, range, schedule.flightRounds, protocol.messageKinds) : []
  if (member === null) return { lanes, arrows: all, notes: facts }

  const rounds = { from: Math.floor(range.fromTick / trace.ticksPerRound), to: lastRound(run, range) }
  const changes = detectsFailures(protocol) ? entryChangesOf(trace, member, rounds) : []
  const arrows = new Map(
    [...all, ...withoutLateProbes(arrowsAbout(run, member, rounds), member, changes)].map((arrow) => [
      arrowKey(arrow),
      arrow,
    ]),
  )
  const window = {
    lanes: withBeliefs(lanes, member, changes),
    arrows: [...arrows.values()],
    notes: [...facts, ...entryNotes(run, t, member, changes)].sort((a, b) => a.position - b.position),
  }
  const followed = followedIn(run)
  if (!followed) return window
  return withFollowed(
    window,
    infectionIntervalsOf(trace, member, followed.stamp, rounds.to * trace.ticksPerRound),
  )
}

/** Nodes go on probing a member that they suspect. That decides nothing, so only its losses are kept. */
function withoutLateProbes(
  arrows: readonly Arrow[],
  member: number,
  changes: readonly EntryChange[],
): Arrow[] {
  const beliefAt = (node: number, tick: number): number =>
    changes.findLast((change) => change.node === node && change.tick <= tick)?.belief ?? UNKNOWN
  return arrows.flatMap((arrow): Arrow[] => {
    const { topic, probe, to, end } = arrow
    if (topic !== 'probe' || !probe || !isSuspectedOrFailed(beliefAt(probe.prober, probe.startTick)))
      return [arrow]
    return end === 'lost' && to === member ? [{ ...arrow, topic: 'loss', probe: undefined }] : []
  })
}

function withBeliefs(lanes: readonly Lane[], member: number, changes: readonly EntryChange[]): Lane[] {
  const starts = changes.filter((change) => !change.previous || changesBelief(change))
  return lanes.map(({ spans, signals }, node): Lane => {
    if (node === member)
      return {
        signals,
        spans: spans.map((span) => (span.state === 'running' ? { ...span, state: 'focus' } : span)),
      }
    const beliefs = starts
      .filter((start) => start.node === node)
      .map(({ belief, tick }, at, own) => ({
        state: belief,
        fromTick: tick,
        toTick: own[at + 1]?.tick ?? Infinity,
      }))
    return { signals, spans: [...spans, ...beliefs.filter(({ state }) => state !== UNKNOWN)] }
  })
}
