/**
 * Tracks how one timestamp of one member spreads: who had it when, and from whom. A node is infected from the
 * first message that carries this stamp or a newer one until it goes down, removes the member or accepts an
 * older stamp.
 */

import { REMOVED } from '../../core/members/belief.ts'
import { NEVER } from '../../core/time/clock.ts'
import { frameAt, perKey } from '../derived.ts'
import { type EventOffset, eventOffsetAt, isOffsetBefore } from '../event-offset.ts'
import { createFold, type FoldRules } from '../fold.ts'
import { KEYFRAME_ROUNDS } from '../keyframes.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { EVICTED, findSent } from './look-back.ts'

/** How far a stamp has spread at a position. */
export interface Spread {
  /** By node: how it got the stamp, or null if it does not have it. */
  readonly infections: readonly (Infection | null)[]
  /** The earliest root of the infection tree; null if nobody has the stamp or the root is unknown. */
  readonly first: Infection | null
  /** Whether all rounds since the first infection are in memory. If not, some infections lack their cause. */
  readonly whole: boolean
}

/** Returns how far a member's stamp has spread at a position, and through which messages. */
export function spreadOf(trace: Trace, member: number, stamp: number, tick: number): Spread {
  const state = stateAt(trace, member, stamp, tick)
  if (!state)
    return { infections: Array.from({ length: trace.nodes }, () => null), first: null, whole: false }
  const now = eventOffsetAt(trace, tick)
  const infections = state.byNode.map((intervals) => {
    const interval = intervals.findLast(({ infection }) => isOffsetBefore(infection.offset, now))
    return interval && !(interval.until && isOffsetBefore(interval.until, now)) ? interval.infection : null
  })
  return { infections, first: state.whole ? firstOf(infections) : null, whole: state.whole }
}

/**
 * Returns the number of the run's rounds from the first infection to another, counting the round of the first as 1.
 * All labels, captions and curves use this.
 */
export function withinRounds(
  first: Infection,
  { tick }: Pick<Infection, 'tick'>,
  ticksPerRound: number,
): number {
  if (tick <= first.tick) return 0
  return Math.floor(tick / ticksPerRound) - Math.floor(first.tick / ticksPerRound) + 1
}

/** Returns the infection intervals that began before a position. */
export function infectionIntervalsOf(
  trace: Trace,
  member: number,
  stamp: number,
  tick: number,
): readonly InfectionInterval[] {
  const now = eventOffsetAt(trace, tick)
  const intervals = stateAt(trace, member, stamp, tick)?.byNode.flat() ?? []
  return intervals.filter(({ infection }) => isOffsetBefore(infection.offset, now))
}

/** The page follows only one or two stamps at a time. */
const MAX_STAMPS = 4

const spreads = perKey(MAX_STAMPS, (trace, member: number, stamp: number) =>
  createFold(trace, infectionFoldRules(trace, member, stamp)),
)

/** Returns the state up to at least a position, or null if that is not in memory. */
function stateAt(trace: Trace, member: number, stamp: number, tick: number): InfectionIntervals | null {
  const round = Math.min(Math.floor(tick / trace.ticksPerRound), trace.rounds)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  return spreads(trace, member, stamp).upTo(round + 1)
}

function firstOf(infections: readonly (Infection | null)[]): Infection | null {
  let first: Infection | null = null
  for (const infection of infections) {
    let root = infection
    while (root?.parent) root = root.parent
    if (root && (first === null || root.tick < first.tick)) first = root
  }
  return first
}

/** A node's receipt of the stamp. */
export interface Infection {
  readonly node: number
  /** −1 if it happened in an evicted round. */
  readonly tick: number
  /** `from` and `seq` identify the message that carried it; −1 if there was none. */
  readonly from: number
  readonly seq: number
  readonly kind: number
  readonly sentTick: number
  /** The sender's infection; null if there was no sender or it is unknown. */
  readonly parent: Infection | null
  /** The number of hops from the member itself; null if unknown. */
  readonly hops: number | null
  /** The stamp received, which may be newer than the one queried. */
  readonly stamp: number
  readonly offset: EventOffset
}

/** The interval during which a node had the stamp. */
export interface InfectionInterval {
  readonly infection: Infection
  /** When it went down or removed the member; NEVER if it has not in the rounds read. */
  readonly untilTick: number
}

/** The infection intervals of all nodes. */
export interface InfectionIntervals {
  /** By node, in time order. */
  readonly byNode: readonly OpenInterval[][]
  /** Whether nobody had the stamp before the first round read. If not, some infections lack their cause. */
  readonly whole: boolean
}

