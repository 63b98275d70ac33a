/** Derives from the schedule which links are cut and how that partitions the cluster. */

import type { ActiveFault } from '../../core/active-fault.ts'
import { affectsTransport, type SentMessage } from '../../core/fault.ts'
import type { Rng } from '../../core/rng.ts'
import type { FaultSchedule } from '../../core/schedule.ts'
import { NO_SIDE } from './sides.ts'

/** Cached results for one schedule. */
interface PartitionCache {
  readonly cuts: Cuts
  /** Whether any link is cut, by set of active faults. */
  readonly anyCut: Map<string, boolean>
  /** The sides, by set of active faults and nodes that are up. */
  readonly sides: Map<string, Int32Array>
}

const caches = new WeakMap<FaultSchedule, PartitionCache>()
const MAX_CACHED = 64

function cacheOf(schedule: FaultSchedule): PartitionCache {
  const known = caches.get(schedule) ?? { cuts: createCuts(schedule), anyCut: new Map(), sides: new Map() }
  caches.set(schedule, known)
  return known
}

/** Returns the cached value for a key, computing it if necessary. */
function memoize<Kept>(known: Map<string, Kept>, key: string, find: () => Kept): Kept {
  const value = known.get(key) ?? find()
  if (known.size >= MAX_CACHED) known.clear()
  known.set(key, value)
  return value
}

/** Whether any link is cut at a tick. */
export function isAnyCut(schedule: FaultSchedule, tick: number): boolean {
  const { cuts, anyCut } = cacheOf(schedule)
  if (!cuts.any(tick)) return false
  return memoize(anyCut, keyAt(schedule, tick), () => {
    const nodes = Array.from({ length: schedule.scenario.nodes }, (_, node) => node)
    return nodes.some((from) => nodes.some((to) => from !== to && cuts.isCut(from, to, tick)))
  })
}

/**
 * Returns each node's side at a tick. Two nodes that are up share a side if messages can pass between them,
 * directly or through other nodes that are up. Paused nodes count, since they forward their backlog later.
 * Sides are numbered from 0 in the order of their first members; a node that is down has NO_SIDE.
 */
export function cutSides(schedule: FaultSchedule, tick: number, up: Uint8Array): Int32Array {
  const { cuts, sides } = cacheOf(schedule)
  return memoize(sides, `${keyAt(schedule, tick)} ${up.join('')}`, () => sidesUnder(cuts, tick, up))
}

/** A cache key for the active faults. A fault that changes over time gets a new key each tick. */
function keyAt({ activeFaults }: FaultSchedule, tick: number): string {
  const keys: string[] = []
  activeFaults.forEach(({ fault, from, until }, at) => {
    if (fault.question !== 'passage' || tick < from || tick >= until) return
    keys.push(fault.unfolds ? `${at} at ${tick}` : `${at}`)
  })
  return keys.join()
}

function sidesUnder({ any, isCut }: Cuts, tick: number, up: Uint8Array): Int32Array {
  const isWhole = !any(tick)
  const sides = Int32Array.from(up, (there) => (there === 1 && isWhole ? 0 : NO_SIDE))
  if (isWhole) return sides
  const isFree = (node: number): boolean => up[node] === 1 && sides[node] === NO_SIDE
  let side = 0
  for (let first = 0; first < up.length; first++) {
    if (!isFree(first)) continue
    sides[first] = side
    const queue = [first]
    for (const node of queue)
      for (let other = 0; other < up.length; other++) {
        if (!isFree(other) || (isCut(node, other, tick) && isCut(other, node, tick))) continue
        sides[other] = side
        queue.push(other)
      }
    side++
  }
  return sides
}

export interface Cuts {
  /** Whether every message sent from one node to another at a tick is dropped. */
  isCut(from: number, to: number, tick: number): boolean
  /** The individually cut links, which are drawn even without traffic. */
  linksAt(tick: number): readonly { readonly low: number; readonly high: number }[]
  /** Whether any fault that can drop messages is active at a tick. */
  any(tick: number): boolean
}

export function createCuts({ activeFaults, scenario: { seed } }: FaultSchedule): Cuts {
  // A link counts as cut if it drops datagrams, which are nearly all of the traffic.
  const passages = activeFaults.filter(
    ({ action, fault, from, until }) =>
      fault.question === 'passage' && until > from && affectsTransport(action, 'datagram'),
  )
  const inForce = (tick: number): readonly ActiveFault[] =>
    passages.filter(({ from, until }) => from <= tick && tick < until)
  const isCut = (from: number, to: number, tick: number): boolean => {
    const flight: SentMessage = {
      from,
      to,
      seq: 0,
      kind: 0,
      sentTick: tick,
      ticks: 1,
      seed,
      transport: 'datagram',
    }
    return inForce(tick).some(
      (activeFault) =>
        activeFault.fault.question === 'passage' &&
        !activeFault.fault.passes(activeFault, flight, LOWEST) &&
        !activeFault.fault.passes(activeFault, flight, HIGHEST),
    )
  }
  return {
    isCut,
    any: (tick) => inForce(tick).length > 0,
    linksAt: (tick) =>
      inForce(tick).flatMap(({ action: { from, to } }) =>
        typeof from === 'number' && typeof to === 'number'
          ? [{ low: Math.min(from, to), high: Math.max(from, to) }]
          : [],
      ),
  }
}

/** RNGs stuck at either extreme. A fault that drops a message under both drops every message. */
const LOWEST: Rng = { next: () => 0, below: () => 0 }
const HIGHEST: Rng = { next: () => 0xffffffff, below: (sides) => sides - 1 }
