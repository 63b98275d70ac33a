/**
 * A single-thread engine with hooks for planting bugs in the protocol, the hosts' faults, and a host's input and
 * output. The engine itself knows nothing of the hooks.
 */

import type { FuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import type { Fault } from '../../src/sim/core/actions/fault.ts'
import { findProtocol, type Message, type NodeState, type Protocol } from '../../src/sim/core/protocol.ts'
import { createHost, type Host } from '../../src/sim/engine/node/host.ts'
import type { EngineRegistry } from '../../src/sim/engine/registry.ts'
import type { NodeOpening, TickWindow, WindowReport } from '../../src/sim/engine/tick-window.ts'
import { createCoordinator } from '../../src/sim/engine/traced/coordinator.ts'
import type { FinishedRun } from '../../src/sim/invariants/invariant.ts'

/** A planted bug. Anything omitted behaves correctly. */
export interface Bug {
  // biome-ignore lint/suspicious/noExplicitAny: a bug may look into the state of the protocol that it spoils.
  protocol?(protocol: Protocol<any>): Protocol<any>
  /** The faults as the hosts see them. */
  faults?(faults: readonly Fault[]): readonly Fault[]
  /** The state that a new process inherits from its predecessor. */
  memory?(memory: NodeState | null, before: Host | null): NodeState | null
  /** Whether a process inherits the messages received for its predecessor. */
  inherits?: boolean
  open?(host: Host, window: TickWindow, opening: NodeOpening): ReturnType<Host['open']>
  receive?(host: Host, message: Message): void
  report?(report: WindowReport): WindowReport
  /** Runs the nodes of a window in reverse order. */
  backward?: boolean
}

/** Runs a schedule with a planted bug. */
export function playPlanted({ scenario, rounds }: FuzzCase, registry: EngineRegistry, bug: Bug): FinishedRun {
  const real = findProtocol(scenario, registry)
  const protocol = bug.protocol?.(real) ?? real
  const faults = bug.faults?.(registry.faults) ?? registry.faults
  const coordinator = createCoordinator({
    scenario,
    faults: registry.faults,
    canReply: real.canReply(scenario.params),
  })
  const hosts = new Map<number, Host>()
  const ended = new Map<number, Host>()
  const end = (node: number): void => {
    const host = hosts.get(node)
    if (host) ended.set(node, host)
    hosts.delete(node)
  }
  const limit = rounds * scenario.params.ticksPerRound
  for (let window = coordinator.plan(limit); window !== null; window = coordinator.plan(limit)) {
    const { downs, starts, opens } = window
    for (const { node } of downs) end(node)
    for (const start of starts) {
      const { node } = start
      const before = ended.get(node) ?? null
      const stored = start.memory ? (before?.memory() ?? null) : null
      const host = createHost({ scenario, faults, protocol, node, records: true })
      hosts.set(node, host)
      host.start(start, bug.memory ? bug.memory(stored, before) : stored)
      if (bug.inherits)
        for (const message of before?.snapshot().inbox ?? [])
          if (message.dueTick > start.tick) host.receive(message)
    }
    const order = bug.backward ? [...opens].reverse() : opens
    const reports = order.map((opening) => {
      const host = hosts.get(opening.node) as Host
      return bug.open?.(host, window, opening) ?? host.open(window, opening)
    })
    for (const { node, leaves } of opens) if (leaves) end(node)
    for (const { messages } of reports)
      for (const message of messages) {
        const host = hosts.get(message.to)
        if (host) (bug.receive ?? ((to, message) => to.receive(message)))(host, message)
      }
    coordinator.settle(window, bug.report ? reports.map(bug.report) : reports)
  }
  return { scenario, rounds, chunks: coordinator.takeChunks(), faults: registry.faults, protocol: real }
}
