/** Derives from the schedule which links are cut and how that partitions the cluster. */

import type { ActiveFault } from '../../core/actions/active-fault.ts'
import { affectsTransport, type SentMessage } from '../../core/actions/fault.ts'
import type { FaultSchedule } from '../../core/actions/schedule.ts'
import type { Rng } from '../../core/math/rng.ts'
import { inMemberSet } from '../../core/members/member-set.ts'
import { NO_SIDE } from './sides.ts'

/** Cached results for one schedule. */
interface PartitionCache {
  readonly cuts: Cuts
  /** By node: its class. One node stands for all of its class. */
  readonly classes: Int32Array
  /** Whether any link is cut, by set of active faults. */
  readonly anyCut: Map<string, boolean>
  /** The sides, by set of active faults and nodes that are up. */
  readonly sides: Map<string, Int32Array>
}

const caches = new WeakMap<FaultSchedule, PartitionCache>()
const MAX_CACHED = 64

function cacheOf(schedule: FaultSchedule): PartitionCache {
  const known = caches.get(schedule) ?? { ...classify(schedule), anyCut: new Map(), sides: new Map() }
  caches.set(schedule, known)
  return known
}

/** Testing every pair of more nodes than this would block the page. */
const MAX_PAIRWISE_NODES = 256

/**
 * In a small cluster every node is a class of its own. In a large one, nodes are alike unless a fault's target
 * tells them apart, and faults that name no node are left out.
 */
function classify(schedule: FaultSchedule): Pick<PartitionCache, 'cuts' | 'classes'> {
  const { nodes } = schedule.scenario
  if (nodes <= MAX_PAIRWISE_NODES)
    return { cuts: createCuts(schedule), classes: new Int32Array(nodes).map((_, node) => node) }
  const targetsOf = ({ action: { members, from, to } }: ActiveFault): string[] =>
    [members, from, to].map((target) => String(target ?? '')).filter(Boolean)
  const activeFaults = schedule.activeFaults.filter(
    (each) => each.fault.category === 'omission' && targetsOf(each).length > 0,
  )
  let classes = new Int32Array(nodes)
  for (const target of new Set(activeFaults.flatMap(targetsOf))) {
    const numbers = new Map<number, number>()
    classes = classes.map((old, node) => {
      const key = 2 * old + Number(inMemberSet(target, node))
      if (!numbers.has(key)) numbers.set(key, numbers.size)
      return numbers.get(key) as number
    })
  }
  return { cuts: createCuts({ ...schedule, activeFaults }), classes }
}

/** Returns the first node of each class that passes a test, by class. */
function representatives(classes: Int32Array, passes: (node: number) => boolean): Map<number, number> {
  const firsts = new Map<number, number>()
  classes.forEach((kind, node) => {
    if (passes(node) && !firsts.has(kind)) firsts.set(kind, node)
  })
  return firsts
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
  const { cuts, classes, anyCut } = cacheOf(schedule)
  if (!cuts.any(tick)) return false
  return memoize(anyCut, keyAt(schedule, tick), () => {
    const nodes = [...representatives(classes, () => true).values()]
    return nodes.some((from) => nodes.some((to) => from !== to && cuts.isCut(from, to, tick)))
  })
}

/**
 * Returns each node's side at a tick. Two nodes that are up share a side if messages can pass between them,
 * directly or through other nodes that are up. Paused nodes count, since they forward their backlog later.
 * Sides are numbered from 0 in the order of their first members; a node that is down has NO_SIDE.
 */
export function cutSides(schedule: FaultSchedule, tick: number, up: Uint8Array): Int32Array {
  const { cuts, classes, sides } = cacheOf(schedule)
  return memoize(sides, `${keyAt(schedule, tick)} ${up.join('')}`, () => sidesUnder(cuts, classes, tick, up))
}

/** A cache key for the active faults. A fault that changes over time gets a new key each tick. */
function keyAt({ activeFaults }: FaultSchedule, tick: number): string {
  const keys: string[] = []
  activeFaults.forEach(({ fault, from, until }, at) => {
    if (fault.category !== 'omission' || tick < from || tick >= until) return
    keys.push(fault.unfolds ? `${at} at ${tick}` : `${at}`)
  })
  return keys.join()
}

function sidesUnder({ any, isCut }: Cuts, classes: Int32Array, tick: number, up: Uint8Array): Int32Array {
  const isWhole = !any(tick)
  const sides = Int32Array.from(up, (there) => (there === 1 && isWhole ? 0 : NO_SIDE))
  if (isWhole) return sides
  const firsts = representatives(classes, (node) => up[node] === 1)
  const nodes = [...firsts.values()]
  const isFree = (node: number): boolean => sides[node] === NO_SIDE
  let side = 0
  for (const first of nodes) {
    if (!isFree(first)) continue
    sides[first] = side
    const queue = [first]
    for (const node of queue)
      for (const other of nodes) {
        if (!isFree(other) || (isCut(node, other, tick) && isCut(other, node, tick))) continue
        sides[other] = side
        queue.push(other)
      }
    side++
  }
  return classes.map((kind, node) =>
    up[node] === 1 ? (sides[firsts.get(kind) as number] as number) : NO_SIDE,
  )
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
  const omissions = activeFaults.filter(
    ({ action, fault, from, until }) =>
      fault.category === 'omission' && until > from && affectsTransport(action, 'datagram'),
  )
  const inForce = (tick: number): readonly ActiveFault[] =>
    omissions.filter(({ from, until }) => from <= tick && tick < until)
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
        activeFault.fault.category === 'omission' &&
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
