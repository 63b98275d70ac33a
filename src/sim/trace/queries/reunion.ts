/** Follows the wrong beliefs that a partition leaves between its sides, until the last of them ends. */
import { isSuspectedOrFailed, LIVE } from '../../core/members/belief.ts'
import { frameAt, perTrace } from '../derived.ts'
import { type Frame, isRunning } from '../frame.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { NO_SIDE } from './sides.ts'
import { outOfDateAt } from './verdicts.ts'

/** The end of a partition, and each node's side in it. */
export interface Healing {
  readonly tick: number
  readonly sides: Int32Array
}

/** The first tick from a healing on at which no side holds a wrong belief about another. */
export interface Settlement {
  readonly tick: number
  /** False if there was no such belief, or if the last one ended only because a node stopped. */
  readonly isReunion: boolean
}

/**
 * Returns the pairs, as observer · nodes + member, of running nodes on different sides. A verdict that is out of date
 * is not the partition's doing, so its pair is left out.
 */
export function separatedPairs(trace: Trace, frame: Frame, sides: Int32Array): number[] {
  const running = [...sides.keys()].filter((node) => sides[node] !== NO_SIDE && isRunning(frame, node))
  const outOfDate = outOfDateAt(trace, frame.tick)
  const pairs: number[] = []
  for (const observer of running)
    for (const member of running) {
      const pair = observer * frame.nodes + member
      if (sides[observer] !== sides[member] && !outOfDate.has(pair)) pairs.push(pair)
    }
  return pairs
}

/** Returns the settlement before a position; null if there is none yet, or if its rounds have been evicted. */
export function settlementBefore(trace: Trace, healing: Healing, position: number): Settlement | null {
  const key = `${healing.tick} ${healing.sides}`
  const { known } = searches(trace)
  if (!known.has(key) && trace.holds(Math.floor(healing.tick / trace.ticksPerRound))) {
    known.clear()
    known.set(key, startSearch(trace, healing))
  }
  const settlement = known.get(key)?.(position)
  return settlement && settlement.tick < position ? settlement : null
}

/** Reads on to a position, and returns the settlement if it has been found. */
type Search = (position: number) => Settlement | null

/** The latest search of each trace. The caption asks on every frame, and each round is read only once. */
const searches = perTrace((trace) => {
  const known = new Map<string, Search>()
  return { known, close: trace.listen({ cut: () => known.clear() }) }
})

function startSearch(trace: Trace, healing: Healing): Search {
  const { nodes, ticksPerRound } = trace
  const frame = frameAt(trace, healing.tick)
  const pairs = new Set(separatedPairs(trace, frame, healing.sides))
  const wrong = new Set([...pairs].filter((pair) => isSuspectedOrFailed(frame.beliefs[pair] as number)))
  let settlement = wrong.size === 0 ? { tick: healing.tick, isReunion: false } : null
  let round = Math.floor(healing.tick / ticksPerRound)

  const end = (pair: number, tick: number, isReunion: boolean): void => {
    if (wrong.delete(pair) && wrong.size === 0) settlement ??= { tick, isReunion }
  }
  const stop = (tick: number, node: number): void => {
    if (tick < healing.tick) return
    for (let other = 0; other < nodes; other++)
      for (const pair of [node * nodes + other, other * nodes + node]) {
        pairs.delete(pair)
        end(pair, tick, false)
      }
  }
  const judge = (tick: number, observer: number, member: number, _from: number, to: number): void => {
    const pair = observer * nodes + member
    if (tick < healing.tick || !pairs.has(pair)) return
    if (isSuspectedOrFailed(to)) wrong.add(pair)
    else end(pair, tick, to === LIVE)
  }
  return (position) => {
    for (; settlement === null && round * ticksPerRound < position && trace.holds(round); round++)
      readEvents(trace.wordsOf(round), { down: stop, froze: stop, judge })
    return settlement
  }
}
