/**
 * The numbers of a comparison. Each run's are those that it has alone, so the answer, its bars, the headings and a
 * single run's panel cannot disagree.
 */
import type { Run } from '../../session/session.ts'
import type { FalsePositives } from '../../sim/trace/queries/failure-record.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { type Detection, latestDetection, tradeOffOf } from '../trade-off.ts'
import { type Costs, trafficBefore } from './costs.ts'
import { crashedNodeOf, type Progress, progressOf, type Subject, subjectOf } from './progress.ts'

/** The main run's value, and the comparison run's. */
export type Both<Value> = readonly [here: Value, there: Value]

/** An index into `Both`. */
export type Side = 0 | 1

export interface RunResult {
  /** Null without a subject, and until it has begun. */
  readonly progress: Progress | null
  /** Of the crashed node that the comparison is about, even if the other run has no such crash. */
  readonly detection: Detection | null
  /** Null for a protocol that detects no failures. */
  readonly falsePositives: FalsePositives | null
  /** The traffic is that from before the race, so that the reaction to a crash is no part of it. */
  readonly costs: Costs
  readonly hasJoins: boolean
}

export interface Race {
  readonly subject: Subject | null
  readonly results: Both<RunResult>
  readonly isOtherProtocol: boolean
  /** The length of a round; null if it differs between the runs. */
  readonly roundMs: number | null
  /** The rounds that have begun; null if they differ in length. */
  readonly rounds: number | null
}

export function mapBoth<From, To>([here, there]: Both<From>, map: (value: From, side: Side) => To): Both<To> {
  return [map(here, 0), map(there, 1)]
}

export function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0
}

/** Reads both runs at their drawn positions, which should be the same time. */
export function readRace(run: Run, other: Run): Race {
  const subject = subjectOf(run, other)
  const crashed = crashedNodeOf(run) ?? crashedNodeOf(other)
  const results = mapBoth([run, other], (one): RunResult => {
    const progress = subject && progressOf(one, subject)
    const falsePositives = tradeOffOf(one)?.falsePositives ?? null
    const { hasJoins, ...traffic } = trafficBefore(one, progress?.startTick ?? one.frame.tick)
    return {
      progress,
      detection: crashed === null ? null : latestDetection(one, crashed),
      falsePositives,
      costs: { ...traffic, falsePositives: falsePositives?.givenUp ?? null },
      hasJoins,
    }
  })
  const { roundMs, ticksPerRound } = runTimeBase(run)
  const race = { subject, results, isOtherProtocol: run.protocol.name !== other.protocol.name }
  return roundMs === runTimeBase(other).roundMs
    ? { ...race, roundMs, rounds: Math.ceil(run.frame.tick / ticksPerRound) }
    : { ...race, roundMs: null, rounds: null }
}
