/**
 * A shard is the set of nodes that share a thread: all of them, some, or one. This file itself uses no
 * threads.
 */

import type { Message, NodeState } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { scriptForNode } from '../../core/user-code/custom-protocol.ts'
import { createHost, type Host, type HostOptions, type HostReport, type HostSnapshot } from '../node/host.ts'
import type { NodeRecorder } from '../node/node-recorder.ts'
import { budgetFor, protocolForNode } from '../node/select-protocol.ts'
import type { EngineRegistry } from '../registry.ts'
import type { NodeOpening, StartOrder, WindowBounds } from '../tick-window.ts'

export interface Shard {
  /** By node; null if it is down or in another shard. */
  readonly hosts: readonly (Host | null)[]
  /** Delivers a message if its receiver is still running. */
  receive(message: Message): void
  /**
   * Starts a process. `memory` is the previous process's state to resume from, or null.
   * @throws if the node's script does not compile or its protocol throws.
   */
  start(start: StartOrder, memory: NodeState | null): void
  /** Ends a process and returns its final state. */
  end(node: number): NodeState | null
  /**
   * Runs a window on one node.
   * @throws if the node has no process or its protocol throws.
   */
  open(window: WindowBounds, opening: NodeOpening): HostReport
  /** Switches to a scenario that agrees with the old one up to now. */
  follow(scenario: Scenario): void
  /** Returns the running nodes' snapshots. Post them before the nodes run again. */
  snapshots(): ReadonlyMap<number, HostSnapshot>
  /** Restores these nodes and stops all others. */
  restore(snapshots: ReadonlyMap<number, HostSnapshot>): void
}

/** The protocols, faults and compiler that a shard needs. */
export type ShardRegistry = Pick<EngineRegistry, 'protocols' | 'faults' | 'compile' | 'budget'>

export interface ShardOptions extends Pick<HostOptions, 'onTransmit'> {
  readonly scenario: Scenario
  readonly registry: ShardRegistry
  /** Whether events are recorded. */
  readonly records: boolean
  /** Returns a custom recorder for a node's events. */
  recordOf?(node: number): NodeRecorder
}

export function createShard({
  scenario: first,
  registry,
  records,
  recordOf,
  onTransmit,
}: ShardOptions): Shard {
  /** Protocols by script. Nodes can share one because only one node runs at a time. */
  const protocols = new Map<string | undefined, ReturnType<typeof protocolForNode>>()
  const hosts: (Host | null)[] = Array.from({ length: first.nodes }, () => null)
  let scenario = first

  const create = (node: number): Host => {
    const text = scriptForNode(scenario, node)
    const protocol = protocols.get(text) ?? protocolForNode(scenario, node, registry)
    protocols.set(text, protocol)
    const host = createHost({
      scenario,
      faults: registry.faults,
      protocol,
      node,
      records,
      record: recordOf?.(node),
      budget: budgetFor(scenario, registry),
      onTransmit,
    })
    hosts[node] = host
    return host
  }
  const running = (node: number): Host => {
    const host = hosts[node]
    if (!host) throw new Error(`n${node} is scheduled to run, but has ended`)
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
