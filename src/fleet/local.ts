/** The whole fleet on one thread: for tests, the terminal and engines without workers. */
import { unpackComplaint } from '../core/complaint.ts'
import type { NodeState } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import { answersIn } from './behaviour.ts'
import { type Checkpoint, hostsOf } from './checkpoint.ts'
import { type Conductor, type ConductorSnapshot, createConductor } from './conductor/conductor.ts'
import type { Chunk } from './conductor/ledger.ts'
import type { Crash } from './fleet.ts'
import type { Host, Report } from './node/host.ts'
import type { NodeRecord } from './node/node-record.ts'
import type { FleetRegistry } from './registry.ts'
import { createShard, type ShardOptions } from './shard/shard.ts'

export interface LocalFleet {
  /** Settles all ticks before `tick`, and answers with the rounds that became whole. */
  run(tick: number): Chunk[]
  /** The hosts by node; null where the node is down. */
  readonly hosts: readonly (Host | null)[]
  /** By node: what its last process left behind; null when there was none. */
  readonly memories: readonly (NodeState | null)[]
  /** Those that a text ended, in the order in which they did. */
  readonly crashes: readonly Crash[]
  /** What messages carry that nobody has read yet. */
  bodies(): Iterable<unknown>
  checkpoint(): Checkpoint
  /** Goes on under a scenario that agrees with the old one up to now, between two rounds. */
  follow(scenario: Scenario): void
}

export interface LocalOptions extends Pick<ShardOptions, 'overhear'> {
  readonly scenario: Scenario
  readonly registry: FleetRegistry
  /** Left out, events are recorded. */
  readonly records?: boolean
  /** Who wants to know of what a node does instead. */
  recordOf?(node: number): NodeRecord
  readonly from?: Checkpoint
}

/** A fleet that is run by calling it. */
export function createLocalFleet(options: LocalOptions): LocalFleet {
  const { scenario, registry, records = true, recordOf, overhear, from } = options
  const answers = answersIn(scenario, registry)
  const conduct = (next: Scenario, snapshot?: ConductorSnapshot): Conductor =>
    createConductor({ scenario: next, faults: registry.faults, answers, from: snapshot })
  let conductor = conduct(scenario, from?.conductor)
  const shard = createShard({ scenario, registry, records, recordOf, overhear })
  /** By node: what its last process left behind. */
  const memories = [...(from?.memories ?? shard.hosts.map(() => null))]
  const end = (node: number): void => {
    memories[node] = shard.end(node) ?? memories[node] ?? null
  }
  if (from) shard.restore(hostsOf(from))

  const crashes: Crash[] = []
  /** Lets a node act. A text may end it, its own or another's, and then it leaves behind what it knew before, as if its worker were lost. */
  const act = <T>(node: number, does: () => T): T | null => {
    if (scenario.code === undefined) return does()
    const memory = structuredClone(shard.hosts[node]?.memory() ?? memories[node] ?? null)
    try {
      return does()
    } catch (error) {
      const message = String(error)
      if (unpackComplaint(message) === null) throw error
      crashes.push({ nodes: [node], tick: conductor.now, message, recurs: true })
      conductor.lose([node])
      shard.end(node)
      memories[node] = memory
      return null
    }
  }

  /** Of the window that is under way: nobody has been given their messages yet. */
  let reports: Report[] = []
  const settleWindow = (limit: number): boolean => {
    const window = conductor.plan(limit)
    if (window === null) return false
    for (const { node } of window.downs) end(node)
    const wasLost = crashes.length
    for (const start of window.starts)
      act(start.node, () => shard.start(start, start.memory ? (memories[start.node] ?? null) : null))
    const lost = new Set(crashes.slice(wasLost).flatMap(({ nodes }) => nodes))
    for (const opening of window.opens) {
      const report = lost.has(opening.node) ? null : act(opening.node, () => shard.open(window, opening))
      if (report) reports.push(report)
    }
    for (const { node, leaves } of window.opens) if (leaves) end(node)
    for (const { messages } of reports) for (const message of messages) shard.receive(message)
    conductor.settle(window, reports)
    reports = []
    return true
  }

  return {
    hosts: shard.hosts,
    memories,
    crashes,
    run(tick) {
      while (settleWindow(tick)) {
        // Each window is settled by the test itself.
      }
      for (const host of shard.hosts) host?.elapse(conductor.lastTick(host.node))
      return conductor.takeChunks()
    },
    *bodies() {
      for (const host of shard.hosts) if (host) yield* host.bodies()
      for (const { messages } of reports) for (const { body } of messages) yield body
    },
    checkpoint: () => ({
      conductor: conductor.snapshot(),
      hosts: shard.hosts.map((host) => host && structuredClone(host.snapshot())),
      memories: [...memories],
    }),
    follow(next) {
      shard.follow(next)
      conductor = conduct(next, conductor.now > 0 ? conductor.snapshot() : undefined)
    },
  }
}
