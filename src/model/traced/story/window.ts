/** Assembles one member's story over a range of ticks. */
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
import type { Race } from './race.ts'
import { silenceMeasure } from './silence.ts'

/** Returns the round before which every message in a range has arrived. */
export function lastRound({ trace, schedule }: Run, { fromTick, spanTicks }: TickRange): number {
  return Math.min(
    trace.rounds,
    Math.ceil((fromTick + spanTicks) / trace.ticksPerRound) + schedule.flightRounds,
  )
}

export function storyWindow(
  run: Run,
  t: Messages,
  range: TickRange,
  showsAll: boolean,
  race: Race | null,
): HistoryWindow {
  const { trace, protocol, schedule } = run
  const member = storyMember(run)
  const lanes = lifetimes(trace.firstFrame().up, run.events)
  const facts = processNotes(run, t)
  const all =
    showsAll || member === null ? allArrows(trace, range, schedule.flightRounds, protocol.messageKinds) : []
  if (member === null) return { lanes, arrows: all, notes: facts }

  const rounds = { from: Math.floor(range.fromTick / trace.ticksPerRound), to: lastRound(run, range) }
  const changes = detectsFailures(protocol) ? entryChangesOf(trace, member, rounds) : []
  const { omit = [], lanes: chosen, rangeMs } = storyOptions(run)
  const told = (race?.arrows ?? storyArrows(run, t, member, rounds, changes)).filter(
    ({ role }) => !role || !omit.includes(PARTS[role]),
  )
  const arrows = new Map([...all, ...told].map((arrow) => [arrowKey(arrow), arrow]))
  const pair = storyPair(run)
  const isTold = ({ node }: Note): boolean => !pair || node === pair.observer || chosen !== undefined
  // A fixed range is read without the figures that stand beside a playing run.
  if (rangeMs && !pair) facts.push(...detectionNotes(run, t, member, changes))
  const notes = race?.notes ?? entryNotes(run, t, member, changes).filter(isTold)
  // In a race, the nodes that only pass something on have plain lanes.
  const beliefs = race ? changes.filter(({ node }) => notes.some((note) => note.node === node)) : changes
  const window = {
    lanes: withBeliefs(run, lanes, member, beliefs),
    arrows: [...arrows.values()],
    notes: [...facts, ...notes].sort((a, b) => a.position - b.position),
  }
  const followed = followedIn(run)
  if (!followed) return window
  return withFollowed(
    window,
    infectionIntervalsOf(trace, member, followed.stamp, rounds.to * trace.ticksPerRound),
  )
}

/** The name under which a story can omit the arrows of each role. */
const PARTS = { news: 'news', probe: 'probes', loss: 'losses' } as const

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
  // Among all lanes, the member's own lost messages would be clutter.
  if (observer === undefined)
    return storyOptions(run).lanes
      ? arrows
      : arrows.filter(({ role, to }) => role !== 'loss' || to === member)
  return arrows.filter(({ from, to }) => to === observer || (from === observer && to === member))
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
    const { role, probe, to, end } = arrow
    if (role !== 'probe' || !probe || !isSuspectedOrFailed(beliefAt(probe.prober, probe.startTick)))
      return [arrow]
    return end === 'lost' && to === member ? [{ ...arrow, role: 'loss', probe: undefined }] : []
  })
}

function withBeliefs(
  run: Run,
  lanes: readonly Lane[],
  member: number,
  changes: readonly EntryChange[],
): Lane[] {
  const starts = changes.filter((change) => !change.previous || changesBelief(change))
  // A belief can turn right or wrong whenever the member stops, pauses or starts.
  const turns = sort(new Set(lanes[member]?.spans.flatMap(({ fromTick, toTick }) => [fromTick, toTick])))
  const judged = (observer: number, state: number, fromTick: number, toTick: number): Lane['spans'] => {
    if (!isSuspectedOrFailed(state)) return state === UNKNOWN ? [] : [{ state, fromTick, toTick }]
    const ticks = [fromTick, ...turns.filter((tick) => tick > fromTick && tick < toTick)]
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
      .flatMap(({ belief, tick }, at, own) => judged(node, belief, tick, own[at + 1]?.tick ?? Infinity))
    return { signals, spans: [...spans, ...beliefs] }
  })
}
