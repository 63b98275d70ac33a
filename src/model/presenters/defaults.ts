/**
 * The default presenter, derived from a protocol's declaration. A protocol's own presenter overrides parts of
 * it.
 */

import { isOriginalSystem } from '../../session/original-system.ts'
import { seedsOf } from '../../sim/core/actions/node-schedule.ts'
import { ABSENT, isFailed, LIVE, REMOVED } from '../../sim/core/members/belief.ts'
import { neighboursOf, topologyOf } from '../../sim/core/network/topology.ts'
import { topologyNameOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { countdownMetric, stateMetric } from './metrics.ts'
import { type Columns, NO_TIMEOUT, type NodePair, type Presenter, type Source } from './presenter.ts'
import { hasMeaningfulAge, isTimestamp, stampAges, stampName } from './stamps.ts'

/**
 * Returns T_fail in ms if the protocol detects failures by that timeout alone; otherwise null. Also null if
 * the nodes run a user's script, which may use any rule.
 */
function timeoutMsOf({ run }: Source): number | null {
  const { params, code } = run.schedule.scenario
  return run.protocol.bySilence && !code && typeof params.tFailMs === 'number' ? params.tFailMs : null
}

export const DEFAULT_PRESENTER: Presenter = {
  frameOf: (run) => run.frame,

  columns(source) {
    const { run, t } = source
    const failMs = timeoutMsOf(source)
    if (failMs !== null) return timeoutColumns(source, failMs)
    return { headings: { value: t.lists.stamps[run.protocol.stamp], detail: null, state: t.lists.state } }
  },

  metric(source, entries) {
    const { run, t } = source
    const { focus, lists, belief } = entries
    const failMs = timeoutMsOf(source)
    if (failMs === null || !lists.drains) return stateMetric(source, entries)
    const kind = isTimestamp(run.protocol) ? 'timestamp' : 'counter'
    const metric = countdownMetric(entries, {
      // The member's own entry has no timer, but is shaded like any other of the same age.
      used: (node) =>
        node === focus
          ? clamp((lists.ageMs?.(node, node) ?? 0) / failMs, 0, 1)
          : 1 - (lists.left(node, focus) ?? 1),
      valueAt: (node) => lists.ageMs?.(node, focus) ?? null,
      limit: { name: 'tFailMs', value: failMs },
      limitLabel: (ms) => t.picture.timeout(t.format.exactSeconds(ms)),
      circleLabel: t.format.exactSeconds,
      steps: failMs / run.schedule.scenario.params.roundMs,
      shadeKey: t.picture.shades[kind](focus),
      distanceKey: t.picture.distances[kind](focus),
    })
    if (!isTimestamp(run.protocol)) return metric
    const asTime = (node: number): string =>
      belief(node) === LIVE ? t.picture.timestamp(metric.text(node)) : metric.text(node)
    return { ...metric, text: asTime }
  },

  ageMeasure(source) {
    const { protocol, schedule } = source.run
    const limit = timeoutMsOf(source)
    if (limit === null) return null
    if (isTimestamp(protocol))
      return {
        kind: 'timestamp',
        limit,
        valueAt: (observer, { stamp }, tick) => schedule.clockOf(observer).at(tick) - stamp,
      }
    return {
      kind: 'counter',
      limit,
      valueAt(observer, { heardTick }, tick) {
        const clock = schedule.monotonicOf(observer)
        return clock.at(tick) - clock.at(heardTick)
      },
    }
  },

  topology({ run }) {
    const { protocol, schedule } = run
    const { scenario } = schedule
    const name = topologyNameOf(scenario.params)
    if (name === 'full') {
      const keepsLists = detectsFailures(protocol)
      const knowsAddress = (node: number, member: number): boolean =>
        !keepsLists || seedsOf(schedule, node).includes(member)
      return { shape: 'mesh', pairs: () => null, knowsAddress }
    }
    const pairsFrom = (node: number): NodePair[] =>
      neighboursOf(topologyOf(scenario), node).flatMap((other) => (other > node ? [[node, other]] : []))
    return {
      shape: name === 'grid-random' ? 'grid' : name,
      pairs: () => Array.from({ length: scenario.nodes }, (_, node) => pairsFrom(node)).flat(),
      knowsAddress: () => true,
    }
  },

  purposeOf: (kind, { exchange }) => (kind === 'request' ? String(exchange) : kind),

  // Outside the full graph, a node calls its neighbours whatever it believes of them.
  whyStillCalled: (belief, params) =>
    belief === REMOVED && topologyNameOf(params) === 'full' ? 'seed' : null,

  explain({ run, frame, t }, { kind, node, learned }, { member, from, to }) {
    if (from === REMOVED && to === LIVE && run.protocol.stamp === 'heartbeat' && learned.includes(member))
      return { text: t.steps.reasons.forgotten }
    if (isFailed(from) && to === LIVE && learned.includes(member) && hasMeaningfulAge(run.protocol))
      return {
        text: (observers, members) =>
          t.steps.reasons.newStamp(observers, members, stampName(run.protocol, t)),
      }
    const { tFailMs, tCleanupMs } = run.schedule.scenario.params
    const timeoutMs = to === REMOVED ? tCleanupMs : tFailMs
    // Only a timer that marks an entry failed is a timeout. A timer can also revive one, if the clock was set
    // back.
    if (kind !== 'wake' || to === LIVE || typeof timeoutMs !== 'number') return null
    const reason = t.steps.reasons[isTimestamp(run.protocol) ? 'timestamp' : 'counter']
    const pair = node * frame.nodes + member
    return {
      text: (observers, members) => reason(observers, members, t.format.exactSeconds(timeoutMs)),
      ...(isOriginalSystem(run.schedule.scenario) && { sequel: t.steps.original.removal }),
      measured: isTimestamp(run.protocol)
        ? { member, stamp: frame.stamps[pair] as number }
        : { sinceTick: frame.learnedTicks[pair] as number, clock: 'monotonic' },
    }
  },

  rival: 'swim',

  describeApart({ params, cutTick, round }, { largeCluster }) {
    const removedRound = cutTick / params.ticksPerRound + Number(params.tCleanupMs) / params.roundMs
    return round < removedRound ? largeCluster.apart(Math.ceil(removedRound)) : largeCluster.reconnecting
  },
}

/**
 * The columns for a protocol in which an entry goes stale after `failMs` (T_fail). The time counts from the
 * entry's timestamp or, for a heartbeat counter, from when the counter last increased.
 */
export function timeoutColumns({ run, frame, t }: Source, failMs: number): Columns {
  const { nodes, stamps, beliefs, learnedTicks } = frame
  const { lists, format } = t
  const { reasons, rules } = t.sentences
  const ageMs = stampAges(run, frame)
  const isCounter = !isTimestamp(run.protocol)
  const stamp = isCounter ? 'heartbeat' : 'timestamp'
  const removal = isOriginalSystem(run.schedule.scenario) ? rules.original(format.exactSeconds(failMs)) : null
  return {
    headings: {
      value: lists.stamps[run.protocol.stamp],
      detail: isCounter ? lists.localTime : null,
      state: lists.timeLeft,
    },
    drains: true,
    rule: removal ?? t.node.entries.rule[stamp](format.duration(failMs)),
    explanation: removal ?? rules[stamp](format.exactSeconds(failMs)),
    summary: (_observer, { belief }) => ({
      reason: isFailed(belief) ? reasons.timedOut[stamp] : reasons.waits,
    }),
    timeout(observer, member) {
      if (beliefs[observer * nodes + member] !== LIVE) return NO_TIMEOUT
      const leftMs = Math.max(0, failMs - ageMs(observer * nodes + member))
      return { left: Math.min(1, leftMs / failMs), leftMs }
    },
    cells(observer, member) {
      const pair = observer * nodes + member
      if (!isCounter || stamps[pair] === ABSENT) return {}
      const learnedMs = run.schedule.monotonicOf(observer).at(learnedTicks[pair] as number)
      return { detail: format.hundredths(learnedMs / 1000) }
    },
  }
}
