/**
 * Finds the periods in which nodes were down or paused, and when each observer detected them and declared
 * them dead. An observer counts only while it is running and has not gone back to believing the node live.
 */
import { isDeadOrRemoved, isSuspectedOrFailed, UNKNOWN } from '../../core/belief.ts'
import { frameAt, perTrace } from '../derived.ts'
import { type EventOffset, eventOffsetAt, isOffsetBefore } from '../event-offset.ts'
import { createFold } from '../fold.ts'
import { isRunning } from '../frame.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { type BeliefState, type DetectionCounts, detectionCountsOf } from './detection.ts'

/** An outage as it is known at a position. */
export interface Outage {
  readonly node: number
  readonly tick: number
  /** When the node came back; null while it has not. */
  readonly endTick: number | null
  /**
   * By observer, in order of detection: the tick. One that already suspected the node counts from the
   * outage's start.
   */
  readonly noticed: ReadonlyMap<number, number>
  /** The same for declaring it dead, which is later if a suspicion comes first. */
  readonly givenUp: ReadonlyMap<number, number>
  /** The detection counts now, or at the outage's end. */
  readonly notice: DetectionCounts
}

/**
 * Returns the outages that began before a position, as far as rounds are in memory. Omits those of zero
 * length.
 */
export function outagesAt(trace: Trace, position: number): readonly Outage[] {
  const state = outages(trace).upTo(Math.floor(position / trace.ticksPerRound) + 1)
  if (state === null) return []
  const now = eventOffsetAt(trace, position)
  const isPast = (offset: EventOffset): boolean => isOffsetBefore(offset, now)
  return state.all
    .filter(({ begin, tick, end }) => isPast(begin) && end?.tick !== tick)
    .map(({ node, tick, end, doubts, losses }) => {
      const ended = end !== null && isPast(end.offset) ? end : null
      const at = ended?.offset ?? now
      const holding = (intervals: readonly BeliefInterval[]): ReadonlyMap<number, number> =>
        new Map(
          intervals
            .filter(({ from, until }) => isOffsetBefore(from, at) && !(until && isOffsetBefore(until, at)))
            .sort((a, b) => a.sinceTick - b.sinceTick)
            .map(({ observer, sinceTick }) => [observer, sinceTick]),
        )
      return {
        node,
        tick,
        endTick: ended?.tick ?? null,
        noticed: holding(doubts),
        givenUp: holding(losses),
        notice: ended?.notice ?? detectionCountsOf(frameAt(trace, position), node),
      }
    })
}

/** An interval in which a running observer holds a belief about the node. */
interface BeliefInterval {
  readonly observer: number
  readonly sinceTick: number
  readonly from: EventOffset
  until: EventOffset | null
}

interface Recorded {
  readonly node: number
  readonly tick: number
  readonly begin: EventOffset
  end: { readonly tick: number; readonly offset: EventOffset; readonly notice: DetectionCounts } | null
  /** The intervals of detection, and of holding the node dead. */
  readonly doubts: BeliefInterval[]
  readonly losses: BeliefInterval[]
}

/** The current beliefs and all outages so far. */
interface State {
  frame: BeliefState
  all: Recorded[]
}

const outages = perTrace((trace) => {
  const beliefsAt = (round: number): BeliefState => {
    const { nodes, up, frozen, beliefs } = frameAt(trace, round * trace.ticksPerRound)
    return { nodes, up: up.slice(), frozen: frozen.slice(), beliefs: beliefs.slice() }
  }
  return createFold<State>(trace, {
    start: (first) => ({ round: first, late: first > 0, state: { frame: beliefsAt(first), all: [] } }),
    round: readRound,
    rewind(state, round) {
      const remains = (offset: EventOffset): boolean => offset.round < round
      const left = (intervals: readonly BeliefInterval[]): BeliefInterval[] =>
        intervals
          .filter(({ from }) => remains(from))
          .map((one) => ({ ...one, until: one.until && remains(one.until) ? one.until : null }))
      state.frame = beliefsAt(round)
      state.all = state.all
        .filter(({ begin }) => remains(begin))
        .map((one) => ({
          ...one,
          end: one.end && remains(one.end.offset) ? one.end : null,
          doubts: left(one.doubts),
          losses: left(one.losses),
        }))
    },
  })
})

function readRound({ frame, all }: State, words: Uint32Array, round: number): void {
  const { nodes, up, frozen, beliefs } = frame
  const open = new Map(all.flatMap((one) => (one.end === null ? [[one.node, one]] : [])))
  /** Opens or closes an observer's intervals for an outage to match its current belief. */
  const update = (
    { node, doubts, losses }: Recorded,
    observer: number,
    tickOf: (known: readonly BeliefInterval[]) => number,
    offset: EventOffset,
  ): void => {
    const belief = beliefs[observer * nodes + node] as number
    const isObserver = observer !== node && isRunning(frame, observer)
    for (const [known, holdsBelief] of [
      [doubts, isSuspectedOrFailed(belief)],
      [losses, isDeadOrRemoved(belief)],
    ] as const) {
      const last = known.findLast((one) => one.observer === observer)
      const isHeld = last !== undefined && last.until === null
      if (isHeld === (isObserver && holdsBelief)) continue
      if (isHeld) last.until = offset
      else known.push({ observer, sinceTick: tickOf(known), from: offset, until: null })
    }
  }
  const beginOutage = (tick: number, node: number, offset: EventOffset): void => {
    for (const one of open.values()) update(one, node, () => tick, offset)
    if (open.has(node)) return
    const outage: Recorded = { node, tick, begin: offset, end: null, doubts: [], losses: [] }
    all.push(outage)
    open.set(node, outage)
    for (let observer = 0; observer < nodes; observer++) update(outage, observer, () => tick, offset)
  }
  const endOutage = (tick: number, node: number, offset: EventOffset): void => {
    const outage = open.get(node)
    if (outage) outage.end = { tick, offset, notice: detectionCountsOf(frame, node) }
    open.delete(node)
  }
  readEvents(words, {
    down(tick, node, _reason, at) {
      up[node] = 0
      frozen[node] = 0
      beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
      beginOutage(tick, node, { round, at })
    },
    froze(tick, node, at) {
      frozen[node] = 1
      beginOutage(tick, node, { round, at })
    },
    up(tick, node, at) {
      // A node that is paused as it starts is still out.
      if (frozen[node] === 0) endOutage(tick, node, { round, at })
      up[node] = 1
    },
    resumed(tick, node, at) {
      endOutage(tick, node, { round, at })
      frozen[node] = 0
      // What it detected before its pause keeps the earlier tick.
      const before = (known: readonly BeliefInterval[]): number =>
        known.findLast(({ observer }) => observer === node)?.sinceTick ?? tick
      for (const one of open.values()) update(one, node, before, { round, at })
    },
    judge(tick, observer, subject, _from, to, at) {
      beliefs[observer * nodes + subject] = to
      const outage = open.get(subject)
      if (outage) update(outage, observer, () => tick, { round, at })
    },
  })
}
