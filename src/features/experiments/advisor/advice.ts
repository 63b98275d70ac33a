/** Summarises the runs of each candidate, and decides whether one is better than the current settings. */

import {
  type ConfidenceInterval,
  intervalOfCounts,
  intervalOfMean,
  rounded,
  summarize,
} from '../../../analysis/statistics.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { type BlockResult, valuesByTrial } from '../sweep/block.ts'
import { STEADY_ROUNDS } from '../sweep/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import { judgePairs, type Runs } from '../sweep/sign-test.ts'
import {
  type Candidate,
  CONDITION_RANGES,
  candidatesIn,
  type TimeoutQuestion,
  timeoutQuestionOf,
} from './plan.ts'
import { changedSettings, defaultSettings, type Setting, type Settings } from './systems.ts'

/** A mean and its 90 % confidence interval. The interval is null if there is only one run. */
export interface Estimate {
  readonly mean: number
  readonly interval: ConfidenceInterval | null
}

export interface CandidateResult extends Candidate {
  /** Each run's false positives, extrapolated to a day. */
  readonly dailyByRun: readonly number[]
  /** The values for the paired tests: each trial's detection time in ms, and its flaps per day by cause. */
  readonly byTrial: Readonly<Record<'detection' | 'paused' | 'steady', Runs>>
  /** The time until all nodes have detected a failure, in the runs in which they did. Null if there are none. */
  readonly detectionMs: Estimate | null
  /** The runs that ended before all nodes had detected the failure. */
  readonly missedRuns: number
  /** Flaps per day in the whole cluster: overlapping false positives about one member count once. */
  readonly falsePositives: Estimate
  /**
   * The false positives with and without a pause, which are compared separately. One flap in a few simulated
   * minutes is many a day, so in the sum the noise of `steady` would hide a clear difference in `paused`.
   */
  readonly paused: Estimate
  readonly steady: Estimate
  /** The simulated time in which `steady` was counted. */
  readonly watchedMs: number
  /** The bytes sent per node and second. */
  readonly bytes: Estimate
  /** Whether the timeout may be shorter than the pause. If so, a run without flaps does not show that it is safe. */
  readonly lacksMargin: boolean
}

/**
 * What the runs show:
 *
 * - `fewer`: the alternative has significantly fewer false positives.
 * - `faster`: the alternative detects failures sooner, and neither it nor the current settings had a false positive.
 * - `unclear`: the difference may be random, and more runs may settle it.
 * - `no-false-positives`: the current settings had no false positive, and there is no reason to change them.
 * - `no-better`: the current settings had false positives, and no usable alternative had significantly fewer.
 */
type Conclusion = 'fewer' | 'faster' | 'unclear' | 'no-false-positives' | 'no-better'

export interface Advice {
  readonly question: TimeoutQuestion
  readonly conclusion: Conclusion
  readonly current: CandidateResult
  /** The best of the other candidates; null until one has a run, or if its results are equivalent to `current`'s. */
  readonly alternative: CandidateResult | null
  /** `alternative` or `current`. */
  readonly recommended: CandidateResult
  /** Every candidate that has a run. */
  readonly results: readonly CandidateResult[]
  /** The settings for which another value than the current one has been tried. */
  readonly varied: readonly Setting[]
  /** The runs per setting to offer next; null at the limit. */
  readonly moreTrials: number | null
}

const MS_PER_DAY = 86_400_000
/** The runs per candidate needed to conclude that there are no false positives, or that no alternative helps. */
const MIN_RUNS = 10

