/** The data of the age chart: how old each observer's entry for one member has been, and the verdicts that followed. */

import { topicOf } from '../../session/topic/topic.ts'
import { isFailed } from '../../sim/core/members/belief.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { perTrace } from '../../sim/trace/derived.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { type Outage, outagesAt } from '../../sim/trace/queries/outages.ts'
import { type SilentSpan, silencesOf } from '../../sim/trace/queries/silences.ts'
import { outOfDateAt, type Verdict, verdictsAbout } from '../../sim/trace/queries/verdicts.ts'
import { capabilitiesOf } from '../capabilities.ts'
import type { AgeMeasure, Source } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { explainedObserverOf, isSameCluster } from '../why/observer.ts'

/** Every observer in a cluster of 24. */
const MAX_LINES = 23
/** The time axis grows with the run, by this many rounds at a time, so that it rarely changes. */
const WINDOW_STEP_ROUNDS = 4
const WINDOW_ROUNDS = { first: 12, least: 20, most: 160, phi: 48 }
/** A higher φ runs off the chart. So does an age beyond the longest window, such as a corrupted timestamp's. */
const MAX_FITTED_PHI = 20
/** This many marks fit side by side. */
const MAX_MARKS = 14

/** A null value is a gap in the line. */
export type AgePoint = readonly [tick: number, value: number | null]

export interface Ages extends Pick<AgeMeasure, 'kind' | 'limit'> {
  readonly member: number
  readonly top: number
  /** Below zero if a timestamp is in the future. */
  readonly bottom: number
  /** The highest value that the axis was fitted to. The endless climb after a crash does not count. */
  readonly peak: number
  readonly domain: readonly [fromTick: number, toTick: number]
  /** Where an outage that still lasts ends: at the cursor, or at the chart's edge. */
  readonly nowTick: number
  /** The observer that the chart follows. */
  readonly emphasised: number
  /** Not every observer has a line if there are many. */
  readonly lines: ReadonlyMap<number, readonly AgePoint[]>
  /** Those of the observers that have a line. */
  readonly verdicts: readonly Verdict[]
  /** The emphasised observer's verdicts: as many as fit, beginning with the latest. */
  readonly marks: readonly Verdict[]
  readonly outages: readonly Outage[]
  /** The partitions in the plotted time, and the losses and delays that begin in it. */
  readonly networkFaults: readonly NetworkFault[]
  /** The member's and the emphasised observer's clocks that change the line, and when in the plotted time. */
  readonly wrongClocks: readonly { readonly node: number; readonly tick: number; readonly endTick: number }[]
}

interface NetworkFault {
  readonly kind: 'partition' | 'loss' | 'delay'
  readonly tick: number
  readonly endTick: number
}

/** Returns null if the protocol or the recording has no number to plot. */
export function ageMeasureOf(source: Source): AgeMeasure | null {
  return capabilitiesOf(source.run).hasTrace ? presenterFor(source.run.protocol).ageMeasure(source) : null
}

/** Whether the nodes detect failures by some other means than a number that can be plotted, as in SWIM. */
export function lacksAgeChart(run: Source['run'], t: Source['t']): boolean {
  return detectsFailures(run.protocol) && ageMeasureOf({ run, frame: run.frame, t }) === null
}

/** The latest chart of each trace. A chart decodes many rounds, and most renders show the same frame again. */
const charts = perTrace((trace) => {
  const known = new Map<string, Ages | null>()
  const forget = (): void => known.clear()
  return { known, close: trace.listen({ cut: forget, restore: forget }) }
})

interface Shown {
  readonly ages: Ages
  readonly tick: number
  readonly scenario: Scenario
  readonly spotlit: number | undefined
}

/** The chart that a page has shown last. It outlasts the trace, which another timeout replaces. */
const memoryOf = perObject((_: Source['run']['viewState']): { shown?: Shown } => ({}))

/** What a new chart takes over from the one before. */
type Kept = { readonly [Name in 'emphasised' | 'domain' | 'top']: Ages[Name] | undefined } & {
  /** The observer under a timeout that is being dragged. It stays even if the panel would now explain another. */
  readonly held: number | undefined
}

