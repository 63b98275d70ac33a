/** The data of the age chart: how old each observer's entry for one member has been, and the verdicts that followed. */

import { detectsFailures } from '../../sim/core/protocol.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { perTrace } from '../../sim/trace/derived.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { type Outage, outagesAt } from '../../sim/trace/queries/outages.ts'
import { type SilentSpan, silencesOf } from '../../sim/trace/queries/silences.ts'
import { type Verdict, verdictsAbout } from '../../sim/trace/queries/verdicts.ts'
import { capabilitiesOf } from '../capabilities.ts'
import type { AgeMeasure, Source } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'

/** Every observer in a cluster of 24. */
const MAX_LINES = 23
const MAX_WINDOW_ROUNDS = 160
const PHI_WINDOW_ROUNDS = 48
/** The lowest top of the y axis, in rounds or in units of φ. */
const MIN_TOP = 10
/** The share of the y axis below the limit, at most. The verdicts are marked above it. */
const MAX_LIMIT_SHARE = 0.81

/** A null value is a gap in the line. */
export type AgePoint = readonly [tick: number, value: number | null]

export interface Ages extends Pick<AgeMeasure, 'kind' | 'limit'> {
  readonly member: number
  readonly top: number
  readonly domain: readonly [fromTick: number, toTick: number]
  /** Where an outage that still lasts ends: at the cursor, or at the chart's edge. */
  readonly nowTick: number
  /** The number of nodes that list the member. Not all of them have a line if there are many. */
  readonly observers: number
  readonly emphasised: number
  readonly lines: ReadonlyMap<number, readonly AgePoint[]>
  /** Those of the observers that have a line. */
  readonly verdicts: readonly Verdict[]
  readonly outages: readonly Outage[]
  /**
   * How long before a crash the emphasised observer's timeout began to run; negative if it began afterwards. Null
   * unless that timeout alone explains when all had detected the crash.
   */
  readonly headStartMs: number | null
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

/**
 * Returns null if there is nothing to plot. `spotlit` is the observer in the step that is shown. The axes are laid out
 * for `axisLimit`, by default the run's own limit.
 */
export function readAges(source: Source, member: number, spotlit?: number, axisLimit?: number): Ages | null {
  const { known } = charts(source.run.trace)
  const key = `${member} ${spotlit} ${axisLimit} ${source.run.frame.tick}`
  if (!known.has(key)) {
    known.clear()
    known.set(key, computeAges(source, member, spotlit, axisLimit))
  }
  return known.get(key) ?? null
}

function computeAges(source: Source, member: number, spotlit?: number, axisLimit?: number): Ages | null {
  const measure = ageMeasureOf(source)
  if (measure === null) return null
  const { trace, frame, schedule } = source.run
  const { params } = schedule.scenario
  const { kind, limit } = measure
  const unit = kind === 'phi' ? 1 : params.roundMs
  // The axes change only by doubling, so that a slider visibly moves the limit and not the lines.
  let top = MIN_TOP * unit
  while ((axisLimit ?? limit) > MAX_LIMIT_SHARE * top) top *= 2
  const rounds = kind === 'phi' ? PHI_WINDOW_ROUNDS : Math.min(MAX_WINDOW_ROUNDS, (2 * top) / unit)

  const outages = outagesAt(trace, frame.tick).filter(({ node }) => node === member)
  const latest = outages.at(-1)
  // Nothing more happens to a crashed member once all have detected it, so the window stays on its detection.
  const detectedTick = latest?.endTick === null && latest.kind !== 'pause' ? latest.detectedTick : null
  // The crash is in its middle if possible, so that another timeout leaves the window where it is.
  const centredTick = (latest?.tick ?? 0) + (rounds / 2) * trace.ticksPerRound
  const restingTick = Math.max(centredTick, (detectedTick ?? frame.tick) + 2 * trace.ticksPerRound)
  const endTick = Math.min(frame.tick, restingTick)
  const endRound = Math.ceil(endTick / trace.ticksPerRound)
  const fromRound = Math.max(endRound - rounds, trace.heldFrom(endRound))
  if (trace.missing({ from: fromRound, to: endRound }) !== null) return null
  const fromTick = fromRound * trace.ticksPerRound
  if (fromTick >= endTick) return null

  const silences = silencesOf(trace, member, fromRound, endTick)
  const hasValue = (observer: number): boolean | undefined =>
    silences[observer]?.some((span) => measure.valueAt(observer, span, span.untilTick) !== null)
  const observers = [...silences.keys()].filter((observer) => observer !== member && hasValue(observer))
  const verdicts = verdictsAbout(trace, member, fromTick, endTick).filter(({ observer }) =>
    observers.includes(observer),
  )
  // The line of a node that is down has ended, and says nothing about the present.
  const isUp = (observer: number): boolean => frame.up[observer] === 1
  const verdictsOfLiving = verdicts.filter(({ observer }) => isUp(observer))
  const emphasised =
    observers.find((observer) => observer === spotlit) ??
    mostTelling(verdictsOfLiving, frame.tick)?.observer ??
    observers.find((observer) => isRunning(frame, observer)) ??
    observers.find(isUp) ??
    observers[0]
  if (emphasised === undefined) return null

  const others = observers.filter((observer) => observer !== emphasised)
  const stride = Math.ceil(others.length / (MAX_LINES - 1))
  const drawn = [...others.filter((_, index) => index % stride === 0), emphasised]
  const lineOf = (observer: number): AgePoint[] =>
    linePoints(measure, observer, silences[observer] ?? [], top)

  const headStartMs = (): number | null => {
    const detection = verdicts.findLast(({ observer }) => observer === emphasised)
    const span = silences[emphasised]?.at(-1)
    if (kind === 'phi' || latest?.kind !== 'crash' || latest.endTick !== null) return null
    if (!span || detection?.kind !== 'detection' || detection.tick !== detectedTick) return null
    const ageMs = measure.valueAt(emphasised, span, latest.tick) ?? 0
    const tookMs = clockAt(detection.tick - latest.tick, params)
    // A wrong clock or a pause of the observer would be a second cause.
    const hasClockFault = schedule.activeFaults.some(({ fault }) => fault.category === 'clock')
    return !hasClockFault && Math.abs(ageMs + tookMs - limit) <= clockAt(1, params) + 1 ? ageMs : null
  }

  return {
    kind,
    limit,
    member,
    top,
    domain: [fromTick, fromTick + rounds * trace.ticksPerRound],
    nowTick: Math.min(frame.tick, fromTick + rounds * trace.ticksPerRound),
    observers: observers.length,
    emphasised,
    lines: new Map(drawn.map((observer) => [observer, lineOf(observer)])),
    verdicts: verdicts.filter(({ observer }) => drawn.includes(observer)),
    outages: outages.filter((outage) => (outage.endTick ?? endTick) > fromTick),
    headStartMs: headStartMs(),
  }
}

/** The verdict that has just been reached, or else the latest false positive, or else the latest detection. */
function mostTelling(verdicts: readonly Verdict[], position: number): Verdict | undefined {
  const last = verdicts.at(-1)
  if (last && position - last.tick <= 1) return last
  return verdicts.findLast(({ kind }) => kind === 'false-positive') ?? last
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
