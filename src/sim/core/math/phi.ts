/**
 * The φ accrual formula (Hayashibara, Défago, Yared, Katayama 2004). An accrual detector outputs a suspicion
 * level instead of a boolean: it fits a distribution to past heartbeat intervals, and φ is −log₁₀ of the
 * probability that the next heartbeat is still to come. Real systems differ, so a threshold of 8 means three
 * things:
 *
 * | form      | distribution | φ | gone when |
 * | --------- | ------------ | - | --------- |
 * | pekko     | normal, by a logistic approximation that overstates φ beyond 3 sd | −log₁₀ of the tail | φ ≥ 8: mean + pause + 5.2 sd |
 * | cassandra | exponential  | t / mean; 0.4343 of it is −log₁₀ of the tail | 0.4343 φ > 8: 18.4 means |
 * | chitchat  | exponential, the mean smoothed by a prior that counts for five intervals | t / mean | φ > 8: 8 means |
 *
 * Sources: PhiAccrualFailureDetector.scala of Apache Pekko, FailureDetector.java of Apache Cassandra
 * (07242de), failure_detector.rs of Quickwit's chitchat.
 */

import {
  choice,
  number,
  type ParameterValues,
  type Params,
  type ValueOf,
  valueIn,
} from '../parameters/parameter.ts'
import { exp, ln, log10 } from './math.ts'

/** Cassandra's φ is a natural logarithm, but its threshold is in base 10. */
const CASSANDRA_FACTOR = 1 / ln(10)

/** Returns φ as the form defines it, given the intervals' mean and sd, or null if there is no data yet. */
export function phiOf(elapsedMs: number, mean: number, sd: number, rules: PhiRules): number | null {
  if (rules.form === 'pekko') return normalPhi(elapsedMs, mean + rules.pauseMs, Math.max(sd, rules.minSdMs))
  return mean > 0 ? elapsedMs / mean : null
}

/** Scales φ to the unit of the threshold. */
export function scaledPhi(phi: number, form: PhiForm): number {
  return form === 'cassandra' ? CASSANDRA_FACTOR * phi : phi
}

/** Whether this φ marks the member as failed. */
export function exceedsPhiThreshold(phi: number | null, { form, threshold }: PhiRules): boolean {
  // chitchat treats a member as dead until it has seen an interval; the others start out trusting it.
  if (phi === null) return form === 'chitchat'
  return form === 'pekko' ? phi >= threshold : scaledPhi(phi, form) > threshold
}

/** φ of a normal distribution, by the logistic approximation that Akka and Pekko use. */
export function normalPhi(elapsedMs: number, mean: number, sd: number): number {
  const e = logistic(elapsedMs, mean, sd)
  return elapsedMs > mean ? -log10(e / (1 + e)) : -log10(1 - 1 / (1 + e))
}

/** The normal CDF by the same approximation: the probability that an interval is at most `elapsedMs`. */
export function normalCdf(elapsedMs: number, mean: number, sd: number): number {
  return 1 / (1 + logistic(elapsedMs, mean, sd))
}

function logistic(elapsedMs: number, mean: number, sd: number): number {
  const y = (elapsedMs - mean) / sd
  return exp(-y * (1.5976 + 0.070566 * y * y))
}

// The formula's parameters.

export const FORM = choice('form', ['pekko', 'cassandra', 'chitchat'], { default: 'pekko' })
export type PhiForm = ValueOf<typeof FORM>

const FIRST_ESTIMATE_MS: Readonly<Record<PhiForm, number>> = { pekko: 1000, cassandra: 2000, chitchat: 5000 }
/** Unused by Pekko, which records intervals of any length. */
const LONGEST_INTERVAL_MS: Readonly<Record<PhiForm, number>> = {
  pekko: 2000,
  cassandra: 2000,
  chitchat: 10_000,
}

/** The numeric parameters; times are in ms. */
export const PHI_BOUNDS = [
  number('threshold', { unit: 'count', default: 8, minimum: 1, maximum: 100 }),
  // Sampling window size. Real systems use 1000 or 200; 100 is as good in a short run and uses less memory.
  number('window', { unit: 'count', default: 100, minimum: 2, maximum: 1000, rare: true }),
  // The assumed mean before any interval is recorded.
  number('estimateMs', {
    unit: 'ms',
    default: (earlier) => FIRST_ESTIMATE_MS[valueIn(earlier, FORM)],
    minimum: 1,
    maximum: 1_000_000,
  }),
  // Cassandra and chitchat: longer intervals are not recorded.
  number('maxIntervalMs', {
    unit: 'ms',
    default: (earlier) => LONGEST_INTERVAL_MS[valueIn(earlier, FORM)],
    minimum: 1,
    maximum: 1_000_000,
    applies: (earlier) => !isPekko(earlier),
  }),
  // Pekko: the minimum standard deviation.
  number('minSdMs', { unit: 'ms', default: 100, minimum: 1, maximum: 1_000_000, applies: isPekko }),
]

/** Pekko: the acceptable pause that is added to the mean. */
export const PAUSE = number('pauseMs', {
  unit: 'ms',
  default: 3000,
  minimum: 0,
  maximum: 1_000_000,
  applies: isPekko,
})

/** All that φ depends on besides the intervals. */
export const PHI_PARAMETERS = [FORM, ...PHI_BOUNDS, PAUSE]
export type PhiRules = ParameterValues<typeof PHI_PARAMETERS>

function isPekko(earlier: Params): boolean {
  return valueIn(earlier, FORM) === 'pekko'
}
