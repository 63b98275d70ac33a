/** The data of the chart of beliefs: what the others have believed since a crash, or lately about a live member. */
import type { Run } from '../session/session.ts'
import { clockAt } from '../sim/core/time/clock.ts'
import { type BeliefSample, beliefHistoryOf } from '../sim/trace/queries/belief-history.ts'
import { countGivenUp } from '../sim/trace/queries/detection.ts'
import { latestCrashAt } from '../sim/trace/queries/outages.ts'
import { type CrashGoal, isOver, progressOf } from './race/progress.ts'
import { runTimeBase } from './simulated/actual-state.ts'

/** Numbers of observers. They hold from `ms`, which counts from the crash if there is one, until the next point. */
export interface BeliefPoint {
  readonly ms: number
  readonly alive: number
  readonly suspect: number
  readonly dead: number
}

export interface CrashBand {
  readonly beliefs: readonly BeliefPoint[]
  /** The most observers at any time. */
  readonly observers: number
}

export interface CrashChart {
  /** One for each run. */
  readonly bands: readonly CrashBand[]
  /** Where the time axis begins in the run, if it does not count from a crash. */
  readonly fromMs?: number
  /** The length of the time axis. */
  readonly spanMs: number
  /** Where the bands end: at the cursor, or else at the end of the axis. */
  readonly endMs: number
}

const MIN_ROUNDS = 12
/** A run that never finishes would flatten the rest. */
const MAX_ROUNDS = 192
/** The share of the axis that the detection may take. The rest is room for the last belief's name. */
const MAX_SHARE = 0.8

/** Returns null unless every run has had a crash of the node, and still has the rounds since in memory. */
export function readCrashChart(runs: readonly Run[], goal: CrashGoal, node: number): CrashChart | null {
  const crashes = runs.flatMap((run) => {
    const crash = latestCrashAt(run.trace, run.frame.tick, node)
    if (crash === null) return []
    const msAt = (tick: number): number =>
      clockAt(tick, runTimeBase(run)) - clockAt(crash.tick, runTimeBase(run))
    const progress = progressOf(run, { goal, node })
    const neededMs = progress?.ms ?? msAt(isOver(progress) ? (crash.endTick as number) : run.frame.tick)
    return { run, tick: crash.tick, msAt, neededMs }
  })
  const [first] = crashes
  if (first === undefined || crashes.length < runs.length) return null

  // The axis doubles, so that it rarely changes during playback.
  const { roundMs } = runTimeBase(first.run)
  let spanMs = MIN_ROUNDS * roundMs
  while (spanMs < MAX_ROUNDS * roundMs && crashes.some(({ neededMs }) => neededMs > MAX_SHARE * spanMs))
    spanMs *= 2
  const nowMs = Math.min(...crashes.map(({ run, msAt }) => msAt(run.frame.tick)))

  const bands = crashes.flatMap(({ run, tick, msAt }) => {
    const { trace, frame } = run
    const { ticksPerRound, roundMs: ownRoundMs } = runTimeBase(run)
    const end = Math.min(frame.tick, tick + Math.ceil((spanMs * ticksPerRound) / ownRoundMs))
    const history = beliefHistoryOf(trace, node, tick, end)
    return history === null ? [] : bandOf(history, msAt)
  })
  if (bands.length < runs.length) return null
  return { bands, spanMs, endMs: Math.min(nowMs, spanMs) }
}

/** The axis of a live member's chart. It moves on two rounds at a time. */
const RECENT_ROUNDS = { axis: 18, step: 2 }

/** Returns the last few rounds of what the others believe about a member; null if they are not in memory. */
export function readRecentBeliefs(run: Run, node: number): CrashChart | null {
  const { trace, frame } = run
  const timeBase = runTimeBase(run)
  const { axis, step } = RECENT_ROUNDS
  const endRound = step * Math.ceil(frame.tick / timeBase.ticksPerRound / step)
  const fromTick = Math.max(0, endRound - axis) * timeBase.ticksPerRound
  const history = beliefHistoryOf(trace, node, fromTick, frame.tick)
  if (history === null) return null
  const msAt = (tick: number): number => clockAt(tick, timeBase)
  return {
    bands: [bandOf(history, msAt)],
    fromMs: msAt(fromTick),
    spanMs: axis * timeBase.roundMs,
    endMs: msAt(frame.tick),
  }
}

function bandOf(history: readonly BeliefSample[], msAt: (tick: number) => number): CrashBand {
  return {
    beliefs: history.map(({ tick, counts }) => ({
      ms: msAt(tick),
      alive: counts.believers,
      suspect: counts.suspicious,
      dead: countGivenUp(counts),
    })),
    observers: history.reduce((most, { counts }) => Math.max(most, counts.observers), 0),
  }
}
