/** The presenter for the φ accrual detector. An entry's bar empties as φ rises towards the threshold. */

import { ABSENT, LIVE, REMOVED, STALE } from '../../sim/core/belief.ts'
import type { PhiRules } from '../../sim/core/phi.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { DEFAULT_PRESENTER } from './defaults.ts'
import { countdownMetric } from './metrics.ts'
import { phiDuring, phiIn, phiRules, phiTimeoutMs } from './phi-values.ts'
import { NO_TIMEOUT, type Presenter, type Source } from './presenter.ts'

const rulesOf = ({ run }: Source): PhiRules => phiRules(run.schedule.scenario.params) as PhiRules

export const phi: Partial<Presenter> = {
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
    return {
      headings: { value: t.lists.stamps.heartbeat, detail: t.lists.phi, state: t.lists.headroom },
      drains: true,
      timeout(observer, member) {
        if (frame.beliefs[observer * frame.nodes + member] !== LIVE) return NO_TIMEOUT
        return { left: clamp(1 - (phiOf(observer, member) ?? 0) / rules.threshold, 0, 1), leftMs: null }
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
      }
    if (to !== STALE) return null
    const rules = rulesOf(source)
    const value = phiIn(frame, node * frame.nodes + member, rules, run.schedule.monotonicOf(node)) ?? 0
    // Quote φ only if it is clearly above the threshold. The trace rounds φ's inputs, so the value recomputed
    // here can be slightly below the one that the node acted on.
    const shown = value >= rules.threshold + 0.05 && Number.isFinite(value) ? t.format.tenths(value) : null
    return {
      text: (observers, members) => reasons.phi(observers, members, t.format.number(rules.threshold), shown),
    }
  },

  metric(source, entries) {
    if (source.run.schedule.scenario.code) return DEFAULT_PRESENTER.metric(source, entries)
    const { lists, format, picture } = source.t
    const { threshold } = rulesOf(source)
    return countdownMetric(entries, {
      name: lists.phi,
      limitLabel: picture.threshold(format.number(threshold)),
      halfLabel: `${lists.phi} ${format.number(threshold / 2)}`,
      steps: 20,
      shadeKey: picture.shades.phi(entries.focus),
      distanceKey: picture.distances.phi(entries.focus),
    })
  },
}
