/** The presenter for the φ accrual detector. An entry's bar shows the time until φ reaches the threshold. */

import type { PhiRules } from '../../sim/core/math/phi.ts'
import { ABSENT, LIVE, REMOVED, STALE } from '../../sim/core/members/belief.ts'
import { entryIn } from '../../sim/trace/queries/silences.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { DEFAULT_PRESENTER } from './defaults.ts'
import { countdownMetric } from './metrics.ts'
import { phiDuring, phiIn, phiRules, phiTimeoutMs } from './phi-values.ts'
import { NO_TIMEOUT, type Presenter, type Source } from './presenter.ts'
import { timeInBelief } from './timers.ts'

const rulesOf = ({ run }: Pick<Source, 'run'>): PhiRules => phiRules(run.schedule.scenario.params) as PhiRules

export const phi: Partial<Presenter> = {
  // In Pekko's cluster, a node has a φ only for the members that it monitors.
  watches({ run, frame }, observer, member) {
    const clock = run.schedule.monotonicOf(observer)
    return phiIn(frame, observer * frame.nodes + member, rulesOf({ run }), clock) !== null
  },

  ageMeasure(source) {
    const { scenario, monotonicOf } = source.run.schedule
    if (scenario.code) return null
    const rules = rulesOf(source)
    return {
      kind: 'phi',
      limit: rules.threshold,
      valueAt: (observer, entry, tick) => phiDuring(entry, tick, rules, monotonicOf(observer)),
      inTime: {
        valueAt: (observer, { heardTick }, tick) =>
          monotonicOf(observer).at(tick) - monotonicOf(observer).at(heardTick),
        limitOf: (entry) => phiTimeoutMs(entry, rules),
      },
    }
  },

  columns(source) {
    const { run, frame, t } = source
    // A script may compute φ differently, or use another threshold.
    if (run.schedule.scenario.code) return DEFAULT_PRESENTER.columns(source)
    const rules = rulesOf(source)
    const phiOf = (observer: number, member: number): number | null => {
      const pair = observer * frame.nodes + member
      if (observer === member || frame.stamps[pair] === ABSENT) return null
      return phiIn(frame, pair, rules, run.schedule.monotonicOf(observer))
    }
    /** The silence so far, and the one at which φ reaches the threshold. Null unless the entry is monitored and alive. */
    const silenceOf = (observer: number, member: number) => {
      const pair = observer * frame.nodes + member
      if (observer === member || frame.beliefs[pair] !== LIVE) return null
      const entry = entryIn(frame, pair)
      const limitMs = phiTimeoutMs(entry, rules)
      if (limitMs === null) return null
      const clock = run.schedule.monotonicOf(observer)
      return { limitMs, leftMs: Math.max(0, limitMs - (clock.at(frame.tick) - clock.at(entry.heardTick))) }
    }
    return {
      headings: { value: t.lists.stamps.heartbeat, detail: t.lists.phi, state: t.lists.timeLeft },
      drains: true,
      explanation: t.sentences.rules.phi(t.format.number(rules.threshold)),
      // The verdict comes with the node's next check, so `leftMs` would promise it too early.
      timeout(observer, member) {
        const silence = silenceOf(observer, member)
        return silence ? { left: clamp(silence.leftMs / silence.limitMs, 0, 1), leftMs: null } : NO_TIMEOUT
      },
      summary(observer, { member, belief, detail }, _held, isInTrouble) {
        // A node may also be told of a verdict. The trace rounds φ's inputs, so a value can fall slightly short.
        if (belief === STALE && (phiOf(observer, member) ?? 0) > rules.threshold - 0.05)
          return { reason: t.sentences.reasons.phi }
        if (belief !== LIVE || observer === member) return {}
        // A node that does not monitor the member has no φ for it.
        if (detail === '') return { evidence: t.sentences.untilTold }
        const threshold = t.format.number(rules.threshold)
        const number = `${t.lists.phi} ${detail}`
        const leftMs = silenceOf(observer, member)?.leftMs
        if (leftMs === 0)
          return { number, rises: true, evidence: t.sentences.phiDue(threshold), timer: [t.lists.checkDue] }
        // During the acceptable pause φ stands still, so only the time shows what the node waits for.
        const isFlat = isInTrouble && leftMs !== undefined && detail === t.format.tenths(0)
        const evidence = isFlat ? t.sentences.phiRises(detail, leftMs) : t.sentences.phi(detail, threshold)
        return { number, rises: true, evidence, timer: [number] }
      },
      cells(observer, member, { state, belief }) {
        const value = phiOf(observer, member)
        if (value === null) return { brief: state }
        const detail = t.format.tenths(value)
        return { detail, brief: belief === LIVE ? `${t.lists.phi} ${detail}` : state }
      },
    }
  },

  explain(source, happening, change, after) {
    if (happening.kind !== 'wake') return DEFAULT_PRESENTER.explain(source, happening, change, after)
    const { node } = happening
    const { member, to } = change
    const { run, frame, t } = source
    const { reasons } = t.steps
    const { form, graceMs } = run.schedule.scenario.params
    if (to === REMOVED && form === 'chitchat')
      return {
        text: (observers, members) =>
          reasons.expired(observers, members, t.format.longDuration(Number(graceMs))),
        measured: timeInBelief(source, node, member),
      }
    if (to !== STALE) return null
    const rules = rulesOf(source)
    const value = phiIn(frame, node * frame.nodes + member, rules, run.schedule.monotonicOf(node)) ?? 0
    // Quote φ only if it is clearly above the threshold. The trace rounds φ's inputs, so the value recomputed
    // here can be slightly below the one that the node acted on.
    const shown = value >= rules.threshold + 0.05 && Number.isFinite(value) ? t.format.tenths(value) : null
    return {
      text: (observers, members) => reasons.phi(observers, members, t.format.number(rules.threshold), shown),
      measured: { sinceTick: frame.learnedTicks[node * frame.nodes + member] as number, clock: 'monotonic' },
    }
  },

  metric(source, entries) {
    if (source.run.schedule.scenario.code) return DEFAULT_PRESENTER.metric(source, entries)
    const { lists, format, picture } = source.t
    const { run, frame } = source
    const rules = rulesOf(source)
    const { threshold } = rules
    const phiAt = (node: number): number | null =>
      node === entries.focus
        ? null
        : phiIn(frame, node * frame.nodes + entries.focus, rules, run.schedule.monotonicOf(node))
    return countdownMetric(entries, {
      used: (node) => 1 - (entries.lists.left(node, entries.focus) ?? 1),
      reached: (node) => clamp((phiAt(node) ?? 0) / threshold, 0, 1),
      name: lists.phi,
      valueAt: phiAt,
      limit: { name: 'threshold', value: threshold },
      limitLabel: (value) => picture.threshold(format.number(value)),
      circleLabel: (value) => `${lists.phi} ${format.number(value)}`,
      steps: 20,
      shadeKey: picture.shades.counter(entries.focus),
      distanceKey: picture.distances.phi(entries.focus),
    })
  },
}
