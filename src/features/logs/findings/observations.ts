/** Collects the facts that the logs record besides outages: warnings, Redis failovers, and a Redis cluster's downtime. */

import { distinct, groupBy } from '../../../sim/core/lists.ts'
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import { PROBE_LAG_MS } from './accusations.ts'

const WARNINGS = ['probe-failed', 'tcp-only', 'tcp-failed', 'send-failed', 'late-reply'] as const

export interface Observation {
  readonly kind: (typeof WARNINGS)[number] | 'promoted' | 'demoted' | 'cluster-down'
  /** Indexes into the incident's events, in order. */
  readonly evidence: readonly number[]
  /** From the first node's "fail" to the last node's "ok". Absent if no line shows the cluster ok again. */
  readonly durationMs?: number
}

/** The indexes of a node's "fail" and of its "ok". */
interface Period {
  readonly down: number
  up?: number
}

/** Returns one observation for each kind of warning, then each failover, then each downtime of the cluster, longest first. */
export function observationsOf(
  { events, members }: Incident,
  alreadyShown: ReadonlySet<number>,
): Observation[] {
  const at = (index: number): LoggedEvent => events[index] as LoggedEvent
  const indexesOf = (...kinds: LoggedEvent['kind'][]): number[] =>
    [...events.keys()].filter((index) => kinds.includes(at(index).kind))
  const warnings = WARNINGS.map((kind) => ({
    kind,
    evidence: indexesOf(kind).filter((index) => !alreadyShown.has(index) && at(index).detail !== 'restated'),
  })).filter(({ evidence }) => evidence.length > 0)
  const failovers = (['promoted', 'demoted'] as const).flatMap((kind) =>
    indexesOf(kind).map((index) => ({ kind, evidence: [index] })),
  )

  // Pairs each node's "fail" with its next "ok". If the node restarted in between, the end is not known.
  const states = indexesOf('cluster-down', 'cluster-up', 'started')
  const periods: Period[] = []
  for (const [observer, own] of groupBy(states, (index) => at(index).observer)) {
    let open: Period[] = []
    for (const index of own) {
      const { kind } = at(index)
      if (kind === 'cluster-down') {
        const period = { down: index }
        periods.push(period)
        // Only an observer that stands for several hosts can have several periods open.
        if (members[observer]?.merged) open.push(period)
        else open = [period]
      } else if (kind === 'cluster-up') {
        const period = open.pop()
        if (period) period.up = index
      } else open = []
    }
  }
  // Every node logs the same downtime, so periods that overlap are merged into one.
  const downtimes: { evidence: number[]; untilMs: number; durationMs?: number }[] = []
  for (const { down, up } of periods.sort((a, b) => a.down - b.down)) {
    const fromMs = at(down).timeMs
    if (fromMs > (downtimes.at(-1)?.untilMs ?? -Infinity)) downtimes.push({ evidence: [], untilMs: fromMs })
    const downtime = downtimes.at(-1) as (typeof downtimes)[number]
    downtime.evidence.push(down, up ?? down)
    downtime.untilMs = Math.max(downtime.untilMs, up === undefined ? fromMs + PROBE_LAG_MS : at(up).timeMs)
    const firstMs = at(downtime.evidence[0] as number).timeMs
    if (up !== undefined) downtime.durationMs = Math.max(downtime.durationMs ?? 0, at(up).timeMs - firstMs)
  }
  const longestFirst = downtimes
    .sort((a, b) => (b.durationMs ?? Number.MAX_SAFE_INTEGER) - (a.durationMs ?? Number.MAX_SAFE_INTEGER))
    .map(({ evidence, durationMs }) => ({
      kind: 'cluster-down' as const,
      evidence: distinct(evidence),
      durationMs,
    }))
  return [...warnings, ...failovers, ...longestFirst]
}