/** Returns the advice from the results so far; null until the current settings have a run. */
export function advise(plan: SweepPlan, found: readonly BlockResult[], registry: Registry): Advice | null {
  const question = timeoutQuestionOf(plan, registry)
  if (question === null) return null
  const [current, ...others] = candidatesIn(plan, registry).map((one) => summarise(one, found, question))
  if (!current) return null
  const results = others.filter((one) => one !== null)
  // Skip candidates that use another system or change an unmeasured setting. Plans stored by earlier versions have
  // them.
  const alternatives = results.filter(
    ({ system, settings }) =>
      system === current.system &&
      !changedSettings(system, current.settings, settings).some(({ isUnmeasured }) => isUnmeasured),
  )
  const { conclusion, best } = decide(current, alternatives, defaultSettings(current.system, registry))
  const recommended = best && (conclusion === 'fewer' || conclusion === 'faster') ? best : current
  const alternative = best && (best === recommended || !hasEquivalentResults(best, current)) ? best : null
  const more = Math.min(CONDITION_RANGES.trials.maximum, Math.max(2 * MIN_RUNS, 3 * plan.trials))
  const moreTrials = more > plan.trials ? more : null
  const varied = current.system.settings.filter(({ param }) =>
    results.some(
      ({ system, settings }) => system === current.system && settings[param] !== current.settings[param],
    ),
  )
  return {
    question,
    conclusion,
    current,
    alternative,
    recommended,
    results: [current, ...results],
    varied,
    moreTrials,
  }
}

const timeOf = ({ detectionMs }: CandidateResult): number => detectionMs?.mean ?? Number.MAX_VALUE

/** Picks the best alternative, and says whether the runs show it to be better. */
function decide(
  current: CandidateResult,
  alternatives: readonly CandidateResult[],
  defaults: Settings,
): { readonly conclusion: Conclusion; readonly best: CandidateResult | null } {
  const ranked = [...alternatives].sort(
    (a, b) =>
      a.falsePositives.mean - b.falsePositives.mean ||
      Number(a.lacksMargin) - Number(b.lacksMargin) ||
      timeOf(a) - timeOf(b),
  )
  // An alternative that misses more failures than the current settings is never recommended.
  const usable = ranked
    .filter(({ missedRuns }) => missedRuns <= current.missedRuns)
    .filter(({ detectionMs }) => detectionMs !== null)
  const bestOf = (some: readonly CandidateResult[]): CandidateResult | undefined =>
    some.find((one) => !some.some((other) => hasNeedlessResets(one, other, current.settings, defaults)))
  const best = bestOf(usable) ?? ranked[0] ?? null
  const better = bestOf(usable.filter((one) => hasFewerFalsePositives(one, current)))
  if (better) return { conclusion: 'fewer', best: better }
  const hasFewRuns = [current, ...ranked].some(({ dailyByRun }) => dailyByRun.length < MIN_RUNS)
  const isPromising = best !== null && best.falsePositives.mean < current.falsePositives.mean
  if ((hasFewRuns || isPromising) && !(best && differsSignificantly(best, current)))
    return { conclusion: 'unclear', best }
  if (current.falsePositives.mean > 0) return { conclusion: 'no-better', best }
  // A few simulated minutes are too little evidence to recommend a timeout or a round below the system's default.
  const isAtLeastDefault = ({ settings }: CandidateResult): boolean =>
    [current.system.timeoutParam ?? '', 'roundMs'].every(
      (name) => (settings[name] ?? 0) >= (defaults[name] ?? 0),
    )
  const safeAndFaster = usable.filter((one) => isSafeAndFaster(one, current))
  const faster = bestOf(safeAndFaster.filter(isAtLeastDefault))
  if (faster) return { conclusion: 'faster', best: faster }
  return { conclusion: 'no-false-positives', best: safeAndFaster[0] ?? best }
}

/**
 * Whether `one` differs from `other` only by resetting some of the user's settings to their defaults, and has
 * equivalent results. `other` is then preferred, because it changes less.
 */
function hasNeedlessResets(
  one: CandidateResult,
  other: CandidateResult,
  current: Settings,
  defaults: Settings,
): boolean {
  const differences = changedSettings(one.system, other.settings, one.settings)
  const isReset = ({ param }: Setting): boolean =>
    one.settings[param] === defaults[param] && other.settings[param] === current[param]
  return differences.length > 0 && differences.every(isReset) && hasEquivalentResults(one, other)
}

/** The smallest ratio of detection times that is worth a change of settings, however significant the difference. */
const MIN_SPEED_UP = 1.1

