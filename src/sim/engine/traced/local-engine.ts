/** The traced engine on one thread: for tests, the command line and runtimes without workers. */

import type { NodeState } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { scenarioDeclaration } from '../../core/user-code/custom-protocol.ts'
import { unpackDiagnostic } from '../../core/user-code/diagnostic.ts'
import { stormError } from '../../core/user-code/message-storm.ts'
import type { Crash } from '../engine.ts'
import type { Host, HostReport } from '../node/host.ts'
import type { NodeRecorder } from '../node/node-recorder.ts'
import { budgetFor, canReplyIn, declaredKindsIn } from '../node/select-protocol.ts'
import type { EngineRegistry } from '../registry.ts'
import { remainingAfter } from '../tick-window.ts'
import { type Checkpoint, liveHostSnapshots } from './checkpoint.ts'
import { type Coordinator, type CoordinatorSnapshot, createCoordinator } from './coordinator.ts'
import { createShard, type ShardOptions } from './shard.ts'
import type { Chunk } from './trace-writer.ts'

export interface LocalEngine {
  /**
   * Settles all ticks before `tick` and returns the completed rounds.
   * @throws a `stormError` if messages multiply, and again on every later call.
   */
  run(tick: number): Chunk[]
  /** The hosts by node; null where the node is down. */
  readonly hosts: readonly (Host | null)[]
  /** By node: the final state of its previous process, or null. */
  readonly memories: readonly (NodeState | null)[]
  /** The crashes caused by scripts, in order. */
  readonly crashes: readonly Crash[]
  /** The bodies of all unread messages. */
  bodies(): Iterable<unknown>
  checkpoint(): Checkpoint
  /** Switches to a scenario that agrees with the old one up to now. Call it only between rounds. */
  follow(scenario: Scenario): void
}

export interface LocalOptions extends Pick<ShardOptions, 'onTransmit'> {
  readonly scenario: Scenario
  readonly registry: EngineRegistry
  /** Whether to record events. Defaults to true. */
  readonly records?: boolean
  /** Returns a custom recorder for a node's events. */
  recordOf?(node: number): NodeRecorder
  readonly from?: Checkpoint
  /** Set if no node will restart after a script's error. That saves copying its state before every window. */
  readonly forgetsCrashed?: boolean
}

/** Creates a synchronous engine. */
export function createLocalEngine(options: LocalOptions): LocalEngine {
  const { scenario, registry, records = true, recordOf, onTransmit, from } = options
  const canReply = canReplyIn(scenario, registry)
  const limitBytes = budgetFor(scenario, registry)?.limitBytes
  const coordinate = (next: Scenario, snapshot?: CoordinatorSnapshot): Coordinator =>
    createCoordinator({
      scenario: next,
      faults: registry.faults,
      canReply,
      persistsState: scenarioDeclaration(next, registry).persistsState,
      declaredKinds: declaredKindsIn(scenario, registry),
      limitBytes,
      from: snapshot,
    })
  let coordinator = coordinate(scenario, from?.coordinator)
  const shard = createShard({ scenario, registry, records, recordOf, onTransmit })
  const memories = [...(from?.memories ?? shard.hosts.map(() => null))]
  const end = (node: number): void => {
    memories[node] = shard.end(node) ?? memories[node] ?? null
  }
  if (from) shard.restore(liveHostSnapshots(from))

  const crashes: Crash[] = []
  /**
   * Runs a node's code. If a script, its own or a peer's, makes it throw, the node crashes and keeps its
   * earlier state, as if its worker had been lost.
   */
  const guarded = <T>(node: number, action: () => T): T | null => {
    if (scenario.code === undefined) return action()
    const memory = options.forgetsCrashed
      ? null
      : structuredClone(shard.hosts[node]?.memory() ?? memories[node] ?? null)
    try {
      return action()
    } catch (error) {
      const message = String(error)
      if (unpackDiagnostic(message) === null) throw error
      crashes.push({ nodes: [node], tick: coordinator.now, message, recurs: true })
      coordinator.markCrashed([node])
      shard.end(node)
      memories[node] = memory
      return null
    }
  }

  /** The current window's reports, whose messages have not been delivered yet. */
  let reports: HostReport[] = []
  const settleWindow = (limit: number): boolean => {
    if (coordinator.storm) throw stormError(coordinator.storm)
    const window = coordinator.plan(limit)
    if (window === null) return false
    for (const { node } of window.downs) end(node)
    const crashCount = crashes.length
    for (const start of window.starts)
      guarded(start.node, () => shard.start(start, start.memory ? (memories[start.node] ?? null) : null))
    const lost = new Set(crashes.slice(crashCount).flatMap(({ nodes }) => nodes))
    for (const opening of window.opens) {
      if (lost.has(opening.node)) continue
      const report = guarded(opening.node, () => shard.open(remainingAfter(window, reports), opening))
      if (report) reports.push(report)
    }
    for (const { node, leaves } of window.opens) if (leaves) end(node)
    for (const { messages } of reports) for (const message of messages) shard.receive(message)
    coordinator.settle(window, reports)
    reports = []
    return true
  }

  return {
    hosts: shard.hosts,
    memories,
    crashes,
    run(tick) {
      while (settleWindow(tick)) {
        // The loop condition does the work.
      }
      for (const host of shard.hosts) host?.elapse(coordinator.lastTick(host.node))
      return coordinator.takeChunks()
    },
    *bodies() {
      for (const host of shard.hosts) if (host) yield* host.bodies()
      for (const { messages } of reports) for (const { body } of messages) yield body
    },
    checkpoint: () => ({
      coordinator: coordinator.snapshot(),
      hosts: shard.hosts.map((host) => host && structuredClone(host.snapshot())),
      memories: [...memories],
    }),
    follow(next) {
      shard.follow(next)
      coordinator = coordinate(next, coordinator.now > 0 ? coordinator.snapshot() : undefined)
    },
  }
}
