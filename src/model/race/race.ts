/**
 * The numbers of a comparison. Each run's are those that it has alone, so the answer, the table, the headings and a
 * single run's panel cannot disagree.
 */
import type { Run } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import type { FalsePositives } from '../../sim/trace/queries/failure-record.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { type Detection, latestDetection, tradeOffOf } from '../trade-off.ts'
import { type ClusterTraffic, clusterTrafficOf } from '../traffic.ts'
import { crashedNodeOf, type Progress, progressOf, type Subject, subjectOf } from './progress.ts'

/** The main run's value, and the comparison run's. */
export type Both<Value> = readonly [here: Value, there: Value]

export interface RunResult {
  /** Null without a subject, and until it has begun. */
  readonly progress: Progress | null
  /** Of the crashed node that the comparison is about, even if the other run has no such crash. */
  readonly detection: Detection | null
  /** Null for a protocol that detects no failures. */
  readonly falsePositives: FalsePositives | null
  readonly traffic: ClusterTraffic | null
}

export interface Race {
  readonly subject: Subject | null
  readonly results: Both<RunResult>
  /** The measure of traffic in which the price is given. */
  readonly price: keyof ClusterTraffic
  /** The length of a round; null if it differs between the runs. */
  readonly roundMs: number | null
}

export function mapBoth<From, To>(
  [here, there]: Both<From>,
  map: (value: From, side: 0 | 1) => To,
): Both<To> {
  return [map(here, 0), map(there, 1)]
}

/** Reads both runs at their drawn positions, which should be the same time. */
export function readRace(run: Run, other: Run): Race {
  const subject = subjectOf(run, other)
  const crashed = crashedNodeOf(run) ?? crashedNodeOf(other)
  const results = mapBoth([run, other], (one) => ({
    progress: subject && progressOf(one, subject),
    detection: crashed === null ? null : latestDetection(one, crashed),
    falsePositives: tradeOffOf(one)?.falsePositives ?? null,
    traffic: clusterTrafficOf(one),
  }))
  const { roundMs } = runTimeBase(run)
  return {
    subject,
    results,
    price: priceOf(run, other),
    roundMs: roundMs === runTimeBase(other).roundMs ? roundMs : null,
  }
}

function priceOf({ protocol }: Run, other: Run): keyof ClusterTraffic {
  // Two protocols' messages differ in size.
  if (protocol.name !== other.protocol.name) return 'bytesPerSecond'
  // A rumour's traffic ends with it, so the faster run would soon look free.
  return spreadsRumour(protocol) ? 'messages' : 'messagesPerSecond'
}
