/** The two results that a failure detector trades off, at the drawn position: detection time and false positives. */

import type { RoundSamples } from '../session/samples/round-samples.ts'
import type { Run } from '../session/session.ts'
import { topicOf } from '../session/topic/topic.ts'
import { detectsFailures } from '../sim/core/protocol.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { clockAt } from '../sim/core/time/clock.ts'
import type { DetectionCounts } from '../sim/trace/queries/detection.ts'
import type { FalsePositives } from '../sim/trace/queries/failure-record.ts'
import { latestCrashAt, outagesAt, truthDuring } from '../sim/trace/queries/outages.ts'
import { falsePositivesAbout, falsePositivesAt } from '../sim/trace/queries/verdicts.ts'
import { type HeadStart, headStartOf } from './head-start.ts'
import { latestCrashIn } from './sampled/failures.ts'
import { type Coverage, falsePositivesIn } from './sampled/false-positives.ts'
import { delaysAllTo, runTimeBase } from './simulated/actual-state.ts'

/**
 * The detection time of the most recent crash: how long it took until every other node considered the crashed
 * node failed. Merely suspecting it does not count.
 */
export interface Detection {
  readonly node: number
  /** The detection time in ms; null until every node has detected the crash, and 0 if all had given it up before. */
  readonly ms: number | null
  /** The time until the first of the detections that still hold; null if there is none, and in a large cluster. */
  readonly firstMs: number | null
  /** The last of the detections; null while `ms` is. A large cluster does not record the observer. */
  readonly last: { readonly tick: number; readonly observer?: number } | null
  /** Null if no sample shows the outage. */
  readonly counts: DetectionCounts | null
  /** Whether it comes from round samples, so that `ms` is an upper bound. */
  readonly isSampled: boolean
  readonly wasPaused: boolean
  readonly headStart: HeadStart | null
  readonly hasRestarted: boolean
}

export type DetectionProgress = Pick<Detection, 'node' | 'ms' | 'counts' | 'isSampled'>

export interface TradeOff {
  readonly scenario: Scenario
  /** The simulated time at the drawn position, in ms. */
  readonly atMs: number
  /** Null if the topic has no crash. */
  readonly detection: Detection | null
  /** Whether the topic has no detection time, and its standing false positives are shown instead. */
  readonly showsStanding: boolean
  /** The false positives so far; null if they are not known. */
  readonly falsePositives: FalsePositives | null
  /** For a large cluster, whose counts are lower bounds. Null for a full trace. */
  readonly coverage: Coverage | null
}

type Figures = Pick<TradeOff, 'detection' | 'falsePositives' | 'coverage'>

/** Returns null for a protocol that detects no failures. */
export function tradeOffOf(run: Run): TradeOff | null {
  if (!detectsFailures(run.protocol)) return null
  const { trace, frame, samples } = run
  const atMs = clockAt(frame.tick, runTimeBase(run))
  const { scenario } = run.store.get()
  const { kind, member } = topicOf(run)
  const figures: Figures = samples
    ? sampledTradeOff(run, samples)
    : {
        // Until the user acts, a link may highlight an observer of the crash that it shows.
        detection: latestDetection(run, member) ?? (kind === 'run' ? latestDetection(run) : null),
        falsePositives: falsePositivesAt(trace, frame.tick),
        coverage: null,
      }
  const hasTrouble = (): boolean => Boolean(figures.falsePositives?.givenUp) || latestDetection(run) !== null
  const showsStanding = kind === 'network' || (figures.detection === null && hasTrouble())
  return { scenario, atMs, ...figures, showsStanding }
}

/**
 * Like `tradeOffOf`, for the result of a whole run, as in a comparison or a lesson. A followed update does not hide
 * the detection of a crash.
 */
export function overallTradeOffOf(run: Run): TradeOff | null {
  const tradeOff = tradeOffOf(run)
  const { kind } = topicOf(run)
  if (tradeOff === null || tradeOff.detection !== null) return tradeOff
  if (kind === 'member' || kind === 'network') return { ...tradeOff, showsStanding: true }
  return { ...tradeOff, detection: latestDetection(run), showsStanding: false }
}

/** Returns the detection of a member's latest crash, or of anyone's. Null if there is none, or no full trace. */
export function latestDetection(run: Run, member?: number, position = run.frame.tick): Detection | null {
  if (run.samples || !detectsFailures(run.protocol)) return null
  const crash = latestCrashAt(run.trace, position, member)
  if (crash === null) return null
  const { node, tick, endTick, detectedTick, givenUp, notice } = crash
  return {
    node,
    ms: msBetween(run, tick, detectedTick),
    firstMs: msBetween(run, tick, [...givenUp.values()][0] ?? null),
    last:
      detectedTick === null ? null : { tick: detectedTick, observer: [...givenUp.keys()].at(-1) as number },
    counts: notice,
    isSampled: false,
    headStart: headStartOf(run, crash),
    wasPaused: tick > 0 && truthDuring(run.trace, node, tick - 1) === 'frozen',
    hasRestarted: endTick !== null,
  }
}

/** Returns the detection of each node that has crashed and is still down, in the order of the crashes. */
export function openDetections(run: Run): DetectionProgress[] {
  return outagesAt(run.trace, run.frame.tick)
    .filter(({ kind, endTick }) => kind === 'crash' && endTick === null)
    .map(({ node, tick, detectedTick, notice }) => ({
      node,
      ms: msBetween(run, tick, detectedTick),
      counts: notice,
      isSampled: false,
    }))
}

function sampledTradeOff(run: Run, samples: RoundSamples): Figures {
  const now = samples.current
  if (now === null) return { detection: null, falsePositives: null, coverage: null }
  const sampled = { samples, schedule: run.schedule, events: run.events }
  const mistakes = falsePositivesIn(sampled, now)
  const crash = latestCrashIn(sampled, now)
  if (crash === null) return { detection: null, ...mistakes }
  const { tick, endTick, detectedTick, counts, wasPaused } = crash
  const detection = {
    node: now.member,
    ms: msBetween(run, tick, detectedTick),
    firstMs: null,
    last: detectedTick === null ? null : { tick: detectedTick - 1 },
    counts,
    isSampled: true,
    headStart: headStartOf(run, { node: now.member, tick, detectedTick }),
    wasPaused,
    hasRestarted: endTick !== null,
  }
  return { detection, ...mistakes }
}

function msBetween(run: Run, fromTick: number, toTick: number | null): number | null {
  const timeBase = runTimeBase(run)
  return toTick === null ? null : clockAt(toTick, timeBase) - clockAt(fromTick, timeBase)
}

/**
 * Counts the false positives about nodes that have been neither slow nor paused. Null unless there are both healthy
 * and slow nodes.
 */
export function falsePositivesAboutHealthy({ schedule, frame, trace }: Run): FalsePositives | null {
  const begun = schedule.activeFaults.filter(({ from }) => from <= frame.tick)
  const had = (kind: string, node: number): boolean =>
    begun.some(({ action }) => action.kind === kind && action.node === node)
  const wasSlow = (node: number): boolean => had('slow', node) || begun.some((one) => delaysAllTo(one, node))
  const nodes = [...frame.up.keys()]
  const healthy = nodes.filter((node) => !wasSlow(node) && !had('freeze', node))
  if (healthy.length === 0 || !nodes.some(wasSlow)) return null
  return falsePositivesAbout(trace, healthy, frame.tick)
}
