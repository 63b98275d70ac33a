/**
 * Builds the silence chart: how long one observer has had no update about a member, plotted against the timeout. It
 * is that pair's line of the age chart, but over any range and always in ms.
 */

import { extent, nice, range } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import { msPerTick } from '../../../session/comparison/comparison.ts'
import type { Run } from '../../../session/session.ts'
import type { Pair } from '../../../session/view-state.ts'
import { type Outage, outagesAt } from '../../../sim/trace/queries/outages.ts'
import { type SilentSpan, silencesOf } from '../../../sim/trace/queries/silences.ts'
import { falsePositivesAt, type Verdict, verdictsAbout } from '../../../sim/trace/queries/verdicts.ts'
import { clamp } from '../../../ui/draw/geometry.ts'
import { detectionFormat } from '../../figures/detection.ts'
import type { FaultSpan, Silence, TickRange } from '../../history.ts'
import type { AgeMeasure } from '../../presenters/presenter.ts'
import { type AgePoint, ageMeasureOf, linePoints } from '../../simulated/ages.ts'
import { storyOptions, storyPair } from './options.ts'

/**
 * Bounds for the top of the y axis, in timeouts. They leave room for marks above the timeout, and clip a long
 * silence.
 */
const MIN_TOP = 1.35
const MAX_TOP = 2.5
/** The width of a verdict's mark, as a share of the range. */
const MARK_WIDTH = 0.015
/** The most periods for which false positives are counted. Beyond that, the periods are lengthened. */
const MAX_PERIODS = 12

/** Returns the measure to plot if the diagram is a silence chart; null if it has lanes. */
export function silenceMeasure(run: Run, t: Messages): AgeMeasure | null {
  return storyPair(run) && !storyOptions(run).lanes ? ageMeasureOf({ run, frame: run.frame, t }) : null
}

/** Returns the silence chart for a range, up to the position `until`. */
export function silenceOf(
  run: Run,
  t: Messages,
  pair: Pair,
  measure: AgeMeasure,
  { fromTick, spanTicks }: TickRange,
  until: number,
): Silence {
  const { observer, subject: member } = pair
  const words = t.spaceTime.silence
  const spans = spansOf(run, pair, fromTick, until)
  const { valueAt, limitOf } = measure.inTime ?? { valueAt: measure.valueAt, limitOf: () => measure.limit }
  const limits = (measure.inTime ? spans : []).flatMap((span): AgePoint[] => {
    const limit = limitOf(span)
    return [span.fromTick, span.untilTick].map((tick) => [tick, limit])
  })
  if (!measure.inTime) limits.push([fromTick, measure.limit], [fromTick + spanTicks, measure.limit])
  const lastLimit = limits.findLast(([, ms]) => ms !== null)?.[1] ?? null

  const [lowest = 0, highest = 0] = extent(
    spans.flatMap((span) =>
      [span.fromTick, span.untilTick].map((tick) => valueAt(observer, span, tick) ?? 0),
    ),
  )
  const limit = extent(limits, ([, ms]) => ms)[1] ?? Math.max(run.schedule.timeBase.roundMs, highest)
  const [, needed] = nice(0, clamp(1.15 * highest, MIN_TOP * limit, MAX_TOP * limit), 5)
  const maxMs = storyOptions(run).maxSilenceMs ?? needed
  // A timestamp from a clock that is ahead has a negative age. A corrupted one can be years ahead.
  const minMs = clamp(lowest, -4 * spanTicks * msPerTick(run.schedule.scenario), 0)

  const all = fromTick < until ? verdictsAbout(run.trace, member, Math.ceil(fromTick), until) : []
  const verdicts = all.filter((verdict) => verdict.observer === observer)
  const peakAt = (tick: number): number => {
    const span = spans.findLast((one) => one.fromTick < tick)
    if (!span) return limit
    const peak = valueAt(observer, span, Math.min(span.untilTick, Math.ceil(tick + MARK_WIDTH * spanTicks)))
    return Math.max(peak ?? 0, limitOf(span) ?? 0)
  }
  const counts = countsOf(run, fromTick, spanTicks, until)
  // Next to the cluster's counts, omit the pair's count, which would be mistaken for their total.
  const tally = counts.length > 0 ? words.marks : tallyOf(run, t, pair, verdicts)
  return {
    points: linePoints({ valueAt }, observer, spans, maxMs, minMs),
    limits,
    minMs,
    maxMs,
    verdicts: verdicts.map(({ tick, kind }) => ({
      tick,
      kind,
      peakMs: peakAt(tick),
    })),
    counts,
    texts: {
      limit: lastLimit === null ? [] : limitTexts(t, measure, lastLimit),
      tally: spans.length > 0 ? tally : words.nothing(observer, member),
      counts: words.counts,
      countsBelow: words.countsBelow,
      future: words.future,
      time: t.format.exactSeconds,
    },
  }
}