/**
 * Returns null if there is nothing to plot. `spotlit` is the observer in the step that is shown. Another timeout keeps
 * the emphasised observer, and with `holdsAxes` also the axes.
 */
export function readAges(source: Source, member: number, spotlit?: number, holdsAxes = false): Ages | null {
  const { trace, frame, viewState, schedule } = source.run
  const { tick } = frame
  const { scenario } = schedule
  const memory = memoryOf(viewState)
  const { shown } = memory
  const last = shown?.ages.member === member && isSameCluster(shown.scenario, scenario) ? shown : undefined
  const isSameInstant = last?.tick === tick
  const keepsObserver = isSameInstant && (last.scenario !== scenario || last.spotlit === spotlit)
  const kept = {
    emphasised: keepsObserver ? last.ages.emphasised : undefined,
    held: holdsAxes && isSameInstant ? last.ages.emphasised : undefined,
    domain: holdsAxes && isSameInstant ? last.ages.domain : undefined,
    top: holdsAxes ? last?.ages.top : undefined,
  }
  const { known } = charts(trace)
  const key = `${member} ${spotlit} ${explainedAbout(source.run, member)} ${holdsAxes} ${tick}`
  if (!known.has(key)) {
    known.clear()
    known.set(key, computeAges(source, member, spotlit, kept))
  }
  const ages = known.get(key) ?? null
  if (ages) memory.shown = { ages, tick, scenario, spotlit }
  return ages
}

/** The chart follows the node whose belief the panel explains, if there is one. */
function explainedAbout(run: Source['run'], member: number): number | null {
  return topicOf(run).member === member ? explainedObserverOf(run) : null
}

/** The false positives that are marked in the focus member's chart, in the order of `Ages.marks`. */
export function markedFalsePositives(run: Source['run'], t: Source['t']): Verdict[] {
  const { frame, schedule, viewState } = run
  const { member } = topicOf(run)
  const { shown } = memoryOf(viewState)
  // The chart on the page may be holding its axes, so do not lay out another.
  const isShown =
    shown?.ages.member === member && shown.tick === frame.tick && shown.scenario === schedule.scenario
  const ages = isShown ? shown.ages : computeAges({ run, frame, t }, member)
  return ages?.marks.filter(({ kind }) => kind === 'false-positive') ?? []
}

/** The stretch of time to plot. It ends at the cursor, or soon after all have detected a crash. */
function domainOf({ run }: Source, { kind, limit }: AgeMeasure, outage: Outage | undefined): Ages['domain'] {
  const { ticksPerRound, roundMs } = run.schedule.scenario.params
  const { first, least, most, phi } = WINDOW_ROUNDS
  const inSteps = (count: number): number => WINDOW_STEP_ROUNDS * Math.ceil(count / WINDOW_STEP_ROUNDS)
  const limitRounds = kind === 'phi' ? 0 : limit / roundMs
  const longest = kind === 'phi' ? phi : Math.min(most, Math.max(least, inSteps(2.5 * limitRounds)))
  let endTick = run.frame.tick
  if (outage?.endTick === null && outage.kind !== 'pause' && outage.detectedTick !== null) {
    // Leave room for the detection under a longer timeout.
    const spareRounds = kind === 'phi' ? phi / 4 : 2 + limitRounds / 2
    endTick = Math.min(endTick, outage.detectedTick + spareRounds * ticksPerRound)
  }
  const endRound = Math.ceil(endTick / ticksPerRound)
  const rounds = Math.min(longest, Math.max(first, inSteps(endRound)))
  const fromRound = Math.max(endRound - rounds, run.trace.heldFrom(endRound))
  return [fromRound * ticksPerRound, (fromRound + rounds) * ticksPerRound]
}

/** Fits the y axis, in rounds or in units of φ. It leaves room to drag the line up, and past the highest peak. */
function topFor(peak: number, limit: number): number {
  const needed = Math.max(1.4 * limit, 1.2 * peak, Math.min(peak + 4, 2 * peak, 10))
  // Round up to 4, 5, 6, 8, 10, 12 and so on, so that the axis rarely changes during playback.
  const power = 2 ** Math.floor(Math.log2(needed))
  return power * ([1, 1.25, 1.5].find((factor) => factor * power >= needed) ?? 2)
}

