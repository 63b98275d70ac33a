/**
 * The fast engine. It writes no trace and waits for no threads, so it can jump from one active tick to the
 * next. It reaches the same states as the traced engine.
 */

import type { ActiveFault } from '../../core/actions/active-fault.ts'
import type { ProcessChange } from '../../core/actions/fault.ts'
import { scheduleOf } from '../../core/actions/schedule.ts'
import {
  createEventQueue,
  type EventQueue,
  type ScheduledEvent,
  scheduledEventsOf,
} from '../../core/actions/scheduled-events.ts'
import { findProtocol, type Message } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import type { Crash } from '../engine.ts'
import type { NodeRecorder } from '../node/node-recorder.ts'
import type { EngineRegistry } from '../registry.ts'
import type { Checkpoint } from '../traced/checkpoint.ts'
import { createFastHost } from './fast-host.ts'
import { createFastRoster, type FastNodeReader } from './fast-roster.ts'
import { createMessageQueue } from './message-queue.ts'

export interface FastEngine {
  /** Settles all ticks before `tick`. */
  run(tick: number): void
  /** By node; null where it is down. */
  readonly hosts: readonly (FastNodeReader | null)[]
  /** The crashes caused by scripts, where the traced engine stands in for this one. */
  readonly crashes?: readonly Crash[]
  /** The bodies of all unread messages. */
  bodies(): Iterable<unknown>
  /** Switches to a scenario that agrees with the old one up to now and passes `supportsFastEngine`. */
  follow(scenario: Scenario): void
}

/** Tick-by-tick control, for a shard that runs some of the nodes in step with the other shards. */
export interface FastShard extends FastEngine {
  /** The next local event, if no message arrives. */
  nextTick(): number
  settle(tick: number): void
  /** Accepts a message that a remote node sent in the last settled tick. */
  receive(message: Message): void
  /** The nodes that quit at the start of a tick. Other shards cannot see this in the schedule. */
  exitedNodes(tick: number): readonly number[]
  /** Drops the streams of a remote process that has ended. */
  hangUp(node: number): void
}

export interface FastEngineOptions {
  /** The local node range, and where messages to other nodes go. Defaults to all nodes. */
  readonly part?: NodeRange & { forward(message: Message): void }
  /** Must pass `supportsFastEngine`. */
  readonly scenario: Scenario
  readonly registry: EngineRegistry
  /** None of its nodes may be paused. */
  readonly from?: Checkpoint
  /** Returns a recorder for a node's events. By default nothing is recorded. */
  recordOf?(node: number): NodeRecorder
  /** Called for every sent message, with whether the network drops it. */
  onTransmit?(message: Message, isLost: boolean): void
}

/**
 * Whether the fast engine can run a scenario. It supports link faults, kills, restarts and pauses. Scripts
 * can fail and need the traced engine.
 */
export function supportsFastEngine(scenario: Scenario, { faults }: Pick<EngineRegistry, 'faults'>): boolean {
  const { activeFaults, calls } = scheduleOf(scenario, faults)
  return scenario.code === undefined && calls.length === 0 && activeFaults.every(isFastEngineFault)
}

/** Whether the fast engine supports one scheduled fault. */
export function isFastEngineFault({ fault, action }: ActiveFault): boolean {
  if (fault.category === 'process') return ['kill', 'freeze', 'restart'].includes(fault.change(action).does)
  return !['slowdown', 'clock', 'message'].includes(fault.category)
}

/** Creates a synchronous fast engine. */
export function createFastEngine(options: FastEngineOptions): FastShard {
  const { scenario, registry, from, part, recordOf, onTransmit } = options
  const { nodes } = scenario
  const { first, end } = part ?? { first: 0, end: nodes }
  const isLocal = (node: number): boolean => node >= first && node < end
  const schedule = scheduleOf(scenario, registry.faults)
  const snapshots = structuredClone(from?.hosts)
  const held = snapshots?.flatMap((host) => host?.inbox ?? [])
  const queue = createMessageQueue(nodes, held)
  /** A message to a node that is down is lost, even if the node restarts before it is due. */
  const post = (message: Message): void => {
    if (processes[message.to]) queue.put(message)
    else if (!isLocal(message.to)) part?.forward(message)
  }
  const protocol = findProtocol(scenario, registry)
  const host = createFastHost({ schedule, protocol, recordOf, post, onTransmit })
  const processes = Array.from({ length: nodes }, (_, node) => {
    const snapshot = snapshots?.[node]
    return snapshot === null || !isLocal(node) ? null : host.start(node, snapshot)
  })
  const roster = createFastRoster(host, processes, queue.hangUp)
  let settled = from?.coordinator.now ?? 0
  let events = createEventQueue(scheduledEventsOf(schedule, protocol.persistsState), settled)

  const nextTick = (): number => Math.min(events.nextTick, queue.nextTick(), roster.nextTick())
  const settle = (tick: number): void => {
    roster.endDue(tick)
    for (const change of changesAt(events, tick))
      if (isLocal(change.node)) roster.inject(change, tick)
      else if (change.does !== 'freeze') queue.hangUp(change.node)
    roster.resumeDue(tick)
    queue.open(tick)
    // No message arrives in the tick it was sent in, so each node does all its work at once, in memory order.
    for (let node = first; node < end; node++) {
      for (let message = queue.takeFor(node); message; message = queue.takeFor(node))
        roster.read(message, tick)
      roster.wakeDue(node, tick)
    }
  }

  return {
    hosts: roster.hosts,
    nextTick,
    settle,
    receive: post,
    exitedNodes: roster.exitedNodes,
    hangUp: queue.hangUp,
    run(until) {
      for (let tick = nextTick(); tick < until; tick = nextTick()) settle(tick)
      settled = until
      roster.elapse(until - 1)
    },
    *bodies() {
      yield* queue.bodies()
      for (const { body } of roster.held()) yield body
    },
    follow(next) {
      const schedule = scheduleOf(next, registry.faults)
      events = createEventQueue(scheduledEventsOf(schedule, protocol.persistsState), settled)
      host.follow(schedule)
    },
  }
}

/** Takes the process changes due at a tick. */
function changesAt(events: EventQueue<ScheduledEvent>, tick: number): readonly ProcessChange[] {
  const changes: ProcessChange[] = []
  for (let event = events.take(tick); event !== null; event = events.take(tick))
    if (event.change) changes.push(event.change)
  // A process that would end in the tick it starts in never runs and leaves no state.
  return changes.map((change, i) =>
    change.does === 'restart' && changes.slice(i + 1).some((later) => endsSameNode(change, later))
      ? { ...change, does: 'kill' }
      : change,
  )
}

function endsSameNode({ node }: ProcessChange, later: ProcessChange): boolean {
  return later.node === node && later.does !== 'freeze'
}
