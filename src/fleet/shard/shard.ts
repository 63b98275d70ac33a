import { textOf } from '../../core/code.ts'
import type { Message, NodeState } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { behaviourOf } from '../behaviour.ts'
import { createHost, type Host, type HostOptions, type HostSnapshot, type Report } from '../node/host.ts'
import type { NodeRecord } from '../node/node-record.ts'
import type { FleetRegistry } from '../registry.ts'
import type { Opening, Start, TickWindow } from '../tick-window.ts'

/** The nodes that live in one thread: all of them, a part, or a single one. It knows no thread. */
export interface Shard {
  /** By node; null where no process of it runs here. */
  readonly hosts: readonly (Host | null)[]
  /** Hands a message to its receiver, if that still runs. */
  receive(message: Message): void
  /**
   * Starts a process; `memory` is what the last one left behind, if it goes on from that.
   * @throws when the node lives by a text that is no program, and whatever its protocol throws.
   */
  start(start: Start, memory: NodeState | null): void
  /** Ends a process, and answers with what it leaves behind. */
  end(node: number): NodeState | null
  /**
   * Runs the window's ticks in a node.
   * @throws when it has no process, and whatever its protocol throws.
   */
  open(window: Pick<TickWindow, 'from' | 'until'>, opening: Opening): Report
  /** Goes on under a scenario that agrees with the old one up to now. */
  follow(scenario: Scenario): void
  /** All that run here, by node; to be posted before they go on. */
  snapshots(): ReadonlyMap<number, HostSnapshot>
  /** Puts these nodes where their snapshots say; no other runs. */
  restore(snapshots: ReadonlyMap<number, HostSnapshot>): void
}

/** What nodes live by, and what can happen to them. */
export type ShardRegistry = Pick<FleetRegistry, 'protocols' | 'faults' | 'tell'>

export interface ShardOptions extends Pick<HostOptions, 'overhear'> {
  readonly scenario: Scenario
  readonly registry: ShardRegistry
  /** Whether events are recorded. */
  readonly records: boolean
  /** Who wants to know of what a node does instead. */
  recordOf?(node: number): NodeRecord
}

/** A shard in which nobody runs yet. */
export function createShard({ scenario: first, registry, records, recordOf, overhear }: ShardOptions): Shard {
  /** By the text that a node lives by, if it does. Those that live by one share it, for only one of them runs at a time. */
  const protocols = new Map<string | undefined, ReturnType<typeof behaviourOf>>()
  const hosts: (Host | null)[] = Array.from({ length: first.nodes }, () => null)
  let scenario = first

  const create = (node: number): Host => {
    const text = textOf(scenario, node)
    const protocol = protocols.get(text) ?? behaviourOf(scenario, node, registry)
    protocols.set(text, protocol)
    const host = createHost({
      scenario,
      faults: registry.faults,
      protocol,
      node,
      records,
      record: recordOf?.(node),
      overhear,
    })
    hosts[node] = host
    return host
  }
  const running = (node: number): Host => {
    const host = hosts[node]
    if (!host) throw new Error(`n${node} is to run, and has ended`)
    return host
  }

  return {
    hosts,
    receive: (message) => hosts[message.to]?.receive(message),
    start: (start, memory) => create(start.node).start(start, memory),
    end(node) {
      const memory = hosts[node]?.memory() ?? null
      hosts[node] = null
      return memory
    },
    open: (window, opening) => running(opening.node).open(window, opening),
    follow(next) {
      scenario = next
      for (const host of hosts) host?.follow(next)
    },
    snapshots: () => new Map(hosts.flatMap((host, node) => (host ? [[node, host.snapshot()]] : []))),
    restore(snapshots) {
      hosts.fill(null)
      for (const [node, snapshot] of snapshots) create(node).restore(snapshot)
    },
  }
}