function computeAges(source: Source, member: number, spotlit?: number, kept?: Kept): Ages | null {
  const measure = ageMeasureOf(source)
  if (measure === null) return null
  const { trace, frame, schedule } = source.run
  const { params } = schedule.scenario
  const { kind, limit } = measure
  const outages = outagesAt(trace, frame.tick).filter(({ node }) => node === member)
  const latest = outages.at(-1)
  const domain = kept?.domain ?? domainOf(source, measure, latest)
  const [fromTick] = domain
  const endTick = Math.min(frame.tick, domain[1])
  const endRound = Math.ceil(endTick / trace.ticksPerRound)
  const fromRound = fromTick / trace.ticksPerRound
  if (trace.missing({ from: fromRound, to: endRound }) !== null) return null
  if (fromTick >= endTick) return null

  const silences = silencesOf(trace, member, fromRound, endTick)
  const hasValue = (observer: number): boolean | undefined =>
    silences[observer]?.some((span) => measure.valueAt(observer, span, span.untilTick) !== null)
  const observers = [...silences.keys()].filter((observer) => observer !== member && hasValue(observer))
  const verdicts = verdictsAbout(trace, member, fromTick, endTick).filter(({ observer }) =>
    observers.includes(observer),
  )
  const unit = kind === 'phi' ? 1 : params.roundMs
  const ceiling = kind === 'phi' ? MAX_FITTED_PHI : WINDOW_ROUNDS.most * unit
  const isDown = latest?.endTick === null && latest.kind !== 'pause'
  const peakOf = (observer: number): number => {
    const spans = silences[observer]?.slice(0, isDown ? -1 : undefined) ?? []
    const values = spans.map((span) => measure.valueAt(observer, span, span.untilTick) ?? 0)
    return Math.max(0, ...values.filter((value) => value <= ceiling))
  }
  const peaks = observers
    .map((observer) => ({ observer, value: peakOf(observer) }))
    .sort((a, b) => b.value - a.value)
  const peak = peaks[0]?.value ?? 0
  const top = kept?.top ?? unit * topFor(peak / unit, limit / unit)

  // The line of a node that is down has ended, and says nothing about the present.
  const isUp = (observer: number): boolean => frame.up[observer] === 1
  const verdictsOfLiving = verdicts.filter(({ observer }) => isUp(observer))
  const emphasised =
    kept?.held ??
    explainedAbout(source.run, member) ??
    kept?.emphasised ??
    observers.find((observer) => observer === spotlit) ??
    mostTelling(verdictsOfLiving, wrongObservers(source.run, member, observers), frame.tick) ??
    // A shorter timeout meets the highest peak first.
    peaks.find(({ observer }) => isRunning(frame, observer))?.observer ??
    observers.find(isUp) ??
    observers[0]
  if (emphasised === undefined) return null

  const others = observers.filter((observer) => observer !== emphasised)
  const stride = Math.ceil(others.length / (MAX_LINES - 1))
  const drawn = [...others.filter((_, index) => index % stride === 0), emphasised]
  const startsOf = (observer: number): number[] =>
    silences[observer]?.map((span) => measure.valueAt(observer, span, span.fromTick) ?? 0) ?? []
  const lowest = Math.max(-ceiling, Math.min(0, ...drawn.flatMap(startsOf)))
  const bottom = unit * Math.floor(lowest / unit)
  const lineOf = (observer: number): AgePoint[] =>
    linePoints(measure, observer, silences[observer] ?? [], Math.max(top, limit), bottom)
  const drawnVerdicts = verdicts.filter(({ observer }) => drawn.includes(observer))

  return {
    kind,
    limit,
    member,
    top,
    bottom,
    peak,
    domain,
    nowTick: endTick,
    emphasised,
    lines: new Map(drawn.map((observer) => [observer, lineOf(observer)])),
    verdicts: drawnVerdicts,
    marks: marksAmong(drawnVerdicts, emphasised, (domain[1] - fromTick) / MAX_MARKS),
    outages: outages.filter((outage) => (outage.endTick ?? endTick) > fromTick),
    networkFaults: networkFaultsBetween(schedule, fromTick, endTick),
    wrongClocks: schedule.activeFaults.flatMap(({ fault, action, from, until }) => {
      const tick = Math.max(from, fromTick)
      if (fault.category !== 'clock' || Math.min(until, endTick) <= tick) return []
      const node = fault.node(action)
      // Only a timestamp carries its writer's clock. Other ages are durations, which a clock changes only by drifting.
      const matters =
        kind === 'timestamp' ? node === member || node === emphasised : node === emphasised && fault.drift
      return matters ? { node, tick, endTick: Math.min(until, endTick) } : []
    }),
  }
}

