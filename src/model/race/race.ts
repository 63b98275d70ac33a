/**
 * Reads the figures of both runs of a comparison. Start here to understand this folder.
 *
 * A comparison is the main run (`here`, side 0) next to a comparison run (`there`, side 1). It is a race if both runs
 * are timed on the same crash or update, called the subject. The answer names a gain (which run is faster) and a
 * price (which run has more traffic or more false positives). Only the difference between the runs is stored, and the
 * rest is derived from it:
 *
 * - Choose: `suggestions.ts` offers differences, `question.ts` finds the question that a difference asks, and
 *   `pairing.ts` bundles that question with both scenarios and their names.
 * - Run: `start-race.ts` adds the crash or update and starts playback. `comparison-manager.ts` keeps the comparison
 *   run in sync, and `stop.ts` finds the round in which to pause.
 * - Measure: `readRace`, in this file, collects each run's progress (`progress.ts`) and traffic (`costs.ts`). It uses
 *   the same queries as a single run's panel, so their figures agree.
 * - Report: `read-answer.ts` turns the `Race` into sentences and bars. `table.ts` and `race-notes.ts` add the other
 *   figures and the notes.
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
  /** Null if there is no subject, or if the crash or update has not happened yet. */
  readonly progress: Progress | null
  /** This run's detection of the crashed node. It is set even if only this run has the crash. */
  readonly detection: Detection | null
  /** Null for a protocol that detects no failures. */
  readonly falsePositives: FalsePositives | null
  /** Message and byte rates are measured before the race, so that they exclude the reaction to a crash. */
  readonly costs: Costs
  /** Whether those rates may include join messages. */
  readonly hasJoins: boolean
}

export interface Race {
  readonly subject: Subject | null
  readonly results: Both<RunResult>
  /** Whether the two runs have different protocols. */
  readonly isOtherProtocol: boolean
  /** The length of a round; null if it differs between the runs. */
  readonly roundMs: number | null
  /** The number of rounds that have begun; null if the runs' rounds differ in length. */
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
