/**
 * The schedule: a scenario's actions resolved into active faults, clocks and latency bounds. It is computed
 * once and shared by the nodes, the coordinator and the views that show upcoming faults.
 */

import { inMemberSet } from '../members/member-set.ts'
import { type LatencyBounds, latencyBounds } from '../network/latency.ts'
import { createNetwork, type Network } from '../network/network.ts'
import type { Scenario } from '../scenario.ts'
import type { TimeBase } from '../time/clock.ts'
import {
  createMonotonicClock,
  createNodeClock,
  type MonotonicClock,
  type NodeClock,
} from '../time/node-clock.ts'
import { type ActiveFault, activeFaultsOf } from './active-fault.ts'
import { type ChosenCall, chosenCallsOf, isCall } from './chosen-calls.ts'
import type { Action, Fault, ProcessChange } from './fault.ts'

export interface FaultSchedule {
  readonly scenario: Scenario
  /** The fault registry. */
  readonly faults: readonly Fault[]
  readonly timeBase: TimeBase
  /** Every fault with its start and end, in action order. */
  readonly activeFaults: readonly ActiveFault[]
  /** The partners that the user has chosen. They are not faults. */
  readonly calls: readonly ChosenCall[]
  /** The nodes that are absent at the start. */
  readonly absent: ReadonlySet<number>
  readonly network: Network
  /** Latency bounds, not counting actions on single messages. */
  readonly latency: LatencyBounds
  /** The most rounds that a message can be in flight. A slower one is not drawn to its end. */
  readonly flightRounds: number
  /** Returns the node's wall clock. */
  clockOf(node: number): NodeClock
  /** Returns the node's monotonic clock. */
  monotonicOf(node: number): MonotonicClock
  /** Returns the node's slowdown, or null if it is never slow. */
  slowdownOf(node: number): Slowdown | null
}

const MAX_FLIGHT_ROUNDS = 256
const NOBODY = -1

const cache = new WeakMap<Scenario, FaultSchedule>()

/** Returns the schedule of a validated scenario. Memoised per scenario and fault registry. */
export function scheduleOf(scenario: Scenario, faults: readonly Fault[]): FaultSchedule {
  const found = cache.get(scenario)
  if (found?.faults === faults) return found
  const schedule = createSchedule(scenario, faults)
  cache.set(scenario, schedule)
  return schedule
}

function createSchedule(scenario: Scenario, faults: readonly Fault[]): FaultSchedule {
  const { params, actions } = scenario
  const timeBase: TimeBase = params
  const activeFaults = activeFaultsOf(actions, faults)
  const absent = absentNodes(actions, faults)
  const latency = latencyBounds(scenario, activeFaults)
  const clocks: NodeClock[] = []
  const monotonics: MonotonicClock[] = []
  // Nodes without clock faults share one clock object, which is faster to read than thousands.
  const faultyNodes = new Set(
    activeFaults.map(({ fault, action }) => (fault.category === 'clock' ? fault.node(action) : NOBODY)),
  )
  const clockOwner = (node: number): number => (faultyNodes.has(node) ? node : NOBODY)
  const clockOf = (node: number): NodeClock => {
    const slot = clockOwner(node) + 1
    clocks[slot] ??= createNodeClock(activeFaults, node, timeBase)
    return clocks[slot]
  }
  const monotonicOf = (node: number): MonotonicClock => {
    const slot = clockOwner(node) + 1
    monotonics[slot] ??= createMonotonicClock(activeFaults, node, timeBase)
    return monotonics[slot]
  }
  // Every restart asks for its node's slowdown, so it must not search all the other faults.
  const slowdowns = activeFaults.filter(({ fault }) => fault.category === 'slowdown')
  const slowdownOf = (node: number): Slowdown | null => createSlowdown(slowdowns, node)
  return {
    scenario,
    faults,
    timeBase,
    activeFaults,
    calls: chosenCallsOf(scenario, actions),
    absent,
    network: createNetwork(scenario, activeFaults),
    latency,
    flightRounds: Math.min(
      MAX_FLIGHT_ROUNDS,
      1 + Math.ceil((latency.max + ticksAdded(activeFaults)) / timeBase.ticksPerRound),
    ),
    clockOf,
    monotonicOf,
    slowdownOf,
  }
}

/** The total delay that actions on single messages add, in ticks. */
function ticksAdded(activeFaults: readonly ActiveFault[]): number {
  let ticks = 0
  for (const { action, fault } of activeFaults) {
    const touch = fault.category === 'message' ? fault.touch(action) : null
    if (touch && 'ticks' in touch) ticks += touch.ticks
  }
  return ticks
}

/**
 * Returns the nodes that are absent at the start: those whose first action is a join. A join marked `running`
 * does not count, since that node is already up.
 */
export function absentNodes(actions: readonly Action[], faults: readonly Fault[]): ReadonlySet<number> {
  const absent = new Set<number>()
  const known = new Set<number>()
  const otherFaults: Action[] = []
  for (const action of actions) {
    const fault = faults.find(({ kind }) => kind === action.kind)
    if (fault?.category !== 'process') {
      if (fault && !isCall(action)) otherFaults.push(action)
      continue
    }
    const change = fault.change(action)
    const { node } = change
    const startsNode = canAddNode(change) && action.running !== true
    if (startsNode && !known.has(node) && !otherFaults.some((earlier) => mentions(earlier, node)))
      absent.add(node)
    known.add(node)
  }
  return absent
}

/** Returns the size of the cluster before any node was added. */
export function startingSize({ nodes, actions }: Scenario, faults: readonly Fault[]): number {
  return Math.max(1, nodes - absentNodes(actions, faults).size)
}

/** Whether the change can start a node that did not exist before. */
export function canAddNode({ does }: ProcessChange): boolean {
  return does === 'join' || does === 'impersonate'
}

/** Whether a link, clock or message action mentions the member. */
function mentions({ node, members, from, to }: Action, member: number): boolean {
  if (node === member || from === member || to === member) return true
  return [members, from, to].some(
    (some) => typeof some === 'string' && some !== '' && inMemberSet(some, member),
  )
}

// Slow nodes, which run only on some ticks.

/** Returns the first tick at or after `tick` on which the node runs. */
export type Slowdown = (tick: number) => number

/** Creates a node's slowdown from the `slow` faults, or returns null if it has none. */
export function createSlowdown(activeFaults: readonly ActiveFault[], node: number): Slowdown | null {
  const slow: { readonly from: number; readonly until: number; readonly every: number }[] = []
  for (const { fault, action, from, until } of activeFaults)
    if (fault.category === 'slowdown' && fault.node(action) === node && until > from)
      slow.push({ from, until, every: fault.every(action) })
  if (slow.length === 0) return null
  return (tick) => {
    let at = tick
    for (const { from, until, every } of slow)
      if (at >= from && at < until) at = Math.min(until, Math.ceil(at / every) * every)
    return at
  }
}
