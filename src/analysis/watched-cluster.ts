/** Runs a cluster without a trace, and keeps the same failure record that the page builds from one. */

import { scheduleOf } from '../sim/core/actions/schedule.ts'
import { LEFT, QUIT } from '../sim/core/records/event.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { FastEngine } from '../sim/engine/fast/fast-engine.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import type { Checkpoint } from '../sim/engine/traced/checkpoint.ts'
import type { ClusterEvent } from '../sim/trace/queries/cluster-event.ts'
import { startFailureRecord } from '../sim/trace/queries/failure-record.ts'
import { processEventsOf } from '../sim/trace/queries/process-events.ts'
import { createUntracedEngine } from './cluster.ts'
import { createCounter } from './counters.ts'

interface Options {
  /** A checkpoint from before the first process fault. */
  readonly from?: Checkpoint
  /** The only member about which beliefs are recorded. By default all are. */
  readonly member?: number
}

export type WatchedCluster = ReturnType<typeof watchCluster>

export function watchCluster(scenario: Scenario, { from, member }: Options = {}) {
  const { nodes } = scenario
  const schedule = scheduleOf(scenario, LOCAL_REGISTRY.faults)
  const record = startFailureRecord(nodes, schedule.absent)
  const { up } = record.frame
  // The record needs only the order of events, so they are numbered as if the run were one round.
  const listener = record.listenerFor(0)
  let events = 0
  let hosts: FastEngine['hosts'] = []

  const recordDown = (tick: number, node: number, reason: number): void => {
    listener.down(tick, node, reason, events++)
    stop(node)
  }
  /** The schedule does not say when a process ends by itself, as it does after a leave. */
  const recordExit = (tick: number, node: number): void => {
    if (hosts[node] === null && up[node] === 1) recordDown(tick, node, QUIT)
  }
  const recordFault = (event: ClusterEvent): void => {
    if (event.kind === 'froze' || event.kind === 'resumed')
      listener[event.kind](event.tick, event.node, events++)
    if (event.kind === 'down' && event.reason !== LEFT && up[event.node] === 1)
      recordDown(event.tick, event.node, event.reason)
  }
  const { recordOf, stop, take } = createCounter(nodes, {
    since: from?.coordinator.now ?? 0,
    member,
    onStart: (tick, node) => listener.up(tick, node, events++),
    onChange(tick, observer, subject, before, after) {
      recordExit(tick, subject)
      listener.judge(tick, observer, subject, before, after, events++)
    },
  })
  const engine = createUntracedEngine({ scenario, recordOf, ...(from && { from }) })
  hosts = engine.hosts
  const faults = processEventsOf(schedule).values()
  let next = faults.next()

  return {
    hosts,
    take,
    detectionOf: record.detectionOf,
    falsePositives: () => record.falsePositives.givenUp,
    /** Settles all ticks before `tick`. Returns whether that added anything to the record. */
    run(tick: number): boolean {
      const before = events
      for (; !next.done && next.value.tick < tick; next = faults.next()) {
        engine.run(next.value.tick)
        recordFault(next.value)
      }
      engine.run(tick)
      for (let node = 0; node < nodes; node++) recordExit(tick - 1, node)
      return events > before
    },
  }
}