/** Whether two candidates have the same rounded flap rate, missed runs and margin, and similar detection times. */
function hasEquivalentResults(one: CandidateResult, other: CandidateResult): boolean {
  const times = [one, other].map(timeOf)
  return (
    roundRate(one.falsePositives.mean) === roundRate(other.falsePositives.mean) &&
    one.missedRuns === other.missedRuns &&
    one.lacksMargin === other.lacksMargin &&
    Math.max(...times) <= Math.min(...times) * MIN_SPEED_UP
  )
}

/**
 * Whether a candidate detects a failure significantly sooner than the other, with no false positive, no missed
 * failure and a timeout that outlasts the pause.
 */
export function isSafeAndFaster(
  candidate: CandidateResult,
  { detectionMs: other, byTrial }: CandidateResult,
): boolean {
  const { detectionMs: one, falsePositives, lacksMargin, missedRuns } = candidate
  if (falsePositives.mean > 0 || lacksMargin || missedRuns > 0 || !one) return false
  if (judgePairs(byTrial.detection, candidate.byTrial.detection).kind !== 'lower') return false
  return other === null || one.mean * MIN_SPEED_UP < other.mean
}

/** Rounds a rate as it is shown. */
export function roundRate(rate: number): number {
  return Number(rate.toPrecision(2))
}

/** Whether `one` has significantly fewer flaps than `other` for at least one cause: `paused` or `steady`. */
function isLowerForSomeCause(one: CandidateResult, other: CandidateResult): boolean {
  return (['paused', 'steady'] as const).some(
    (cause) => judgePairs(other.byTrial[cause], one.byTrial[cause]).kind === 'lower',
  )
}

function differsSignificantly(one: CandidateResult, other: CandidateResult): boolean {
  return isLowerForSomeCause(one, other) || isLowerForSomeCause(other, one)
}

/**
 * Whether `one` is significantly better for one cause, not significantly worse for the other, and has the lower
 * total.
 */
function hasFewerFalsePositives(one: CandidateResult, other: CandidateResult): boolean {
  return (
    isLowerForSomeCause(one, other) &&
    !isLowerForSomeCause(other, one) &&
    one.falsePositives.mean < other.falsePositives.mean
  )
}

/** Computes a candidate's result; null until it has a run with every outcome. */
function summarise(
  candidate: Candidate,
  found: readonly BlockResult[],
  { pauseMs, pausesPerDay }: TimeoutQuestion,
): CandidateResult | null {
  const { nodes, params } = candidate.scenario
  const blocks = found.filter(({ cell }) => cell === candidate.cell).sort((a, b) => a.block - b.block)
  const outcome = (name: string): (number | null)[] => blocks.flatMap(({ values }) => values[name] ?? [])
  const [steady, paused] = [outcome('falseDeaths').map(Number), flapsByPause(blocks)]
  const [detected, bytes] = [outcome('noticed'), outcome('bytes')]
  if ([steady, paused, detected, bytes].some(({ length }) => length === 0)) return null
  const steadyMs = STEADY_ROUNDS * params.roundMs
  const pauses = pauseMs > 0 ? pausesPerDay * nodes : 0
  const daily = (perRun: number, perPause: number): number =>
    (perRun * MS_PER_DAY) / steadyMs + perPause * pauses
  const dailyByRun = steady.map((count, run) => daily(count, paused[run] ?? 0))
  const [perRun, perPause] = [intervalOfCounts(steady), intervalOfFlaps(paused, flapsByPause(found))]
  const tickMs = params.roundMs / params.ticksPerRound
  const times = detected.filter((ticks) => ticks !== null).map((ticks) => ticks * tickMs)
  const byTrial = (name: string, factor: number): Runs =>
    valuesByTrial(blocks, candidate.cell, name).map((value) => value && rounded(value * factor))
  return {
    ...candidate,
    dailyByRun,
    byTrial: {
      detection: byTrial('noticed', tickMs),
      paused: byTrial(
        blocks.every(({ values }) => values.pausedFlaps) ? 'pausedFlaps' : 'pausedDeaths',
        daily(0, 1),
      ),
      steady: byTrial('falseDeaths', daily(1, 0)),
    },
    detectionMs: times.length > 0 ? estimate(times) : null,
    missedRuns: detected.length - times.length,
    falsePositives: {
      mean: estimate(dailyByRun).mean,
      interval: { low: daily(perRun.low, perPause.low), high: daily(perRun.high, perPause.high) },
    },
    paused: {
      mean: daily(0, estimate(paused).mean),
      interval: { low: daily(0, perPause.low), high: daily(0, perPause.high) },
    },
    steady: {
      mean: daily(estimate(steady).mean, 0),
      interval: { low: daily(perRun.low, 0), high: daily(perRun.high, 0) },
    },
    watchedMs: steady.length * steadyMs,
    bytes: estimate(bytes.map((sum) => (Number(sum) * 1000) / steadyMs / nodes)),
    lacksMargin: pauses > 0 && !outlasts(candidate, pauseMs),
  }
}