function limitTexts(
  { ages, format, spaceTime }: Messages,
  measure: AgeMeasure,
  ms: number,
): readonly string[] {
  return measure.inTime
    ? spaceTime.silence.learned(format.roughly(ms), measure.limit)
    : [ages.timeout, format.exactSeconds(ms)]
}

/** Returns the summary line: the pair's number of false positives or, if there are none, its time to detect a crash. */
function tallyOf(run: Run, t: Messages, { observer, subject }: Pair, verdicts: readonly Verdict[]): string {
  const { tally, detected } = t.spaceTime.silence
  const falsePositives = verdicts.filter(({ kind }) => kind === 'false-positive').length
  const detection = verdicts.find(({ kind }) => kind === 'detection')
  const outage = detection && outagesAt(run.trace, detection.tick).findLast(({ node }) => node === subject)
  if (falsePositives > 0 || outage?.kind !== 'crash' || outage.endTick !== null || !detection)
    return tally(observer, subject, falsePositives)
  return detected(
    observer,
    detectionFormat(run, t)((detection.tick - outage.tick) * msPerTick(run.schedule.scenario)),
  )
}

/** Returns the outages of the two nodes as fault spans, because the silence chart has no lanes to show them on. */
export function outageSpans(
  run: Run,
  t: Messages,
  { observer, subject }: Pair,
  position: number,
): FaultSpan[] {
  return outagesAt(run.trace, position).flatMap(({ node, kind, tick, endTick }) => {
    if (kind === 'absence' || (node !== observer && node !== subject)) return []
    const text = t.ages.faults[kind](node)
    return { fromTick: tick, toTick: endTick ?? Infinity, nodes: [node], splits: false, text }
  })
}

function spansOf({ trace }: Run, { observer, subject }: Pair, fromTick: number, until: number): SilentSpan[] {
  const pauses = outagesAt(trace, until).filter(({ node, kind }) => node === observer && kind === 'pause')
  const endOf = ({ endTick }: Outage): number => endTick ?? Math.floor(until)
  const firstTick = Math.min(
    fromTick,
    ...pauses.filter((one) => endOf(one) > fromTick).map(({ tick }) => tick - 1),
  )
  const to = Math.ceil(until / trace.ticksPerRound)
  const from = Math.max(0, Math.floor(firstTick / trace.ticksPerRound), trace.heldFrom(to))
  if (from >= to || trace.missing({ from, to }) !== null) return []
  return (silencesOf(trace, subject, from, until)[observer] ?? []).flatMap((span) => {
    // Extend the span over the observer's pause. Its entry keeps ageing, which can cause a false positive when it
    // resumes.
    const pause = pauses.find(({ tick }) => tick === span.untilTick)
    const untilTick = pause ? endOf(pause) : span.untilTick
    return untilTick < fromTick
      ? []
      : { ...span, fromTick: Math.max(span.fromTick, Math.ceil(fromTick)), untilTick }
  })
}

/** Returns the whole cluster's false positives in each period of `countMs`; empty if that option is not set. */
function countsOf(run: Run, fromTick: number, spanTicks: number, until: number): Silence['counts'] {
  const { countMs } = storyOptions(run)
  if (countMs === undefined) return []
  const asked = Math.max(1, Math.round(countMs / msPerTick(run.schedule.scenario)))
  const period = asked * Math.ceil(spanTicks / asked / MAX_PERIODS)
  return range(Math.ceil(fromTick), until, period).flatMap((from) => {
    const to = Math.min(from + period, until)
    const [before, after] = [from, to].map((tick) => falsePositivesAt(run.trace, tick))
    return before && after ? { fromTick: from, toTick: to, count: after.givenUp - before.givenUp } : []
  })
}
