/** Builds the lanes, arrows and notes of the space–time diagram for a range of ticks. */
import { sort } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import type { Run } from '../../../session/session.ts'
import { followedIn } from '../../../session/topic/followed.ts'
import { isSuspectedOrFailed, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { changesBelief, type EntryChange, entryChangesOf } from '../../../sim/trace/queries/entry-changes.ts'
import { infectionIntervalsOf } from '../../../sim/trace/queries/infection.ts'
import type { RoundSpan } from '../../../sim/trace/trace.ts'
import type { Arrow, HistoryWindow, Lane, Note, TickRange } from '../../history.ts'
import { allArrows, lifetimes, withFollowed } from '../window.ts'
import { arrowKey, arrowsAbout } from './arrows.ts'
import { detectionNotes, entryNotes, isWrongAt, processNotes } from './notes.ts'
import { storyMember, storyOptions, storyPair } from './options.ts'
import { silenceMeasure } from './silence.ts'
import type { SuspicionRace } from './suspicion-race.ts'

/** Returns the round before which every message in a range has arrived. */
export function lastRound({ trace, schedule }: Run, { fromTick, spanTicks }: TickRange): number {
  return Math.min(
    trace.rounds,
    Math.ceil((fromTick + spanTicks) / trace.ticksPerRound) + schedule.flightRounds,
  )
}

/** Returns what concerns the focus member in a range. With `showsAll`, it includes all other messages too. */
export function storyWindow(
  run: Run,
  t: Messages,
  range: TickRange,
  showsAll: boolean,
  race: SuspicionRace | null,
): HistoryWindow {
  const { trace, protocol, schedule } = run
  const member = storyMember(run)
  const lanes = lifetimes(trace.firstFrame().up, run.events)
  const eventNotes = processNotes(run, t)
  const all =
    showsAll || member === null ? allArrows(trace, range, schedule.flightRounds, protocol.messageKinds) : []
  if (member === null) return { lanes, arrows: all, notes: eventNotes }

  const rounds = { from: Math.floor(range.fromTick / trace.ticksPerRound), to: lastRound(run, range) }
  const changes = detectsFailures(protocol) ? entryChangesOf(trace, member, rounds) : []
  const { omit = [], lanes: chosen, rangeMs } = storyOptions(run)
  const memberArrows = (race?.arrows ?? storyArrows(run, t, member, rounds, changes)).filter(
    ({ role }) => !role || !omit.includes(OMIT_NAMES[role]),
  )
  const arrows = new Map([...all, ...memberArrows].map((arrow) => [arrowKey(arrow), arrow]))
  const pair = storyPair(run)
  const isShown = ({ node }: Note): boolean => !pair || node === pair.observer || chosen !== undefined
  // A fixed range is shown without the panel's figures, so put the detection time in the diagram.
  if (rangeMs && !pair) eventNotes.push(...detectionNotes(run, t, member, changes))
  const notes = race?.notes ?? entryNotes(run, t, member, changes).filter(isShown)
  // In a suspicion race, draw no beliefs on the lanes of nodes that only relay messages.
  const beliefs = race ? changes.filter(({ node }) => notes.some((note) => note.node === node)) : changes
  const window = {
    lanes: withBeliefs(run, lanes, member, beliefs),
    arrows: [...arrows.values()],
    notes: [...eventNotes, ...notes].sort((a, b) => a.position - b.position),
  }
  const followed = followedIn(run)
  if (!followed) return window
  return withFollowed(
    window,
    infectionIntervalsOf(trace, member, followed.stamp, rounds.to * trace.ticksPerRound),
  )
}

/** Maps an arrow's role to its name in the `omit` option. */
const OMIT_NAMES = { news: 'news', probe: 'probes', loss: 'losses' } as const

function storyArrows(
  run: Run,
  t: Messages,
  member: number,
  rounds: RoundSpan,
  changes: readonly EntryChange[],
): Arrow[] {
  if (silenceMeasure(run, t)) return []
  const arrows = withoutLateProbes(arrowsAbout(run, member, rounds), member, changes)
  const observer = storyPair(run)?.observer
  // When all lanes are shown, omit the lost messages that the member sent, to avoid clutter.
  if (observer === undefined)
    return storyOptions(run).lanes
      ? arrows
      : arrows.filter(({ role, to }) => role !== 'loss' || to === member)
  return arrows.filter(({ from, to }) => to === observer || (from === observer && to === member))
}

/**
 * Removes the probes by nodes that already accuse the member, because they change no belief. Their lost messages to
 * the member are kept, as losses.
 */
function withoutLateProbes(
  arrows: readonly Arrow[],
  member: number,
  changes: readonly EntryChange[],
): Arrow[] {
  const beliefAt = (node: number, tick: number): number =>
    changes.findLast((change) => change.node === node && change.tick <= tick)?.belief ?? UNKNOWN
  return arrows.flatMap((arrow): Arrow[] => {
    const { role, probe, to, end } = arrow
    if (role !== 'probe' || !probe || !isSuspectedOrFailed(beliefAt(probe.prober, probe.startTick)))
      return [arrow]
    return end === 'lost' && to === member ? [{ ...arrow, role: 'loss', probe: undefined }] : []
  })
}

/** Adds each node's beliefs about the member to its lane. A span is split where its belief turns right or wrong. */
function withBeliefs(
  run: Run,
  lanes: readonly Lane[],
  member: number,
  changes: readonly EntryChange[],
): Lane[] {
  const starts = changes.filter((change) => !change.previous || changesBelief(change))
  // A belief can turn right or wrong whenever the member stops, pauses or starts.
  const truthChangeTicks = sort(
    new Set(lanes[member]?.spans.flatMap(({ fromTick, toTick }) => [fromTick, toTick])),
  )
  const spansOfBelief = (
    observer: number,
    state: number,
    fromTick: number,
    toTick: number,
  ): Lane['spans'] => {
    if (!isSuspectedOrFailed(state)) return state === UNKNOWN ? [] : [{ state, fromTick, toTick }]
    const ticks = [fromTick, ...truthChangeTicks.filter((tick) => tick > fromTick && tick < toTick)]
    const isWrong = (tick: number): boolean => isWrongAt(run, observer, member, state, tick)
    return ticks
      .filter((tick, at) => at === 0 || isWrong(tick) !== isWrong(ticks[at - 1] as number))
      .map((tick, at, all) => ({
        state,
        isWrong: isWrong(tick),
        fromTick: tick,
        toTick: all[at + 1] ?? toTick,
      }))
  }
  return lanes.map(({ spans, signals }, node): Lane => {
    if (node === member)
      return {
        signals,
        spans: spans.map((span) => (span.state === 'running' ? { ...span, state: 'focus' } : span)),
      }
    const beliefs = starts
      .filter((start) => start.node === node)
      .flatMap(({ belief, tick }, at, own) =>
        spansOfBelief(node, belief, tick, own[at + 1]?.tick ?? Infinity),
      )
    return { signals, spans: [...spans, ...beliefs] }
  })
}