/** Returns a suspicion's shortest length, or Redis's node timeout. φ accrual has no fixed timeout. */
export function fixedTimeoutMs({ protocol, scenario: { params, nodes } }: Candidate): number | null {
  const timeoutMs = protocol.mainParameter?.(params, nodes).suspicionMs?.[0] ?? params.nodeTimeoutMs
  return timeoutMs === undefined ? null : Number(timeoutMs)
}

/**
 * Whether the candidate's timeout is at least as long as the pause. Without a fixed timeout this is a cautious guess:
 * use it to choose between candidates, but do not show it as a fact.
 */
function outlasts(candidate: Candidate, pauseMs: number): boolean {
  const timeoutMs = fixedTimeoutMs(candidate)
  if (timeoutMs !== null) return timeoutMs >= pauseMs
  const { system, settings, scenario } = candidate
  return (
    (settings[system.timeoutParam ?? ''] ?? 0) >= (system.outlast?.(pauseMs, settings, scenario.nodes) ?? 0)
  )
}

/** Returns the number of flaps that each run's pause caused. Results stored by earlier versions have only 0 or 1. */
function flapsByPause(blocks: readonly BlockResult[]): number[] {
  return blocks.flatMap(({ values }) => values.pausedFlaps ?? values.pausedDeaths ?? []).map(Number)
}

/**
 * Returns the confidence interval of the flaps per pause: the share of pauses that cause any flap, times the flaps
 * that such a pause causes. For a candidate without flaps, the second factor comes from all candidates, or the upper
 * bound would be too low.
 */
function intervalOfFlaps(flaps: readonly number[], ofAllCandidates: readonly number[]): ConfidenceInterval {
  const share = intervalOfShare(flaps)
  const bursts = (share.low > 0 ? flaps : ofAllCandidates).filter((count) => count > 0)
  if (bursts.length === 0) return share
  const { mean, interval } = estimate(bursts)
  return { low: share.low * Math.max(1, interval?.low ?? mean), high: share.high * (interval?.high ?? mean) }
}

function estimate(values: readonly number[]): Estimate {
  const { mean, sd } = summarize(Float64Array.from(values))
  const interval = intervalOfMean(mean, sd, values.length)
  return { mean, interval: interval && { low: Math.max(0, interval.low), high: interval.high } }
}

/** The square of the normal distribution's 95 % quantile. */
const Z2 = 2.705543

/** Wilson's 90 % interval for the share of outcomes above zero. */
function intervalOfShare(outcomes: readonly number[]): ConfidenceInterval {
  const all = outcomes.length
  const ones = outcomes.filter((one) => one > 0).length
  const centre = (ones + Z2 / 2) / (all + Z2)
  const halfWidth = Math.sqrt(Z2 * ((ones * (all - ones)) / all + Z2 / 4)) / (all + Z2)
  return { low: ones === 0 ? 0 : centre - halfWidth, high: ones === all ? 1 : centre + halfWidth }
}