function marksAmong(verdicts: readonly Verdict[], emphasised: number, minGapTicks: number): Verdict[] {
  const own = verdicts.filter(({ observer }) => observer === emphasised)
  const marks: Verdict[] = []
  for (const verdict of own.toReversed())
    if (marks.every(({ tick }) => Math.abs(tick - verdict.tick) >= minGapTicks)) marks.push(verdict)
  return marks
}

function networkFaultsBetween(
  { activeFaults }: Source['run']['schedule'],
  fromTick: number,
  toTick: number,
): NetworkFault[] {
  return activeFaults.flatMap(({ fault, action: { kind, percent }, from, until }): NetworkFault[] => {
    const span = { tick: from, endTick: Math.min(until, toTick) }
    if (span.endTick <= Math.max(from, fromTick)) return []
    if (kind === 'partition') return [{ kind, ...span }]
    // A fault that was there all along explains no change in the lines.
    if (percent === 0 || from <= fromTick) return []
    if (kind === 'loss') return [{ kind, ...span }]
    return fault.category === 'delay' ? [{ kind: 'delay', ...span }] : []
  })
}

/** Those of the observers that hold a false positive about the member now. */
function wrongObservers(
  { trace, frame }: Source['run'],
  member: number,
  observers: readonly number[],
): number[] {
  if (frame.up[member] !== 1) return []
  const outOfDate = outOfDateAt(trace, frame.tick)
  return observers.filter((observer) => {
    const pair = observer * frame.nodes + member
    return frame.up[observer] === 1 && isFailed(frame.beliefs[pair] as number) && !outOfDate.has(pair)
  })
}

/**
 * Picks the observer that has just reached a verdict, or else one that is wrong now, or else the one with the latest
 * false positive or detection.
 */
function mostTelling(
  verdicts: readonly Verdict[],
  wrong: readonly number[],
  position: number,
): number | undefined {
  const last = verdicts.at(-1)
  if (last && position - last.tick <= 1) return last.observer
  const standing = verdicts.findLast(({ observer, endTick }) => endTick === null && wrong.includes(observer))
  return (
    standing?.observer ??
    wrong[0] ??
    (verdicts.findLast(({ kind }) => kind === 'false-positive') ?? last)?.observer
  )
}

/** An age rises in a straight line, but φ and a clock that is set do not. Those get points until they look smooth. */
export function linePoints(
  measure: Pick<AgeMeasure, 'valueAt'>,
  observer: number,
  silences: readonly SilentSpan[],
  top: number,
  bottom = 0,
): AgePoint[] {
  const points: AgePoint[] = []
  for (const span of silences) {
    const valueAt = (tick: number): number | null => {
      const value = measure.valueAt(observer, span, tick)
      // φ can be infinite, and so in effect can the age of a corrupted timestamp.
      return value === null ? null : Math.max(bottom, Math.min(value, 4 * top))
    }
    const extend = (from: number, to: number): void => {
      const middle = Math.floor((from + to) / 2)
      const [first = 0, actual = 0, last = 0] = [from, middle, to].map((tick) => valueAt(tick) ?? 0)
      const straight = first + ((last - first) * (middle - from)) / (to - from)
      if (middle > from && Math.abs(actual - straight) > top / 200) {
        extend(from, middle)
        extend(middle, to)
      } else points.push([to, valueAt(to)])
    }
    if (points.at(-1)?.[0] !== span.fromTick) points.push([span.fromTick, null])
    points.push([span.fromTick, valueAt(span.fromTick)])
    extend(span.fromTick, span.untilTick)
  }
  return points
}