interface OpenInterval extends InfectionInterval {
  untilTick: number
  until: EventOffset | null
}

/** Returns the fold rules for a member's stamp. */
export function infectionFoldRules(
  trace: Trace,
  member: number,
  stamp: number,
): FoldRules<InfectionIntervals> {
  return {
    start: (first, last) => beginBefore(trace, member, stamp, first, last),
    round: (intervals, words, round) => readRound(trace, intervals, words, round, member, stamp),
    rewind({ byNode }, round) {
      for (const intervals of byNode) {
        while ((intervals.at(-1)?.infection.offset.round ?? -1) >= round) intervals.pop()
        const last = intervals.at(-1)
        if (last?.until && last.until.round >= round) {
          last.until = null
          last.untilTick = NEVER
        }
      }
    },
  }
}

/** Steps back by keyframes to a round before which nobody had the stamp, or to the earliest in memory. */
function beginBefore(trace: Trace, member: number, stamp: number, first: number, last: number) {
  const { nodes, ticksPerRound } = trace
  const holdersAt = (round: number): number[] => {
    const { stamps } = frameAt(trace, round * ticksPerRound)
    return Array.from({ length: nodes }, (_, node) => node).filter(
      (node) => (stamps[node * nodes + member] as number) >= stamp,
    )
  }
  const newest = Math.max(0, last - 1)
  let round = Math.max(first, newest - (newest % KEYFRAME_ROUNDS))
  let holders = holdersAt(round)
  while (holders.length > 0 && round > first) {
    round = Math.max(first, round - KEYFRAME_ROUNDS)
    holders = holdersAt(round)
  }
  const byNode: OpenInterval[][] = Array.from({ length: nodes }, () => [])
  for (const node of holders) {
    const offset = { round: round - 1, at: 0 }
    const hops = node === member ? 0 : null
    const unknown = { tick: -1, from: -1, seq: -1, kind: -1, sentTick: -1, parent: null }
    byNode[node]?.push({
      infection: { ...unknown, node, stamp, hops, offset },
      untilTick: NEVER,
      until: null,
    })
  }
  const whole = holders.length === 0
  return { round, late: !whole, state: { byNode, whole } }
}

/** Folds one round into the intervals. */
function readRound(
  trace: Trace,
  { byNode }: InfectionIntervals,
  words: Uint32Array,
  round: number,
  member: number,
  stamp: number,
): void {
  const end = (node: number, tick: number, at: number): void => {
    const last = byNode[node]?.at(-1)
    if (last?.until !== null) return
    last.until = { round, at }
    last.untilTick = tick
  }
  readEvents(words, {
    about: member,
    down: (tick, node, _reason, at) => end(node, tick, at),
    learn(tick, node, _member, learned, from, seq, at) {
      // In SWIM's paper, a dead member can come back with an older incarnation.
      if (learned < stamp) return end(node, tick, at)
      if (byNode[node]?.at(-1)?.until === null) return
      const cause = { node, tick, from, seq, stamp: learned, offset: { round, at } }
      const infection = infectionOf(trace, byNode, cause, member)
      byNode[node]?.push({ infection, untilTick: NEVER, until: null })
    },
    judge(tick, observer, _member, _from, to, at) {
      if (to === REMOVED) end(observer, tick, at)
    },
  })
}

type Cause = Pick<Infection, 'node' | 'tick' | 'from' | 'seq' | 'stamp' | 'offset'>

/** Links an infection to its message and to the sender's infection at the time of sending. */
function infectionOf(
  trace: Trace,
  byNode: readonly OpenInterval[][],
  cause: Cause,
  member: number,
): Infection {
  const { node, from, seq, offset } = cause
  const alone = { ...cause, from: -1, seq: -1, kind: -1, sentTick: -1, parent: null }
  if (node === member) return { ...alone, hops: 0 }
  if (from < 0) return { ...alone, hops: null }
  const sent = findSent(trace, from, seq, offset)
  if (sent === null || sent === EVICTED) return { ...cause, kind: -1, sentTick: -1, parent: null, hops: null }
  const interval = byNode[from]?.findLast(({ infection }) => isOffsetBefore(infection.offset, sent.offset))
  const parent = interval?.infection ?? null
  const hops = parent?.hops == null ? null : parent.hops + 1
  return { ...cause, kind: sent.kind, sentTick: sent.tick, parent, hops }
}
